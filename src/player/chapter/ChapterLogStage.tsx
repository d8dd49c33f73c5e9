import { useMemo, useRef } from 'react';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { type AnyRun, type Microseconds, type RunConfig, runOfRaftGroup } from '../../engine/sim';
import type { StepSubject } from '../../engine/trace/step-subject';
import { simulateRun } from '../../engine/trace/trace-operations';
import { LogStage } from '../../picture/logs/LogStage';
import type { StageProps } from '../../picture/stage/Stage';
import { useSize } from '../../ui';
import { useAppState, useAppStore } from '../store';
import { useStageProps } from '../store/playback/frame-source-hooks';

interface LogPictureProps extends Pick<StageProps, 'onMenu'> {
  /** The run, and the time of its last cue. */
  readonly run: AnyRun;
  readonly until: Microseconds;
  /** What to highlight. */
  readonly about: StepSubject;
  readonly showsNext: boolean;
  /** Display text for entry values, in chapters whose entries are plain words. */
  readonly words?: Readonly<Record<string, string>>;
}

/** The logs of a chapter as its stage, with the columns that its run uses and one more. */
export function ChapterLogStage({ run, until, about, showsNext, words, onMenu }: LogPictureProps) {
  const store = useAppStore();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { stage } = useStageProps();
  const group = useAppState((state) => state.session.group);
  const columns = useMemo(() => logColumnsUsed(run, group, until), [run, group, until]);
  return (
    <div ref={box} className="log-stage-box">
      {size === null || size.width === 0 || size.height === 0 ? null : (
        <LogStage
          source={stage.source}
          size={size}
          to={columns}
          named={about}
          paused={stage.paused}
          broken={stage.broken}
          selection={stage.selection}
          onSelect={(target) => store.select(target)}
          onMenu={onMenu}
          reducedMotion={stage.reducedMotion}
          showsNext={showsNext}
          words={words}
        />
      )}
    </div>
  );
}

/** The columns that the logs fill up to an instant, and an empty one. */
export function logColumnsUsed(run: AnyRun, group: number, until: Microseconds): number {
  let last = Math.max(1, ...((run.config as Partial<RunConfig>).initial?.map(({ log }) => log.length) ?? []));
  const whole = runOfRaftGroup(run, group);
  const cluster = simulateRun(whole, until, ({ after }) => {
    last = Math.max(last, after?.log?.index ?? 0);
  });
  const { viewOf } = protocolKitOf(run);
  return Math.max(last, ...cluster.hosts.map((host) => viewOf(host, cluster, until).log.index)) + 1;
}
