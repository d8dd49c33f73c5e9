/** How the stage shows a step of a chapter. */
import {
  type Chapter,
  type LocatedStep,
  runOfChapterAct,
  TEACHABLE_PICTURE_SYMBOLS,
  type TeachablePictureSymbol,
} from '../../content/chapters';
import type { StagePart } from '../../picture/stage/stage-view';
import type { StepPicture } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';

/** The symbols that no caption has introduced by the step at `index`. */
function unintroducedSymbolsAt(
  { knows = TEACHABLE_PICTURE_SYMBOLS, acts }: Chapter,
  index: number,
): readonly TeachablePictureSymbol[] {
  const steps = acts.flatMap((act) => act.steps).slice(0, index + 1);
  return TEACHABLE_PICTURE_SYMBOLS.filter(
    (symbol) => !knows.includes(symbol) && !steps.some(({ introduces }) => introduces?.includes(symbol)),
  );
}

const PARTS_OF_SYMBOL: Readonly<Record<TeachablePictureSymbol, readonly StagePart[]>> = {
  role: ['roles'],
  message: ['messages'],
  vote: ['tallies'],
  timer: ['timers'],
  term: ['terms', 'verdicts'],
};

const wordCrashesAsShutdowns: StepPicture['wording'] = ({ verdicts, ...texts }) => ({
  ...texts,
  crashed: verdicts.shutdown.stopped,
  verdicts: { ...verdicts, changes: { ...verdicts.changes, crashes: verdicts.shutdown.stops } },
});

/** Chooses what the stage shows for a step. `words` is left empty, and `stepsOfChapter` adds the localized labels. */
export function pictureOfChapterStep(chapter: Chapter, { step, act, index }: LocatedStep): StepPicture {
  const stage = step.stage ?? chapter.stage;
  const hasLogs = chapter.logs || chapter.words === true || stage !== undefined;
  const usual = pictureOfRun(runOfChapterAct(chapter, act).run, chapter.logs);
  const unintroduced = unintroducedSymbolsAt(chapter, index);
  const isRows = stage === undefined ? usual.arrangement === 'rows' : stage !== 'ring';
  const { hidesCommands, stopsGracefully } = chapter.acts[act];
  return {
    arrangement: isRows ? 'rows' : 'ring',
    focus: step.focus,
    isChosen: hasLogs && step.without !== undefined,
    keepsHues: !unintroduced.includes('term'),
    showsNext: stage === 'next',
    hidesCommands,
    wording: stopsGracefully ? wordCrashesAsShutdowns : undefined,
    words: chapter.words ? {} : undefined,
    without: [
      ...unintroduced.flatMap((symbol) => PARTS_OF_SYMBOL[symbol]),
      ...(hasLogs ? [] : (['logs', 'values'] as const)),
      ...(hasLogs || chapter.client || step.about?.client ? [] : (['client'] as const)),
      ...(chapter.words ? (['indexes', 'keys'] as const) : []),
      ...(hidesCommands ? (['values'] as const) : []),
      ...(chapter.without ?? []),
      ...(step.without ?? []),
    ],
  };
}
