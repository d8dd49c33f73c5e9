import { situationSentences } from './en';
import { facts } from './patterns';

type Sentences = typeof situationSentences;

/**
 * The sandbox's sentence about a situation. A fact that you leave out becomes a wildcard, so pass the result to
 * `matching` in that case.
 */
export function narration<Type extends keyof Sentences>(
  type: Type,
  known: Partial<Parameters<Sentences[Type]>[0]> = {},
) {
  return situationSentences[type](facts<object>(known) as never, false);
}
