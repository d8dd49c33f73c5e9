/**
 * Converts a frozen chapter to a `Story`. The JSON files never change, so when `Step` does, adapt this conversion.
 */
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { asScript } from '../../engine/sim';
import type { StepSubject } from '../../engine/trace/step-subject';
import { CHAPTER_LIST_TEXTS, type Language, loadTexts } from '../../i18n';
import type { StageSelectionTarget } from '../../picture/stage/scene/decision-to-show';
import type { Step, StepPicture, Story } from '../../steps/step';
import { upgradeRun } from '../runs';

interface FrozenChapter extends Pick<Story, 'tryIt'>, Pick<StepPicture, 'words'> {
  readonly id: string;
  readonly replacement: string;
  /** Each `run` is in the format of a run file. Links would be shorter, but their decoder weighs more than a chapter. */
  readonly runs: readonly Pick<Step, 'run' | 'scenario'>[];
  readonly steps: readonly FrozenStep[];
}

/** `about` and `look` list exactly the fields that the files use, so that removing one of them is a type error here. */
interface FrozenStep extends Pick<Step, 'id' | 'time' | 'tryAt' | 'part' | 'next' | 'notes' | 'tryIt'> {
  /** An index into the chapter's runs. */
  readonly run: number;
  readonly about: Pick<
    StepSubject,
    'since' | 'servers' | 'cells' | 'client' | 'disk' | 'messages' | 'commitIndex' | 'heartbeats' | 'timers' | 'claim'
  >;
  readonly look: Pick<StepPicture, 'arrangement' | 'focus' | 'without' | 'isChosen' | 'keepsHues' | 'pointers'>;
  readonly selected?: StageSelectionTarget;
  readonly section: string;
  readonly details?: string;
  readonly say: string;
  readonly question?: string;
  readonly options?: readonly string[];
  /** The SVG or table that replaces the cluster. Its colors are the variables in `tokens.css`. */
  readonly figure?: string;
  /** The index of the correct option. */
  readonly answer?: number;
}

const FILES = import.meta.glob<FrozenChapter>('./*.json', { import: 'default' });

/** Rejects if the chapter can't be fetched. */
export async function loadFrozenChapter(language: Language, file: string): Promise<Story> {
  const [{ id, replacement, tryIt, words, runs, steps }, contents, { common, citation }] = await Promise.all([
    FILES[`./${file}.${language === 'zh-CN' ? 'zh' : 'en'}.json`](),
    CHAPTER_LIST_TEXTS.load(language),
    loadTexts(language),
  ]);
  const upgraded = runs.map((one) => ({ ...one, run: asScript(upgradeRun(one.run)) }));
  const convert = (step: FrozenStep): Step => {
    const { run, look, selected = null, section, details, say, question, options = [], answer, figure, ...same } = step;
    return {
      ...same,
      ...upgraded[run],
      picture: { ...look, words },
      point: () => selected,
      sentence: parseSentence(say),
      source: { section, details, text: common.capital(citation(section)) },
      ...(figure && { figure: { type: 'markup', markup: figure } }),
      ...(question && {
        question: {
          sentence: parseSentence(question),
          options: options.map((option, i) => ({ ...parseSentence(option), correct: i === answer })),
        },
      }),
    };
  };
  return { id, title: contents[id].title, steps: steps.map(convert), tryIt, replacement };
}
