/** Which tools are open beside the stage, and the controls that open them. */
import { createContext, type ReactNode, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { useTexts } from '../../i18n';
import { DRAWERS, type Drawer, useAppState, useAppStore } from '../../store';
import { Button, Icon, MenuButton, usePanelMotion } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

/** The settings remember the drawers, and the address the diagram. */
export type Tool = Drawer | 'diagram';

interface Tools {
  readonly open: readonly Tool[];
  /** The one that the reader has toggled last. It moves in; those of an earlier visit are simply there. */
  readonly latest: Tool | null;
  readonly toggle: (tool: Tool) => void;
}

const ToolsContext = createContext<Tools>({ open: [], latest: null, toggle: () => undefined });

export const useTools = (): Tools => useContext(ToolsContext);

interface ToolsProviderProps {
  /** A cluster that was taken over from a chapter keeps its place until the reader opens a drawer. */
  readonly startsClosed: boolean;
  readonly children: ReactNode;
}

export function ToolsProvider({ startsClosed, children }: ToolsProviderProps) {
  const store = useAppStore();
  const stored = useAppState(({ settings }) => settings.drawers);
  const diagram = useAppState(({ view }) => view.diagram);
  const [hasOpened, setOpened] = useState(false);
  const [latest, setLatest] = useState<Tool | null>(null);
  const value = useMemo((): Tools => {
    const drawers = startsClosed && !hasOpened ? [] : stored;
    const toggle = (tool: Tool) => {
      setLatest(tool);
      if (tool === 'diagram') return store.showDiagram(!diagram);
      setOpened(true);
      store.setSettings({ drawers: DRAWERS.filter((one) => drawers.includes(one) !== (one === tool)) });
    };
    return { open: diagram ? [...drawers, 'diagram'] : drawers, latest, toggle };
  }, [startsClosed, hasOpened, latest, stored, diagram, store]);
  return <ToolsContext.Provider value={value}>{children}</ToolsContext.Provider>;
}

/** The box around an open tool. */
export function DrawerBox({ tool, children }: { readonly tool: Tool; readonly children: ReactNode }) {
  const [isNew] = useState(useTools().latest === tool);
  const box = useRef<HTMLDivElement>(null);
  usePanelMotion(isNew ? box : NOTHING, tool === 'timeline' ? 'below' : 'side');
  useEffect(() => {
    // An address that names the diagram is about it.
    if (tool === 'diagram' || (isNew && tool !== 'timeline')) box.current?.scrollIntoView({ block: 'nearest' });
  }, [tool, isNew]);
  return (
    <div ref={box} className={`drawer drawer--${tool}`}>
      {children}
    </div>
  );
}

const NOTHING = { current: null };

const TOOLS: readonly Tool[] = [...DRAWERS, 'diagram'];

/** Phones always have the scrubber, and show the inspector as a sheet. */
const ON_PHONES: readonly Tool[] = ['logs', 'clients', 'diagram'];

export function ToolButtons() {
  const { open, toggle } = useTools();
  const { tools } = useTexts().app;
  const offered = usePageLayout().form === 'narrow' ? ON_PHONES : TOOLS;
  return (
    <fieldset className="tool-buttons" aria-label={tools.label}>
      {offered.map((tool) => (
        <Button key={tool} aria-pressed={open.includes(tool)} onClick={() => toggle(tool)}>
          {tools.names[tool]}
        </Button>
      ))}
    </fieldset>
  );
}

/** For headers without room for the buttons. */
export function ToolMenu() {
  const { open, toggle } = useTools();
  const { tools } = useTexts().app;
  const items = () =>
    TOOLS.map((tool) => ({
      type: 'item' as const,
      id: tool,
      label: open.includes(tool) ? tools.close(tools.names[tool]) : tools.names[tool],
      icon: <Icon name={open.includes(tool) ? 'close' : 'open'} />,
      onSelect: () => toggle(tool),
    }));
  return (
    <MenuButton label={tools.label} items={items}>
      {tools.label}
    </MenuButton>
  );
}
