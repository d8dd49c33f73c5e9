/**
 * Converts a frozen chapter to a `Story`. The JSON files never change, so when `Step` does, adapt this conversion.
 */
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { decodeRun } from '../../engine/share/run-link';
import type { StepSubject } from '../../engine/trace/step-subject';
import { assert } from '../../engine/utils';
import { CHAPTER_LIST_TEXTS, type Language, loadTexts } from '../../i18n';
import type { StageSelectionTarget } from '../../picture/stage/scene/decision-to-show';
import type { Step, StepPicture, Story } from '../../steps/step';

type Translated<Texts> = Readonly<Record<'en' | 'zh', Texts>>;

interface FrozenChapter extends Translated<Pick<Story, 'tryIt'> & Pick<StepPicture, 'words'>> {
  readonly id: string;
  readonly replacement: string;
  readonly runs: readonly { readonly link: string; readonly scenario: string | null }[];
  readonly steps: readonly FrozenStep[];
}

interface FrozenTexts extends Pick<Step, 'part' | 'next' | 'notes' | 'tryIt'> {
  readonly say: string;
  readonly question?: string;
  readonly options?: readonly string[];
  /** The SVG or table that replaces the cluster. Its colors are the variables in `tokens.css`. */
  readonly figure?: string;
}

/** `about` and `look` list exactly the fields that the files use, so that removing one of them is a type error here. */
interface FrozenStep extends Translated<FrozenTexts>, Pick<Step, 'id' | 'time' | 'tryAt'> {
  /** An index into the chapter's runs. */
  readonly run: number;
  readonly about: Pick<
    StepSubject,
    'since' | 'servers' | 'cells' | 'client' | 'disk' | 'messages' | 'commitIndex' | 'heartbeats' | 'timers' | 'claim'
  >;
  readonly look: Pick<StepPicture, 'arrangement' | 'focus' | 'without' | 'isChosen' | 'keepsHues' | 'showsNext'>;
  readonly selected?: StageSelectionTarget;
  readonly section: string;
  readonly details?: string;
  /** The index of the correct option. */
  readonly answer?: number;
}

const FILES = import.meta.glob<FrozenChapter>('./*.json', { import: 'default' });

/** Rejects if the chapter can't be fetched. */
export async function loadFrozenChapter(language: Language, file: string): Promise<Story> {
  const [chapter, contents, { common, citation }] = await Promise.all([
    FILES[`./${file}.json`](),
    CHAPTER_LIST_TEXTS.load(language),
    loadTexts(language),
  ]);
  const translation = language === 'zh-CN' ? 'zh' : 'en';
  const { tryIt, words } = chapter[translation];
  const runs = chapter.runs.map(({ link, scenario }) => {
    const run = decodeRun(link);
    assert(run.ok, `the runs of ${file} can be read`);
    return { run: run.value, scenario };
  });
  const steps = chapter.steps.map((step): Step => {
    const { id, time, tryAt, about, look, selected = null, section, details, answer } = step;
    const { say, question, options = [], figure, ...texts } = step[translation];
    return {
      ...runs[step.run],
      ...texts,
      id,
      time,
      tryAt,
      about,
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
  });
  return { id: chapter.id, title: contents[chapter.id].title, steps, tryIt, replacement: chapter.replacement };
}
