import { createContext, useContext } from 'react';
import type { AppStore } from '../store';

/** Provides the sandbox's store, for commands that the reader runs from other pages. */
const SandboxContext = createContext<() => AppStore>(() => {
  throw new Error('There is no sandbox here.');
});

export const SandboxProvider = SandboxContext.Provider;
export const useSandboxContext = () => useContext(SandboxContext);
