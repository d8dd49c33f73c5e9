/** Which tools are open beside the stage, and the controls that open them. */
import { createContext, type ReactNode, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { useTexts } from '../../i18n';
import type { Arrangement } from '../../picture/stage/stage-view';
import { canShowAlgorithm, isComparing, type SideView, useAppState, useAppStore } from '../../store';
import { DRAWERS, type Drawer } from '../../store/app-state';
import { type MenuItem, usePanelMotion } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

/** The URL names every open tool. The settings also remember the drawers, for a URL that names none. */
export type Tool = Drawer | SideView;

const NO_DRAWERS: readonly Drawer[] = [];

interface Tools {
  readonly open: readonly Tool[];
  /** The tool that the reader toggled last. Only it slides in; those restored from an earlier visit appear at once. */
  readonly latest: Tool | null;
  readonly toggle: (tool: Tool) => void;
  readonly arrangement: Arrangement;
  readonly arrange: (arrangement: Arrangement) => void;
}

const ToolsContext = createContext<Tools>({
  open: [],
  latest: null,
  toggle: () => undefined,
  arrangement: 'ring',
  arrange: () => undefined,
});

export const useTools = (): Tools => useContext(ToolsContext);

interface ToolsProviderProps {
  /** Whether to start with all drawers closed, so that a cluster taken over from a chapter doesn't move. */
  readonly startsClosed: boolean;
  /** The arrangement to use until the reader picks one. */
  readonly usualArrangement: Arrangement;
  readonly children: ReactNode;
}

/** The state diagram is only available for protocols with Raft's roles. */
const useHasRoles = (): boolean => useAppState(({ session }) => protocolKitOf(session.run).hasRoles);

/** Variables are Raft's own, and a recording doesn't reveal them all. */
export const useHasVariables = (): boolean => useAppState(canShowAlgorithm);

/** Closing a side view removes whatever had the focus in it. The stage is what's left, so move the focus there. */
function useFocusAfterClosing(sideView: SideView | null): void {
  const shown = useRef(sideView);
  useEffect(() => {
    const isLost = shown.current !== null && shown.current !== sideView && document.activeElement === document.body;
    shown.current = sideView;
    if (isLost) document.getElementById('stage')?.focus({ preventScroll: true });
  }, [sideView]);
}

export function ToolsProvider({ startsClosed, usualArrangement, children }: ToolsProviderProps) {
  const store = useAppStore();
  const stored = useAppState(({ settings }) => settings.drawers);
  const sideView = useAppState((state) =>
    state.view.sideView === 'algorithm' && !canShowAlgorithm(state) ? null : state.view.sideView,
  );
  useFocusAfterClosing(sideView);
  const [latest, setLatest] = useState<Tool | null>(null);
  const chosen = useAppState(({ view }) => view.arrangement);
  const hasRoles = useHasRoles();
  const isWide = usePageLayout().form === 'wide';
  const hasVariables = useHasVariables();
  const own = useAppState(({ view }) => view.drawers);
  const drawers = own ?? (startsClosed ? NO_DRAWERS : stored);
  useEffect(() => {
    if (own === null) store.showViews({ drawers });
  }, [own, drawers, store]);
  const wanted = chosen ?? usualArrangement;
  const arrangement = wanted === 'roles' && !hasRoles ? 'ring' : wanted;
  const value = useMemo((): Tools => {
    const open: readonly Tool[] = [
      ...drawers.filter((one) => hasVariables || one !== 'variables'),
      ...(sideView ? [sideView] : []),
    ];
    const toggle = (tool: Tool) => {
      setLatest(tool);
      // A panel would cover a new side view, although a wide page has room for one next to the diagram.
      const isCovered = !open.includes(tool) && (tool === 'diagram' ? !isWide : tool === 'algorithm');
      if (isCovered) store.showPanel(null);
      if (tool === 'diagram' || tool === 'algorithm') return store.showSideView(tool === sideView ? null : tool);
      const toggled = (all: readonly Drawer[]) =>
        DRAWERS.filter((one) => (one === tool ? !open.includes(tool) : all.includes(one)));
      store.setSettings({ drawers: toggled(stored) });
      // The state diagram has no logs to put the variables beside.
      store.showViews({
        drawers: toggled(drawers),
        ...(tool === 'variables' && arrangement === 'roles' && { arrangement: null }),
      });
    };
    const arrange = (to: Arrangement) => store.showViews({ arrangement: to });
    return { open, latest, toggle, arrangement, arrange };
  }, [drawers, hasVariables, latest, stored, sideView, arrangement, isWide, store]);
  return <ToolsContext.Provider value={value}>{children}</ToolsContext.Provider>;
}

/** The box around an open tool. */
export function DrawerBox({ tool, children }: { readonly tool: Tool; readonly children: ReactNode }) {
  const [isNew] = useState(useTools().latest === tool);
  const box = useRef<HTMLDivElement>(null);
  usePanelMotion(isNew ? box : NOTHING, tool === 'timeline' ? 'below' : 'side');
  useEffect(() => {
    // Scroll to a tool that was just opened, except the timeline.
    if (isNew && tool !== 'timeline') box.current?.scrollIntoView({ block: 'nearest' });
  }, [tool, isNew]);
  return (
    <div ref={box} className={`drawer drawer--${tool}`}>
      {children}
    </div>
  );
}

const NOTHING = { current: null };

const TOOLS: readonly Tool[] = ['variables', 'algorithm', 'diagram', 'timeline'];

/** Phones have no room for the timeline, only for its scrubber. */
const ON_PHONES: readonly Tool[] = ['variables', 'algorithm', 'diagram'];

/** The menu items for toggling tools and choosing the stage's layout. */
export function useViewItems(): () => MenuItem[] {
  const { open, toggle, arrangement, arrange } = useTools();
  const hasRoles = useHasRoles();
  const store = useAppStore();
  const texts = useTexts();
  const { tools, few } = texts.app;
  const hasSafety = useAppState(({ view }) => view.panel === 'safety');
  const hasAlgorithm = useAppState(canShowAlgorithm);
  const hasComparison = useAppState(isComparing);
  const offered = (usePageLayout().form === 'narrow' ? ON_PHONES : TOOLS).filter(
    (tool) => hasAlgorithm || (tool !== 'algorithm' && tool !== 'variables'),
  );
  return () => [
    ...offered.map(
      (tool): MenuItem => ({
        type: 'item',
        id: tool,
        label: tools.names[tool],
        isToggle: true,
        checked: open.includes(tool),
        onSelect: () => toggle(tool),
      }),
    ),
    {
      type: 'item',
      id: 'safety',
      label: texts.actions.safety.label,
      isToggle: true,
      checked: hasSafety,
      onSelect: () => store.showPanel(hasSafety ? null : 'safety'),
    },
    { type: 'rule' },
    ...(hasRoles ? (['ring', 'rows', 'roles'] as const) : (['ring', 'rows'] as const)).map(
      (id): MenuItem => ({
        type: 'item',
        id,
        label: few.arrange[id],
        checked: id === arrangement,
        disabled: hasComparison,
        onSelect: () => arrange(id),
      }),
    ),
  ];
}
