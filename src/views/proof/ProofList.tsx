/**
 * The ways to elect a leader without a committed entry, below the stage. The list appears when a way is crossed off.
 * Until then, the name of the current way holds its place, so that the stage keeps its size.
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
          <Ways failed={failed} onPick={onPick} />
        ) : (
          way && <p>{texts.ways[way].attempt}</p>
        )}
      </section>
    </div>
  );
}

function Ways({ failed, onPick }: Pick<ProofListProps, 'onPick'> & { readonly failed: readonly ProofWay[] }) {
  const { ways, spoken } = useTexts(PROOF_TEXTS);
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
      <ul>
        {PROOF_WAYS.map((way) => (
          <li key={way}>{itemOf(way)}</li>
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
