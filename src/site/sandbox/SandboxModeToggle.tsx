/** Switches between the simple sandbox and the one with all tools. */
import { createContext, type ReactNode, useContext, useMemo, useState } from 'react';
import { useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../player/store';
import { Button } from '../../ui';

interface Tools {
  readonly all: boolean;
  readonly toggle: () => void;
}

const ToolsContext = createContext<Tools>({ all: false, toggle: () => undefined });

interface ToolsProviderProps {
  /** The cluster was taken over from a chapter: it keeps its position until the reader asks for all tools. */
  readonly isFromChapter: boolean;
  readonly children: ReactNode;
}

export function SandboxModeProvider({ isFromChapter, children }: ToolsProviderProps) {
  const store = useAppStore();
  const wanted = useAppState((state) => state.settings.allTools);
  const [hasAsked, setAsked] = useState(false);
  const all = wanted && (hasAsked || !isFromChapter);
  const value = useMemo(
    () => ({
      all,
      toggle: () => {
        setAsked(!all);
        store.setSettings({ allTools: !all });
      },
    }),
    [all, store],
  );
  return <ToolsContext.Provider value={value}>{children}</ToolsContext.Provider>;
}

export const useSandboxMode = (): Tools => useContext(ToolsContext);

export function SandboxModeToggle() {
  const { all, toggle } = useSandboxMode();
  return (
    <Button aria-pressed={all} onClick={toggle}>
      {useTexts().app.taken.all}
    </Button>
  );
}
