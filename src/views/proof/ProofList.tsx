/** The list of ways to elect a leader without a committed entry, which stays beside the stage during the proof. */
import './proof.css';
import type { ReactNode } from 'react';
import { PROOF_WAYS, type ProofWay } from '../../content/proof';
import { PROOF_TEXTS, useTexts } from '../../i18n';
import { TermChip } from '../../picture/marks/badges';
import { openWaysOf } from '../../steps/proof-steps';
import type { ProofProgress, Step } from '../../steps/step';
import { Icon, onSingleClick, UnstyledButton } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { leadersWithEntry } from './proof-leaders';

export interface ProofListProps {
  readonly step: Step;
  readonly proof: ProofProgress;
  /** The previous step, while the run is still playing from it. Until then, the list doesn't reveal the outcome. */
  readonly from?: Step;
  /** Lets the reader pick the next way. */
  readonly onPick?: (way: ProofWay) => void;
  readonly stage: ReactNode;
}

export function ProofList({ step, proof, from, onPick, stage }: ProofListProps) {
  const texts = useTexts(PROOF_TEXTS);
  const { phase, word } = proof;
  const failed = proof.failed.filter((way) => from === undefined || way !== proof.way);
  const open = from === undefined && onPick ? openWaysOf(proof) : [];
  const time = from === undefined ? step.time : from.run === step.run ? from.time : (step.playsFrom ?? step.time);
  const rowOf = (way: ProofWay) => {
    const { attempt, reason, covers } = texts.ways[way];
    if (open.includes(way))
      return (
        <UnstyledButton className="proof__way is-open" onClick={onSingleClick(() => onPick?.(way))}>
          <Icon name="next" size={14} />
          <span>{attempt}</span>
        </UnstyledButton>
      );
    const state = failed.includes(way) ? 'failed' : way === proof.way ? 'trying' : 'untried';
    const { spoken } = texts;
    const failure = phase === 'cases' ? spoken.covers(attempt, covers) : spoken.failed(attempt, reason);
    const lastTerm = state === 'trying' && proof.lastTerm && texts.lastTerms[proof.lastTerm];
    const status =
      state === 'failed' ? failure : lastTerm ? spoken.tryingCase(attempt, lastTerm) : spoken[state](attempt);
    return (
      <>
        <span className="unseen">{status}</span>
        <span className={`proof__way is-${state}${way === proof.way ? ' is-current' : ''}`} aria-hidden="true">
          <Icon name={state === 'failed' ? 'close' : 'next'} size={14} />
          <span>{attempt}</span>
          {state === 'failed' && <b>{phase === 'cases' ? covers : reason}</b>}
          {lastTerm && <b>{lastTerm}</b>}
        </span>
      </>
    );
  };
  return (
    <div className="proof">
      <div>
        {stage}
        <section className={`proof__list is-${phase}`} aria-label={texts.name}>
          <p className="proof__goal">{phase === 'proved' ? texts.impossible(word) : texts.goal(word)}</p>
          <p className="proof__given">
            {phase === 'cases' ? texts.cases : phase !== 'dare' && <Leaders step={step} time={time} />}
          </p>
          <ul>
            {PROOF_WAYS.map((way) => (
              <li key={way}>{rowOf(way)}</li>
            ))}
          </ul>
          {open.length > 0 && (
            <p hidden ref={announceRef}>
              {texts.spoken.choices(open.map((way) => texts.ways[way].attempt))}
            </p>
          )}
        </section>
      </div>
    </div>
  );
}

/** The proof's assumption, with the leaders that it covers so far. */
function Leaders({ step, time }: Pick<ProofListProps, 'step'> & { readonly time: number }) {
  const texts = useTexts(PROOF_TEXTS);
  const leaders = leadersWithEntry(step, time);
  const lead = step.proof?.phase === 'proved' ? texts.allLeaders : texts.earlierLeaders;
  return (
    <>
      <span className="unseen">{texts.spoken.leaders(lead, leaders)}</span>
      <span aria-hidden="true">{lead}</span>
      {leaders.map(({ name, term }) => (
        <svg key={term} className="proof__leader" viewBox="-14 -9 28 18" aria-hidden="true">
          <TermChip term={term} text={name} />
        </svg>
      ))}
    </>
  );
}
