/**
 * The ways to elect a leader without a committed entry, below the stage. The list appears at the start and when a way is
 * crossed off. In between, the name of the current way holds its place, so that the stage keeps its size.
 */
import './proof.css';
import type { ReactNode } from 'react';
import { PROOF_WAYS, type ProofWay } from '../../content/proof';
import { PROOF_TEXTS, useTexts } from '../../i18n';
import type { ProofProgress } from '../../steps/step';
import { onSingleClick, UnstyledButton } from '../../ui';
import { announceRef } from '../../ui/announcer';

export interface ProofListProps {
  readonly proof: ProofProgress;
  /** Whether the run is still playing to the step, in which case the list would reveal the outcome. */
  readonly isPlaying: boolean;
  /** Lets the reader pick the next way. */
  readonly onPick?: (way: ProofWay) => void;
  readonly stage: ReactNode;
}

export function ProofList({ proof: { way, failed }, isPlaying, onPick, stage }: ProofListProps) {
  const texts = useTexts(PROOF_TEXTS);
  return (
    <div className="proof">
      {stage}
      <section className="proof__ways" aria-label={texts.name}>
        {failed && !(way && isPlaying) ? (
          <Ways current={way} failed={failed} onPick={failed.length > 0 ? onPick : undefined} />
        ) : (
          way && <p>{texts.ways[way].attempt}</p>
        )}
      </section>
    </div>
  );
}

interface WaysProps extends Pick<ProofListProps, 'onPick'> {
  /** Undefined if the step is about all of the ways. */
  readonly current: ProofWay | undefined;
  readonly failed: readonly ProofWay[];
}

function Ways({ current, failed, onPick }: WaysProps) {
  const { ways, spoken, pick } = useTexts(PROOF_TEXTS);
  const open = PROOF_WAYS.filter((way) => !failed.includes(way));
  const itemOf = (way: ProofWay) => {
    const { attempt, reason } = ways[way];
    if (failed.includes(way))
      return (
        <>
          <span className="unseen">{spoken.failed(attempt, reason)}</span>
          <span className="proof__way" aria-hidden="true">
            <s>{attempt}</s>
            <b>{reason}</b>
          </span>
        </>
      );
    if (onPick === undefined) return <span className="proof__way">{attempt}</span>;
    return (
      <UnstyledButton className="proof__way is-open" onClick={onSingleClick(() => onPick(way))}>
        {attempt}
      </UnstyledButton>
    );
  };
  return (
    <>
      {onPick && failed.length === 1 && <p className="proof__prompt">{pick}</p>}
      <ul>
        {PROOF_WAYS.map((way) => (
          <li key={way} className={(current ?? way) === way ? 'is-current' : undefined}>
            {itemOf(way)}
          </li>
        ))}
      </ul>
      {onPick && open.length > 0 && (
        <p hidden ref={announceRef}>
          {spoken.choices(open.map((way) => ways[way].attempt))}
        </p>
      )}
    </>
  );
}
