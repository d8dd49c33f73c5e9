/** How the stage shows a step of a chapter. */
import type { Chapter, ChapterLook, LocatedStep } from '../../content/chapters';
import type { StagePart, StepSubject } from '../../engine/trace/step-subject';
import type { StepPicture } from '../../steps/step';
import { pictureOfRun, pointersOf } from '../../steps/step-stage';

const wordCrashesAsShutdowns: StepPicture['wording'] = ({ verdicts, ...texts }) => ({
  ...texts,
  crashed: verdicts.shutdown.stopped,
  verdicts: { ...verdicts, changes: { ...verdicts.changes, crashes: verdicts.shutdown.stops } },
});

/** The parts that a quiet picture leaves out, unless the step is about them. */
function idlePartsOf({ timers, value, client }: StepSubject = {}): StagePart[] {
  const isAbout = { timers, values: value, client, unaware: false, tallies: false, verdicts: false, clock: false };
  return (Object.keys(isAbout) as (keyof typeof isAbout)[]).filter((part) => !isAbout[part]);
}

/** Chooses what the stage shows for a step. `words` is left empty, and `stepsOfChapter` adds the localized labels. */
export function pictureOfChapterStep(chapter: Chapter, { step, act }: LocatedStep): StepPicture {
  const { logs = true, showsAll, words } = chapter;
  const { scenario, hidesCommands, stopsGracefully } = chapter.acts[act];
  const looks: readonly ChapterLook[] = [chapter, chapter.acts[act], step];
  const stage = looks.findLast((look) => look.stage)?.stage;
  const hasLogs = logs || words === true || stage !== undefined;
  const isRows = stage === undefined ? pictureOfRun(scenario.run, logs).arrangement === 'rows' : stage !== 'ring';
  const usual: readonly StagePart[] = [
    ...(hasLogs ? [] : (['logs', 'values'] as const)),
    ...(showsAll ? [] : idlePartsOf(step.about)),
    ...(words ? (['indexes', 'keys'] as const) : []),
    ...(hidesCommands ? (['values'] as const) : []),
  ];
  return {
    arrangement: isRows ? 'rows' : 'ring',
    focus: step.focus,
    isChosen: hasLogs && (!showsAll || step.without !== undefined),
    hidesIdleParts: !showsAll,
    look: showsAll ? 'plain' : 'chapter',
    keepsHues: true,
    pointers: pointersOf(step.about) ?? (stage === 'next' ? 'both' : stage === 'rejections' ? stage : undefined),
    hidesCommands,
    wording: stopsGracefully ? wordCrashesAsShutdowns : undefined,
    words: words ? {} : undefined,
    without: looks.reduce(
      (hidden, { shows = [], without = [] }) => [...hidden.filter((part) => !shows.includes(part)), ...without],
      usual,
    ),
  };
}
