/** The result of running the reader's function, in a sentence or two. */
import { type ReactNode, useEffect, useRef } from 'react';
import { bugAddressOf } from '../../content/faq/bugs';
import { NOTICE_TEXTS, type UserFunctionTexts, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { violationSentence } from '../../store/texts/violation-text';
import { Button } from '../../ui';
import {
  codingHintSentences,
  type FunctionFuzzResult,
  functionFuzzSentence,
  raftReasonSentence,
  switchLike,
  type UserFunctionCallReport,
  type UserFunctionId,
} from '../../user-code/rules';
import { UserFunctionCallDetails } from './UserFunctionCallDetails';

export type UserFunctionOutcome =
  | FunctionFuzzResult
  | { readonly type: 'playing'; readonly call: UserFunctionCallReport | null }
  | { readonly type: 'searching'; readonly done: number; readonly all: number }
  /** The worker didn't give a valid answer. */
  | { readonly type: 'lost' };

interface OutcomeProps {
  readonly id: UserFunctionId;
  readonly result: UserFunctionOutcome | null;
  readonly texts: UserFunctionTexts;
  readonly next: ReactNode;
  readonly hasProof: boolean;
  readonly onWatch: (found: FunctionFuzzResult) => void;
}

export function UserFunctionOutcomeMessage({ id, result, texts, next, hasProof, onWatch }: OutcomeProps) {
  const notes = useTexts(NOTICE_TEXTS);
  const store = useAppStore();

  const box = useRef<HTMLDivElement>(null);
  // Scroll to the verdict, which would otherwise be off screen below a long function.
  useEffect(() => {
    if (result === null || result.type === 'playing' || result.type === 'searching') return;
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  const call = result !== null && 'call' in result ? (result.call ?? null) : null;
  const bug =
    hasProof && result !== null && 'because' in result && bugAddressOf(switchLike(result.because, result.call));
  return (
    <div ref={box} className={`write__outcome is-${result?.type ?? 'empty'}`} role="status">
      {result === null ? null : <p>{sentenceOf(result)}</p>}
      {result !== null && 'because' in result ? (
        <p>{texts.because(result.because, raftReasonSentence(id, result.because, result.call, texts))}</p>
      ) : null}
      {call === null
        ? null
        : codingHintSentences(call, texts).map((hint) => (
            <p key={hint}>
              <strong>{hint}</strong>
            </p>
          ))}
      {call === null || result?.type === 'playing' ? null : <UserFunctionCallDetails call={call} texts={texts} />}
      {result !== null && 'run' in result ? (
        <div className="wrap">
          <Button onClick={() => onWatch(result)}>{texts.watch}</Button>
          {result.type === 'broken' && hasProof ? (
            <Button onClick={() => store.showPanel('safety')}>{notes.safety.open}</Button>
          ) : null}
          {bug && <a href={bug}>{texts.realBug}</a>}
        </div>
      ) : null}
      {result?.type === 'right' ? next : null}
    </div>
  );

  function sentenceOf(found: UserFunctionOutcome): string {
    switch (found.type) {
      case 'playing':
        return texts.playing;
      case 'searching':
        return texts.searching(found.done, found.all);
      case 'lost':
        return texts.failed;
      default:
        return functionFuzzSentence(found, id, texts, ({ violation }) => violationSentence(violation, notes));
    }
  }
}
