/**
 * A lesson can let the reader choose the word that the client writes. This substitutes that word for display only,
 * because the run itself always uses the lesson's default word.
 */
import type { Operation } from '../engine/cluster-model';
import type { Lesson, ScenarioStep, Sentence } from '../engine/scenario-text';
import type { PartTeaching } from '../engine/scenario-text/scenario-types';
import { WORD_PLACEHOLDER } from '../engine/scenario-text/syntax/lesson-words';
import type { Run } from '../engine/sim';

const requestsIn = (actions: Run['actions']) =>
  actions.flatMap(({ action }) => (action.type === 'clientRequest' ? [action.operation] : []));

const hasValue = (operations: readonly (Operation | null)[], value: string | null) =>
  operations.some((operation) => operation?.type === 'put' && operation.value === value);

export const writesWord = ({ actions }: Run, step: ScenarioStep, word: string | null): boolean =>
  hasValue(requestsIn(actions.filter(({ at }) => at >= step.from && at <= step.at)), word);

const QUOTED_WORD = /(?<=\p{Quotation_Mark})[\p{L}\p{M}\p{N}]+(?=\p{Quotation_Mark})/gu;

/**
 * Replaces the lesson's default word with the reader's. If the lesson already uses the reader's word, the two are
 * swapped.
 */
export function wordingWith({ word: usual, scenes }: Lesson, own = usual ?? '') {
  const isTaken = scenes.some(({ run, table }) =>
    hasValue([...requestsIn(run.actions), ...table.rows.flatMap(({ log }) => log.map(({ command }) => command))], own),
  );
  const inText = (text: string) =>
    usual === null
      ? text
      : text
          .replace(QUOTED_WORD, (word) => (isTaken && word === own ? usual : word))
          .replaceAll(WORD_PLACEHOLDER, () => own);
  const inSentence = <S extends Sentence>(sentence: S): S => ({
    ...sentence,
    text: inText(sentence.text),
    spans: sentence.spans.map((span) => ({ ...span, text: inText(span.text) })),
  });
  const inTeaching = ({ opening, rule, exercise, marking, ...rest }: PartTeaching): PartTeaching => ({
    ...rest,
    opening: opening && inText(opening),
    rule: rule && inText(rule),
    exercise: exercise && inText(exercise),
    marking: marking?.map(inText),
  });
  return { inText, inSentence, inTeaching, words: usual === null ? undefined : { [own]: usual, [usual]: own } };
}
