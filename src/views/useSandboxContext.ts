import { createContext, useContext } from 'react';
import type { AppStore } from '../store';

/** The store of the sandbox, for commands that are chosen on other pages. */
const SandboxContext = createContext<() => AppStore>(() => {
  throw new Error('There is no sandbox here.');
});

export const SandboxProvider = SandboxContext.Provider;
export const useSandboxContext = () => useContext(SandboxContext);
