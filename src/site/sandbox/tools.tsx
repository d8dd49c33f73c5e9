/** Which tools are open beside the stage, and the controls that open them. */
import { createContext, type ReactNode, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { useTexts } from '../../i18n';
import type { Arrangement } from '../../picture/stage/stage-view';
import { canShowAlgorithm, isComparing, type SideView, useAppState, useAppStore } from '../../store';
import { historyState, updateHistoryState } from '../../store/address/url-writer';
import { type MenuItem, usePanelMotion } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

/** An open timeline is saved in the settings, and an open side view in the URL. */
export type Tool = 'timeline' | SideView;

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

/** Closing a side view removes whatever had the focus in it. The stage is what's left, so move the focus there. */
function useFocusAfterClosing(sideView: SideView | null): void {
  const shown = useRef(sideView);
  useEffect(() => {
    const isLost = shown.current !== null && shown.current !== sideView && document.activeElement === document.body;
    shown.current = sideView;
    if (isLost) document.getElementById('stage')?.focus({ preventScroll: true });
  }, [sideView]);
}

/** The arrangement that the reader chose for each run. The run outlasts the page, as when they present it and exit. */
const chosenArrangements = new WeakMap<object, Arrangement | undefined>();

function useChosenArrangement() {
  const store = useAppStore();
  const [chosen, arrange] = useState(
    (historyState().arrangement as Arrangement | undefined) ?? chosenArrangements.get(store.getState().session.tree),
  );
  const hasComparison = useAppState(isComparing);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a comparison's link starts a history entry with no state.
  useEffect(() => {
    updateHistoryState({ arrangement: chosen });
    return () => void chosenArrangements.set(store.getState().session.tree, chosen);
  }, [chosen, store, hasComparison]);
  return [chosen, arrange] as const;
}

export function ToolsProvider({ startsClosed, usualArrangement, children }: ToolsProviderProps) {
  const store = useAppStore();
  const stored = useAppState(({ settings }) => settings.drawers);
  const sideView = useAppState((state) =>
    state.view.sideView === 'algorithm' && !canShowAlgorithm(state) ? null : state.view.sideView,
  );
  useFocusAfterClosing(sideView);
  const [hasOpened, setOpened] = useState(false);
  const [latest, setLatest] = useState<Tool | null>(null);
  const [chosen, arrange] = useChosenArrangement();
  const hasRoles = useHasRoles();
  const isWide = usePageLayout().form === 'wide';
  useEffect(() => {
    // A saved inspector or client drawer opens once, as the panel that took its place.
    const saved = stored.find((one) => one !== 'timeline');
    if (saved === undefined || startsClosed) return;
    store.showPanel(saved === 'clients' ? 'write' : saved);
    store.setSettings({ drawers: stored.filter((one) => one === 'timeline') });
  }, [stored, startsClosed, store]);
  const wanted = chosen ?? usualArrangement;
  const arrangement = wanted === 'roles' && !hasRoles ? 'ring' : wanted;
  const value = useMemo((): Tools => {
    const drawers = startsClosed && !hasOpened ? [] : stored.filter((one) => one === 'timeline');
    const open: readonly Tool[] = sideView === null ? drawers : [...drawers, sideView];
    const toggle = (tool: Tool) => {
      setLatest(tool);
      // A panel would cover a new tool, except the timeline. A wide page also has room for a panel next to the diagram.
      const isCovered = !open.includes(tool) && (tool === 'diagram' ? !isWide : tool !== 'timeline');
      if (isCovered) store.showPanel(null);
      if (tool === 'diagram' || tool === 'algorithm') return store.showSideView(tool === sideView ? null : tool);
      setOpened(true);
      store.setSettings({ drawers: open.includes(tool) ? [] : [tool] });
    };
    return { open, latest, toggle, arrangement, arrange };
  }, [startsClosed, hasOpened, latest, stored, sideView, arrangement, arrange, isWide, store]);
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

const TOOLS: readonly Tool[] = ['algorithm', 'diagram', 'timeline'];

/** Phones have no room for the timeline, only for its scrubber. */
const ON_PHONES: readonly Tool[] = ['algorithm', 'diagram'];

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
    (tool) => hasAlgorithm || tool !== 'algorithm',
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
