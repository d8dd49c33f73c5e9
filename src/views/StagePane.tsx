import './stage-pane.css';
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import { useTexts } from '../i18n';
import type { PointedMark } from '../picture/stage/pointer/pointed-mark';
import type { StageView } from '../picture/stage/stage-view';
import { useAppStore } from '../store';
import { mentionsInCaption } from '../store/texts/caption-mentions';
import { LiveStage, type LiveStageProps } from './LiveStage';
import { MarkMenu } from './MarkMenu';
import { NetworkSign } from './NetworkSign';
import type { PartitionDrawMode } from './QuickActions';
import { RaftGroupChooser } from './raft/RaftGroupChooser';
import { useRaftGroups } from './raft/useRaftGroups';
import type { StageContextMenuState } from './StageContextMenu';
import { CurrentViolationBadge } from './safety/CurrentViolationBadge';
import { useCurrentClimaxTexts } from './useCurrentClimaxTexts';

export interface StagePaneProps extends PartitionDrawMode, Pick<LiveStageProps, 'onPoint'> {
  readonly onMenu: (menu: StageContextMenuState) => void;
  readonly view: Partial<StageView>;
}

/** The stage of a cluster that the reader can act on. */
export function StagePane({ cutting, onCutting, onMenu, onPoint, view }: StagePaneProps) {
  const store = useAppStore();
  const texts = useTexts();
  const states = useRaftGroups();
  const climax = useCurrentClimaxTexts();
  const named = useMemo(() => (climax?.sees == null ? undefined : mentionsInCaption(climax.sees)), [climax]);
  const pane = useRef<HTMLElement>(null);
  useCutFromOutside(pane, cutting);
  useEffect(() => {
    if (!cutting) return;
    // On phones the reader may be at the logs or the client.
    pane.current?.scrollIntoView({ block: 'nearest' });
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      onCutting(false);
    };
    document.addEventListener('keydown', onKey, true);
    return () => document.removeEventListener('keydown', onKey, true);
  }, [cutting, onCutting]);
  const openMenu: LiveStageProps['onMenu'] = (target, anchor) => {
    store.pick(target);
    onMenu({ target, anchor });
  };
  const [pressed, setPressed] = useState<{ readonly mark: PointedMark; readonly anchor: DOMRect } | null>(null);
  const point: LiveStageProps['onPoint'] = (mark, anchor) => {
    onPoint?.(mark, anchor);
    if (anchor !== undefined) setPressed(mark && { mark, anchor });
  };
  const cut = (groups: number[][]) => {
    onCutting(false);
    store.act({ type: 'partition', groups });
  };
  return (
    <section ref={pane} id="stage" className="stage-pane" aria-label={texts.app.regions.stage} tabIndex={-1}>
      <RaftGroupChooser groups={states} />
      <NetworkSign />
      <div className="stage-pane__picture">
        <CurrentViolationBadge />
        <LiveStage
          view={{ subject: named, ...view }}
          onSelect={store.pick}
          onMenu={openMenu}
          onCut={cutting ? cut : undefined}
          onDragCut={cut}
          onPoint={onPoint && !cutting ? point : undefined}
        />
      </div>
      {pressed && <MarkMenu {...pressed} onMore={onMenu} onClose={() => setPressed(null)} />}
    </section>
  );
}

/** How far outside the picture a cut may start, in pixels. */
const CUT_MARGIN_PX = 60;
const CONTROLS = 'a, button, input, select, textarea, label, [role="slider"], .stage-svg';

/** A cut may start outside the picture, which then takes over the drag. Meanwhile, nothing else can be dragged. */
function useCutFromOutside(pane: RefObject<HTMLElement | null>, cutting: boolean): void {
  useEffect(() => {
    if (!cutting) return;
    const onDown = (event: PointerEvent) => {
      const box = pane.current?.getBoundingClientRect();
      if (box === undefined || (event.target as Element).closest(CONTROLS) !== null) return;
      const { clientX: x, clientY: y } = event;
      if (
        x < box.left - CUT_MARGIN_PX ||
        x > box.right + CUT_MARGIN_PX ||
        y < box.top - CUT_MARGIN_PX ||
        y > box.bottom + CUT_MARGIN_PX
      )
        return;
      event.stopPropagation();
      pane.current?.querySelector('.stage-svg')?.dispatchEvent(new PointerEvent('pointerdown', event));
    };
    const prevent = (event: Event) => event.preventDefault();
    // Dragging selected text would move it.
    getSelection()?.removeAllRanges();
    document.addEventListener('pointerdown', onDown, true);
    document.addEventListener('selectstart', prevent);
    document.addEventListener('dragstart', prevent);
    return () => {
      document.removeEventListener('pointerdown', onDown, true);
      document.removeEventListener('selectstart', prevent);
      document.removeEventListener('dragstart', prevent);
    };
  }, [pane, cutting]);
}
