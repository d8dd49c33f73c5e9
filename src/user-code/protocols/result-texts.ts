/** Localized sentences for the results of a user protocol. */
import type { AnyAction, AnyRun } from '../../engine/sim';
import type { UserCodeError } from '../rules/errors';
import type { ProtocolFuzzResult } from './fuzz';

/**
 * One sentence for each action in a counterexample. If its network loses messages, a sentence about that (`rough`)
 * comes first.
 */
export const counterexampleSentences = (
  { config, actions }: AnyRun,
  say: (action: AnyAction) => string,
  { rough }: { readonly rough: string },
): readonly string[] => [...(config.network.loss > 0 ? [rough] : []), ...actions.map(({ action }) => say(action))];

interface ErrorTexts {
  syntax(line: number): string;
  readonly missing: string;
  endless(line: number): string;
  memory(line: number): string;
  stuck(): string;
  unloaded(): string;
  thrown(line: number | null, detail: string): string;
}

interface FoundTexts {
  broken(promise: string): string;
  readonly silent: string;
  right(clusters: number, promises: number, answers: number): string;
  readonly errors: ErrorTexts;
}

export function protocolErrorSentence({ type, line, detail }: UserCodeError, errors: ErrorTexts): string {
  if (type === 'missing') return errors.missing;
  return type === 'thrown' || type === 'answer' ? errors.thrown(line, detail) : errors[type](line ?? 1);
}

export function protocolFuzzSentence(found: ProtocolFuzzResult, texts: FoundTexts): string {
  switch (found.type) {
    case 'broken':
      return `${texts.broken(found.promise)}${found.text === '' ? '' : ` ${found.text}`}`;
    case 'silent':
      return texts.silent;
    case 'right':
      return texts.right(found.clusters, found.promises, found.answers);
    case 'failed':
      return protocolErrorSentence(found.error, texts.errors);
  }
}
