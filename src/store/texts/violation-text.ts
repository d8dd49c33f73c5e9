/** Turns a violation, which is data, into text. */
import type { ProofStep, Violation } from '../../engine/invariants/safety-property';
import type { NoticeTexts } from '../../i18n';
import { formatOperation, returnsValue } from './operation-text';

type SafetyTexts = Pick<NoticeTexts, 'safety'>;

/** The texts for a safety property. A property from a user-written protocol has only a name. */
export const propertyTextsOf = (id: string, { safety }: SafetyTexts): NoticeTexts['safety']['properties'][string] =>
  safety.properties[id] ?? { name: id, statement: '', broken: () => safety.broken(id) };

/** The values that are filled into the text for a proof step, with defaults for any that are missing. */
function proofFacts(step: Partial<ProofStep> = {}) {
  const { server, other, client, term = 0, index = 0, entryTerm = 0, operation = null, value = null } = step;
  return {
    server: server ?? 0,
    other: other ?? 0,
    client: client ?? 0,
    term,
    index,
    entryTerm,
    operation: operation === null ? '' : formatOperation(operation),
    isRead: operation !== null && returnsValue(operation),
    value,
  };
}

/** The text for one step of a proof. */
export function proofStepText(step: ProofStep, { safety }: SafetyTexts): string {
  return safety.proof[step.role](proofFacts(step));
}

/** A sentence saying that the violation was caused by lost disks and not by a disabled rule, or null if it wasn't. */
export function lostDisksText({ proof }: Violation<string>, { safety }: SafetyTexts): string | null {
  const wiped = proof.flatMap(({ role, server }) => (role === 'wiped' && server !== null ? server : []));
  return wiped.length === 0 ? null : safety.lostDisks(wiped);
}

/** One sentence that describes the violation, and another if lost disks caused it. */
export function violationSentence(violation: Violation<string>, texts: SafetyTexts): string {
  const what = whatBroke(violation, texts);
  const cause = lostDisksText(violation, texts);
  return cause === null ? what : texts.safety.withCause(what, cause);
}

export function whatBroke({ property, servers, proof }: Violation<string>, texts: SafetyTexts): string {
  const facts = proofFacts(proof.at(-1));
  if (proof.some(({ role }) => role === 'ledOn')) return texts.safety.bothLed(facts, servers);
  return propertyTextsOf(property, texts).broken(facts, servers);
}
