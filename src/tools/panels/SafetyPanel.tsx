import { useCallback } from 'react';
import type { ProofStep } from '../../engine/invariants/safety-property';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, formatInstant, NOTICE_TEXTS, useTexts } from '../../i18n';
import { type SafetyStatus, useAppState, useAppStore, useFrameSelector, useSafetyStatus } from '../../store';
import { lostDisksText, proofStepText, propertyTextsOf, violationSentence } from '../../store/texts/violation-text';
import { Icon } from '../../ui';
import { ClientHistory } from '../../views/safety/ClientHistory';
import '../../views/safety/safety.css';
import '../../views/why/steps.css';

/** The protocol's safety properties: what was checked, what is violated and why, and what the clients saw. */
export function SafetyPanel() {
  const texts = useTexts(NOTICE_TEXTS).safety;
  const safety = useSafetyStatus();
  const { kit, run } = useAppState(({ session }) => session.trace);
  return (
    <div className="safety">
      <DisabledRules />
      <p className="safety__intro">{texts.intro}</p>
      {safety === null ? (
        <p>{texts.waiting}</p>
      ) : (
        <>
          <ul className="sections">
            {brokenFirst(kit.safetyPropertiesOf(run), safety).map((id) => (
              <Property key={id} id={id} safety={safety} />
            ))}
          </ul>
          <ClientHistory violations={safety.violations} />
        </>
      )}
    </div>
  );
}

/**
 * Violated properties come first, so their proofs are visible. Future violations count too, or clicking a proof would
 * reorder the list. A partly checked property comes next.
 */
function brokenFirst(ids: readonly string[], { violations, ahead, gaps }: SafetyStatus): readonly string[] {
  const broken: readonly string[] = [...violations, ...ahead].map(({ property }) => property);
  const isPartial = gaps !== undefined && gaps.localReads + gaps.abandonedKeys.length > 0;
  const rank = (id: string) => (broken.includes(id) ? 0 : isPartial && id === 'linearizability' ? 1 : 2);
  return ids.toSorted((a, b) => rank(a) - rank(b));
}

interface PropertyProps {
  readonly id: string;
  readonly safety: SafetyStatus;
}

function Property({ id, safety: { violations, ahead, counts, gaps } }: PropertyProps) {
  const { citation } = useTexts();
  const texts = useTexts(NOTICE_TEXTS);
  const { safety } = texts;
  const { name, statement, section, checked } = propertyTextsOf(id, texts);
  const violation = violations.find(({ property }) => property === id) ?? null;
  const later = ahead.find(({ property }) => property === id) ?? null;
  const cause = violation && lostDisksText(violation, texts);
  const isUnproven = gaps?.unproven.includes(id) === true;
  const { localReads = 0, abandonedKeys = [] } = (id === 'linearizability' && gaps) || {};
  const skipped = [
    ...(isUnproven ? [safety.unproven] : []),
    ...(localReads > 0 ? [safety.localReads(localReads)] : []),
    ...(abandonedKeys.length > 0 ? [safety.abandoned(abandonedKeys)] : []),
  ];
  const verdict = isUnproven
    ? safety.unchecked
    : skipped.length > 0
      ? safety.partlyChecked
      : safety.holds(later?.at ?? null);
  const fine = [
    ...(counts === null || isUnproven || checked === undefined ? [] : [checked(counts)]),
    ...(section === undefined ? [] : [citation(section)]),
  ];
  return (
    <li className={violation === null ? 'property' : 'property property--broken'}>
      <div className="property__head">
        {violation === null && skipped.length > 0 ? (
          <b aria-hidden="true">?</b>
        ) : (
          <Icon name={violation === null ? 'check' : 'close'} />
        )}
        <h3>{name}</h3>
        <span className="property__state">{violation !== null ? safety.brokenAt(violation.at) : verdict}</span>
      </div>
      <p>{statement}</p>
      {skipped.map((text) => (
        <p key={text} className="warning">
          {text}
        </p>
      ))}
      <p className="property__fine">{fine.join(' · ')}</p>
      <Proof violation={violation ?? later} />
      {cause !== null && <p>{cause}</p>}
    </li>
  );
}

/** Links to the transitions that prove the violation, or to the one in which it shows up. */
function Proof({ violation }: { readonly violation: SafetyStatus['violations'][number] | null }) {
  const store = useAppStore();
  const texts = useTexts(NOTICE_TEXTS);
  const now = useFrameSelector((frame) => frame.time);
  if (violation === null) return null;
  const steps = violation.proof.map((step: ProofStep) => ({ at: step.at, text: proofStepText(step, texts) }));
  return (
    <ol className="steps" aria-label={texts.safety.proofTitle}>
      {(steps.length > 0 ? steps : [{ at: violation.at, text: violationSentence(violation, texts) }]).map(
        ({ at, text }, i) => (
          <li key={`${at} ${text}`}>
            <button
              type="button"
              className="step"
              aria-current={at === now ? 'step' : undefined}
              onClick={() => store.pauseAt(at)}
            >
              <span className="proof__number">{i + 1}</span>
              <span className="step__time">{formatInstant(at)}</span>
              <span className="step__text">{text}</span>
            </button>
          </li>
        ),
      )}
    </ol>
  );
}

/** Lists the rules that are turned off at the play head, if any. */
function DisabledRules() {
  const words = useTexts(NOTICE_TEXTS).safety.off;
  const { switches } = useTexts(DIALOG_TEXTS);
  const off = useFrameSelector(useCallback((frame: Frame) => frame.options.off, []));
  if (off.length === 0) return null;
  return (
    <section className="rules-away">
      <h3>{words.title}</h3>
      <dl>
        {off.map((id) => (
          <div key={id}>
            <dt>{switches[id].name}</dt>
            <dd>{switches[id].says}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
