/** Turns a violation, which is data, into text. */
import type { ProofStep, Violation } from '../../engine/invariants/safety-property';
import type { NoticeTexts } from '../../i18n';
import { formatOperation, returnsValue } from './operation-text';

type SafetyTexts = Pick<NoticeTexts, 'safety'>;

/** The texts about a safety property. Those of user protocols have only a name. */
export const propertyTextsOf = (id: string, { safety }: SafetyTexts): NoticeTexts['safety']['properties'][string] =>
  safety.properties[id] ?? { name: id, statement: '', broken: () => safety.broken(id) };

/** The texts that describe a proof. Some properties need none. */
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

/** One step of a proof. */
export function proofStepText(step: ProofStep, { safety }: SafetyTexts): string {
  return safety.proof[step.role](proofFacts(step));
}

/** One sentence that describes the violation. */
export function violationSentence({ property, servers, proof }: Violation<string>, texts: SafetyTexts): string {
  const facts = proofFacts(proof.at(-1));
  if (proof.some(({ role }) => role === 'ledOn')) return texts.safety.bothLed(facts, servers);
  return propertyTextsOf(property, texts).broken(facts, servers);
}
