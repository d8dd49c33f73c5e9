/**
 * Parses `turn` questions, in which the reader acts as a server or the client, and the lines that override Raft's
 * decisions.
 */
import type { ServerId } from '../../cluster-model';
import type { DecisionAnswer } from '../../raft';
import { atLine, excerpt, refuse } from '../scenario-errors';
import type { Instruction, ParsedScenario, ParsedStep, QuestionOption } from '../scenario-types';
import { normalize } from '../syntax/typography';
import { refuseLine } from '../syntax/unknown-lines';
import { findServer, serverNamed, serverRef } from '../syntax/words';

/** Splits the part after the keyword in a line such as `turn S3: Do you vote for S1?`. */
export function turnLineOf(rest: string): { readonly who: string; readonly question: string } {
  const [, who, question] = /^([^:：]+)[:：](.+)$/.exec(rest) ?? refuseLine(`turn ${rest}`);
  return { who: normalize(who), question };
}

/** The server that the reader acts as, or null for the client. */
export const serverOfTurn = (who: string, names: readonly string[]): ServerId | null =>
  findServer(names, who) ?? (/^(?:(?:the )?client|客户端)$/i.test(who) ? null : serverNamed(names, who));

/**
 * Parses a line such as `if Yes: S1 wins.` into its option and sentence. Returns null if it doesn't start with `if` or
 * `如果`, and rejects it if it names none of the wrong options.
 */
export function detourLineOf(typed: string, options: readonly QuestionOption[]) {
  const rest = /^(?:if\s|如果)\s*(.+)$/i.exec(typed)?.[1];
  if (rest === undefined) return null;
  const wrong = options.filter(({ correct }) => !correct).map(({ text }) => text);
  for (const { index } of rest.matchAll(/[:：]/g)) {
    const named = normalize(rest.slice(0, index)).toLowerCase();
    const option = options.findIndex(({ text, correct }) => !correct && normalize(text).toLowerCase() === named);
    if (option >= 0) return { option, sentence: rest.slice(index + 1) };
  }
  return refuse({ type: 'unknownOption', text: excerpt(rest.split(/[:：]/)[0]), hint: wrong.join(', ') });
}

const DECISIONS: Readonly<Record<string, (said: string) => DecisionAnswer>> = {
  '(grants|refuses) the vote': (verb) => ({ type: 'grantVote', answer: verb === 'grants' }),
  '(takes|refuses) the entries': (verb) => ({ type: 'acceptEntries', answer: verb === 'takes' }),
  'keeps up to entry (\\d{1,9})': (index) => ({ type: 'keepEntries', answer: Number(index) }),
  'commits up to entry (\\d{1,9})': (index) => ({ type: 'commitEntries', answer: Number(index) }),
  'snapshots up to entry (\\d{1,9})': (index) => ({ type: 'takeSnapshot', answer: Number(index) }),
  'does not save its (term|vote|log)': (part) => ({
    type: part === 'term' ? 'storeTerm' : part === 'vote' ? 'storeVote' : 'storeLog',
    answer: false,
  }),
};

const DECISION_LINES = Object.entries(DECISIONS).map(
  ([words, of]) => [new RegExp(`^([^:"]+) ${words}\\.?$`, 'i'), of] as const,
);

export const isDecisionLine = (text: string): boolean => DECISION_LINES.some(([pattern]) => pattern.test(text));

/** Parses an English line that overrides a server's decision. Returns null for any other line. */
export function decisionOf(text: string, names: readonly string[]): Instruction | null {
  for (const [pattern, of] of DECISION_LINES) {
    const [, who, said] = pattern.exec(text) ?? [];
    if (who !== undefined) return { type: 'decide', server: serverRef(names, who), decision: of(said.toLowerCase()) };
  }
  return null;
}

/**
 * Checks that every option of a `turn` question has an outcome, and that a `scene after a miss` is a single `turn`
 * question that follows a scene with one.
 */
export function checkTurns(scenes: readonly ParsedScenario[]): void {
  for (const [i, { steps, isSecondCase, line }] of scenes.entries()) {
    for (const [j, step] of steps.entries()) atLine(step.line, () => checkTurn(step, steps[j + 1]));
    if (!isSecondCase) continue;
    const before = scenes[i - 1];
    const followsTurn = before !== undefined && !before.isSecondCase && before.steps.some(({ turn }) => turn);
    if (!followsTurn || steps.length !== 2 || !steps[0].turn) atLine(line, () => refuse({ type: 'badSecondCase' }));
  }
}

function checkTurn({ turn, prediction }: ParsedStep, answer: ParsedStep | undefined): void {
  if (turn === undefined || prediction === undefined) return;
  if (answer === undefined || answer.options || answer.prediction) refuse({ type: 'unansweredTurn' });
  if (prediction.options.filter(({ correct }) => correct).length !== 1) refuse({ type: 'oneRightOption' });
  for (const [i, { text, correct }] of prediction.options.entries()) {
    const count = turn.detours.filter(({ option }) => option === i).length;
    if (!correct && count !== 1) refuse({ type: 'oneDetour', text: excerpt(text) });
  }
}
