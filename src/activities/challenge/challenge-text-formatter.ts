/** Builds the text of a challenge's questions, choices, and answers. */

import type {
  AnswerChoice,
  ChallengeInstance,
  ChallengeQuestionPart,
  ChosenAnswerIndexes,
} from '../../content/challenges';
import type { AnyProtocolOptions } from '../../engine/trace/frame-types';
import { type ChallengeListTexts, type ChallengeTexts, fillCaptionPlaceholders, type Texts } from '../../i18n';
import type { Step } from '../../steps/step';
import { isCounter } from '../exercise/distinct-values';

export interface ChallengeTextFormatter {
  /**
   * The full question. It starts with the protocol's name, unless that's Raft, and ends with any assumptions that
   * differ from the chapters.
   */
  readonly question: string;
  /** `question` without its assumptions, which are in `conditions`. */
  readonly situation: string;
  readonly conditions: readonly string[];
  /** The question for one part of the challenge, after the texts' `sequel` if it's the last part. */
  part(part: ChallengeQuestionPart): string;
  /** `part` without its question mark. */
  label(part: ChallengeQuestionPart): string;
  /** Fills in the placeholders in one of the challenge's texts. */
  fill(template: string): string;
  choice(choice: AnswerChoice): string;
  /** The answer in one line. */
  answer(part: ChallengeQuestionPart, answer: ChosenAnswerIndexes): string;
}

/** The word that an exercise's picture shows for each value, if it hides the keys. */
export function wordsOfValues(
  { run, picture }: Step,
  contents: ChallengeListTexts,
): Record<string, string> | undefined {
  if (!picture?.without?.includes('keys') || isCounter(run)) return undefined;
  return Object.fromEntries(contents.values.map((word, i) => [i + 1, word]));
}

/** @param values the result of `wordsOfValues`, so that the text names a write such as `x=1` as the picture does */
export function createChallengeTextFormatter(
  puzzle: ChallengeInstance,
  words: ChallengeTexts,
  contents: ChallengeListTexts,
  { common }: Pick<Texts, 'common'>,
  values?: Readonly<Record<string, string>>,
): ChallengeTextFormatter {
  const inWords = (text: string) =>
    values ? text.replace(/[xyz][=←](\d)/g, (_, value) => `“${values[value]}”`) : text;
  const fill = (template: string) => inWords(fillCaptionPlaceholders(template, puzzle.facts, common));
  const shared: Readonly<Record<string, unknown>> = contents.choices;
  const word = (id: string): string => {
    const text = words.words?.[id] ?? shared[id];
    return typeof text === 'string' ? fill(text) : id;
  };
  const choice = (one: AnswerChoice): string => {
    switch (one.type) {
      case 'server':
        return common.server(one.id);
      case 'number':
        return String(one.value);
      case 'range':
        return rangeText(one.from, one.to, contents);
      case 'word':
        return word(one.id);
      case 'text':
        return inWords(one.text);
      case 'entry':
        return contents.choices.entry(one.index, one.term);
      case 'log':
        return contents.choices.log(one.terms.map((term) => (term === 0 ? contents.choices.hole : term)).join(' '));
    }
  };
  const { noop }: Partial<AnyProtocolOptions> = puzzle.run.config.options;
  const { conditions } = contents;
  const told = fill(words.ask[puzzle.ask ?? 'ask']);
  const added = [...(noop === false ? [conditions.noNoop] : []), ...(puzzle.needsLuck ? [conditions.luck] : [])];
  const protocol = puzzle.run.protocol as keyof ChallengeListTexts['topics'] | undefined;
  const situation = protocol === undefined ? told : common.labeled(contents.topics[protocol], told);
  const sequel = fill(words.sequel?.[puzzle.ask ?? 'ask'] ?? '');
  const label = (part: ChallengeQuestionPart) =>
    joined(part === puzzle.parts.at(-1) ? sequel : '', fill(words.parts[part.id]));
  return {
    situation,
    label,
    conditions: added,
    question: added.reduce(joined, situation),
    part: (part) => common.asked(label(part), []).trim(),
    fill,
    choice,
    answer: ({ choices }, answer) => {
      const said = answer.map((place) => choice(choices[place]));
      if (said.length === 0) return contents.choices.nothing;
      // A choice may be a list itself, so an ordinary list of them would be ambiguous.
      return said.some((text) => /[\s、，]/.test(text)) ? said.join(' · ') : common.list(said);
    },
  };
}

/** Chinese has no spaces between sentences. */
const joined = (text: string, next: string): string => (/(^|[。？])$/.test(text) ? text + next : `${text} ${next}`);

function rangeText(from: number, to: number | null, { choices }: ChallengeListTexts): string {
  if (to === null) return choices.orMore(from);
  if (to === 0) return choices.none;
  return from === 0 ? choices.atMost(to) : choices.span(from, to);
}

/** The suggestion for what the reader can try after a challenge. */
export const challengeFollowUpText = (
  { change }: ChallengeTexts,
  { outcome, ask = 'ask' }: ChallengeInstance,
): string => change[outcome] ?? change[ask] ?? change.ask;

/** An explanation starts with its key sentence, so the rest can be hidden until the reader selects "Why?". */
export const firstSentenceOf = (text: string): string => /^.+?(?:\.(?= )|。)/.exec(text)?.[0] ?? text;
