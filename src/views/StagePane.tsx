import './stage-pane.css';
import { useEffect, useMemo, useRef } from 'react';
import { useTexts } from '../i18n';
import { preventTouchScroll } from '../picture/gestures/prevent-touch-scroll';
import type { StageView } from '../picture/stage/stage-view';
import { useAppStore } from '../store';
import { mentionsInCaption } from '../store/texts/caption-mentions';
import { LiveStage, type LiveStageProps } from './LiveStage';
import { NetworkSign } from './NetworkSign';
import { RaftGroupChooser } from './raft/RaftGroupChooser';
import { useRaftGroups } from './raft/useRaftGroups';
import { useStageExtras } from './raft/useStageExtras';
import { CurrentViolationBadge } from './safety/CurrentViolationBadge';
import { useCurrentClimaxTexts } from './useCurrentClimaxTexts';
import { useStageMenu } from './useStageMenu';

export interface StagePaneProps extends Pick<LiveStageProps, 'onPoint'> {
  readonly view: Partial<StageView>;
  /** False where the words below the stage tell of a broken guarantee. */
  readonly tellsViolations?: boolean;
}

/** The stage of a cluster that the reader can act on. */
export function StagePane({ onPoint, view, tellsViolations = true }: StagePaneProps) {
  const store = useAppStore();
  const texts = useTexts();
  const states = useRaftGroups();
  const climax = useCurrentClimaxTexts();
  const named = useMemo(() => (climax?.sees == null ? undefined : mentionsInCaption(climax.sees)), [climax]);
  const { handlers, menu } = useStageMenu(onPoint);
  const extras = useStageExtras(view);
  const picture = useRef<HTMLDivElement>(null);
  // The browser would take a quick cut for a fling, and swallow the next tap.
  useEffect(() => preventTouchScroll(picture.current, true), []);
  return (
    <section id="stage" className="stage-pane" aria-label={texts.app.regions.stage} tabIndex={-1}>
      <RaftGroupChooser groups={states} />
      <NetworkSign />
      <div ref={picture} className="stage-pane__picture">
        {tellsViolations && <CurrentViolationBadge />}
        <LiveStage
          view={{ subject: named, ...extras, ...view }}
          onDragCut={(groups) => store.act({ type: 'partition', groups })}
          {...handlers}
          {...(!tellsViolations && { broken: null })}
        />
      </div>
      {extras.tracked && <p className="pointer-key">{texts.app.hints.pointers(extras.tracked.leader)}</p>}
      {menu}
    </section>
  );
}
