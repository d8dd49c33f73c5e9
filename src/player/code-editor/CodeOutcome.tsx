/** What came of the reader's function, in a sentence or two. */
import { type ReactNode, useEffect, useRef } from 'react';
import { NOTICE_TEXTS, type UserFunctionTexts, useTexts } from '../../i18n';
import { Button } from '../../ui';
import {
  type CallReport,
  type FunctionFuzzResult,
  functionFuzzSentence,
  hintSentences,
  raftReasonSentence,
  type UserFunctionId,
} from '../../user-code/rules';
import { useAppStore, useStore } from '../store';
import { violationSentence } from '../texts/violation-text';
import { CallDetails } from './CallDetails';

export type CodeResult =
  | FunctionFuzzResult
  | { readonly type: 'playing'; readonly call: CallReport | null }
  | { readonly type: 'searching'; readonly done: number; readonly all: number }
  /** The worker ended without an answer. */
  | { readonly type: 'lost' };

interface OutcomeProps {
  readonly id: UserFunctionId;
  readonly result: CodeResult | null;
  readonly texts: UserFunctionTexts;
  readonly next: ReactNode;
  readonly hasProof: boolean;
  readonly onWatch: (found: FunctionFuzzResult) => void;
}

export function CodeOutcome({ id, result, texts, next, hasProof, onWatch }: OutcomeProps) {
  const notes = useTexts(NOTICE_TEXTS);
  const store = useAppStore();
  // The notice on the stage would say the same.
  const isTwice = useStore(({ view }) => view.notice?.type === 'broken') && result?.type === 'broken';
  useEffect(() => {
    if (isTwice) store.dismissNotice();
  }, [isTwice, store]);
  const box = useRef<HTMLDivElement>(null);
  // Below a long function, a verdict would be out of sight.
  useEffect(() => {
    if (result === null || result.type === 'playing' || result.type === 'searching') return;
    box.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  const call = result !== null && 'call' in result ? (result.call ?? null) : null;
  return (
    <div ref={box} className={`write__outcome is-${result?.type ?? 'empty'}`} role="status">
      {result === null ? null : <p>{sentenceOf(result)}</p>}
      {result !== null && 'because' in result ? (
        <p>{texts.because(result.because, raftReasonSentence(id, result.because, result.call, texts))}</p>
      ) : null}
      {call === null
        ? null
        : hintSentences(call, texts).map((hint) => (
            <p key={hint}>
              <strong>{hint}</strong>
            </p>
          ))}
      {call === null || result?.type === 'playing' ? null : <CallDetails call={call} texts={texts} />}
      {result !== null && 'run' in result ? (
        <div className="wrap">
          <Button onClick={() => onWatch(result)}>{texts.watch}</Button>
          {result.type === 'broken' && hasProof ? (
            <Button onClick={() => store.showPanel('safety')}>{notes.safety.open}</Button>
          ) : null}
        </div>
      ) : null}
      {result?.type === 'right' ? next : null}
    </div>
  );

  function sentenceOf(found: CodeResult): string {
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
