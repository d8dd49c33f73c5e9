/** How the stage shows a cue of a chapter. */
import {
  type Chapter,
  type CuePosition,
  runOfChapterAct,
  TEACHABLE_PICTURE_SYMBOLS,
  type TeachablePictureSymbol,
} from '../../lessons/chapters';
import type { StagePart } from '../../picture/stage/stage-view';
import type { StepPicture } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';

/** The symbols that no caption has introduced up to a cue. */
function unintroducedSymbolsAt(
  { knows = TEACHABLE_PICTURE_SYMBOLS, acts }: Chapter,
  index: number,
): readonly TeachablePictureSymbol[] {
  const cues = acts.flatMap((act) => act.cues).slice(0, index + 1);
  return TEACHABLE_PICTURE_SYMBOLS.filter(
    (symbol) => !knows.includes(symbol) && !cues.some(({ introduces }) => introduces?.includes(symbol)),
  );
}

const PARTS_OF_SYMBOL: Readonly<Record<TeachablePictureSymbol, readonly StagePart[]>> = {
  role: ['roles'],
  message: ['messages'],
  vote: ['tallies'],
  timer: ['timers'],
  term: ['terms', 'verdicts'],
};

/** Words get their labels where the language is known. */
export function pictureOfCue(chapter: Chapter, { cue, act, index }: CuePosition): StepPicture {
  const stage = cue.stage ?? chapter.stage;
  const hasLogs = chapter.logs || chapter.words === true || stage !== undefined;
  const usual = pictureOfRun(runOfChapterAct(chapter, act).run, chapter.logs);
  const isRows = stage === undefined ? usual.arrangement === 'rows' : stage !== 'ring';
  return {
    arrangement: isRows ? 'rows' : 'ring',
    focus: cue.focus,
    isChosen: hasLogs && cue.without !== undefined,
    showsNext: stage === 'next',
    words: chapter.words ? {} : undefined,
    without: [
      ...unintroducedSymbolsAt(chapter, index).flatMap((symbol) => PARTS_OF_SYMBOL[symbol]),
      ...(hasLogs ? [] : (['logs', 'values'] as const)),
      ...(hasLogs || chapter.client || cue.about?.client ? [] : (['client'] as const)),
      ...(chapter.words ? (['indexes', 'keys'] as const) : []),
      ...(cue.without ?? []),
    ],
  };
}
