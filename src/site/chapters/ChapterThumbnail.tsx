import { useEffect, useRef, useState } from 'react';
import { loadThumbnailStep } from '../../activities/chapter/load-thumbnail-step';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { useTexts } from '../../i18n';
import { StageDrawing } from '../../picture/stage/Stage';
import type { StageMoment, StageView } from '../../picture/stage/stage-view';
import type { Step } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

type Still = Omit<StageMoment, 'view'>;

/** The runs at one instant; most chapters have one. */
interface Scene {
  readonly stills: readonly Still[];
  readonly hasLogs: boolean;
}

/** The step that stands for a chapter, drawn once it comes into view. */
export function ChapterThumbnail({ id }: { readonly id: string }) {
  const box = useRef<HTMLDivElement>(null);
  const [scene, setScene] = useState<Scene | null>(null);
  useEffect(() => {
    let isWanted = true;
    const draw = async () => {
      const step = await loadThumbnailStep(id);
      if (isWanted && step !== null) setScene(sceneOf(step));
    };
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      // Without its picture, a chapter can still be opened.
      draw().catch(() => undefined);
    });
    if (box.current !== null) observer.observe(box.current);
    return () => {
      isWanted = false;
      observer.disconnect();
    };
  }, [id]);
  return (
    <div
      ref={box}
      className={scene !== null && scene.stills.length > 1 ? 'still still--several' : 'still'}
      aria-hidden="true"
      inert
    >
      {scene?.stills.map((still, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the pictures stay in their order.
        <Cluster key={i} {...still} hasLogs={scene.hasLogs} />
      ))}
    </div>
  );
}

function sceneOf(step: Step): Scene {
  const { time, together, about } = step;
  const stills = together?.runs.map(({ run, shift }) => ({ trace: createTrace(run), time: time + shift }));
  return stills
    ? { stills, hasLogs: false }
    : { stills: [{ trace: traceOfStep(step), time }], hasLogs: !!about?.cells };
}

const SIZE = { width: 400, height: 240 };

/** The stage with only what can be seen at this size. */
function Cluster({ trace, time, hasLogs }: Still & Pick<Scene, 'hasLogs'>) {
  const { stage } = useTexts();
  const { servers } = frameAt(trace, time);
  const hasLaterTerm = servers.some(({ term }) => term > 1);
  const view: StageView = hasLogs
    ? {
        arrangement: 'rows',
        entries: Math.max(4, ...servers.map(({ log }) => log.index)),
        without: [...LEFT_OUT, 'timers'],
      }
    : { arrangement: 'ring', without: hasLaterTerm ? [...LEFT_OUT, 'logs'] : [...LEFT_OUT, 'logs', 'terms'] };
  return <StageDrawing trace={trace} time={time} view={view} texts={stage} size={SIZE} />;
}

const LEFT_OUT = ['client', 'values', 'verdicts', 'tallies'] as const;
