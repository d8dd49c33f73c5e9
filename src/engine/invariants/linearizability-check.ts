import { entriesBetween, type Operation } from '../cluster-model';
import type { SimulatedCluster, Transition } from '../sim';
import { applyEntryToKeyValueStore, createKeyValueStore } from '../sim/key-value-store';
import { ClientHistoryChecker } from './client-history-checker';
import type { NonLinearizableHistory } from './key-linearizability-checker';
import { BEFORE_THE_RUN, knownAtStart } from './known-at-start';
import {
  createProofStep,
  createViolation,
  type ProofStep,
  type SafetyPropertyCheck,
  type Violation,
} from './safety-property';

/** Linearizability (§8): some sequential order of the operations explains all answers that clients got. */
export class LinearizabilityCheck implements SafetyPropertyCheck {
  private history: ClientHistoryChecker;

  /** How many local reads have been answered, none of which are checked. */
  localReads: number;

  constructor(history: ClientHistoryChecker, localReads = 0) {
    this.localReads = localReads;
    this.history = history;
  }

  clone(): LinearizabilityCheck {
    return new LinearizabilityCheck(this.history.clone(), this.localReads);
  }

  /** The history so far. Read or copy it, but do not change it. */
  get checker(): ClientHistoryChecker {
    return this.history;
  }

  check(transition: Transition): Violation | null {
    for (const event of transition.events)
      if (event.type === 'return' && event.status === 'ok' && isStale(event.operation)) this.localReads++;
    const contradiction = addClientEventsToHistory(this.history, transition);
    if (contradiction === null) return null;
    const { client, operation } = contradiction.operation;
    const text = `no order of the operations on ${operation.key} explains what client ${client} was told`;
    return createViolation('linearizability', transition, [], text, proofSteps(contradiction));
  }
}

/**
 * The history at the start of a run: the writes in the initial logs. Committed ones have completed, in log order; the
 * outcome of the others is unknown.
 */
export function historyBefore(start: SimulatedCluster): ClientHistoryChecker {
  const history = new ClientHistoryChecker();
  const known = knownAtStart(start);
  const [{ log: furthest, commitIndex }] = known;
  const done = entriesBetween(furthest, 1, commitIndex);
  const later = known.flatMap(({ log }) => entriesBetween(log, commitIndex + 1, log.index));
  const store = createKeyValueStore();
  [...done, ...new Set(later)].forEach((entry, i) => {
    const { command } = entry;
    if (command.type !== 'client' || command.client !== 0) return;
    const asked = { ...BEFORE_THE_RUN, client: 0, serial: i + 1 };
    history.note({ ...asked, type: 'invoke', operation: command.operation });
    const answer = i < done.length ? applyEntryToKeyValueStore(store, entry) : null;
    const status = answer === null ? 'unknown' : answer.ok ? 'ok' : 'fail';
    history.note({ ...asked, type: 'return', status, value: answer?.value ?? null });
  });
  return history;
}

/** Passes the client events of a transition to a history checker. */
export function addClientEventsToHistory(
  history: ClientHistoryChecker,
  { at, seq, events }: Transition,
): NonLinearizableHistory | null {
  for (const event of events) {
    if (event.type !== 'invoke' && event.type !== 'return') continue;
    if (isStale(event.operation)) continue;
    const contradiction = history.note({ ...event, at, seq });
    if (contradiction !== null) return contradiction;
  }
  return null;
}

/** A stale read guarantees nothing that could be checked (D§6.4). */
const isStale = (operation: Operation): boolean => operation.type === 'read' && operation.mode === 'stale';

function proofSteps({ operation: culprit, against }: NonLinearizableHistory): ProofStep[] {
  const facts = ({ client, operation, answer }: NonLinearizableHistory['operation']) => ({
    client,
    operation,
    value: answer,
  });
  return [
    // Skip client 0, which stands for the writes in the initial logs. They have no transition for the proof to point
    // to.
    ...against
      .filter(({ client }) => client !== 0)
      .map((one) => createProofStep('answeredBefore', one.returned ?? one.invoked, facts(one))),
    createProofStep('asked', culprit.invoked, facts(culprit)),
    createProofStep('answered', culprit.returned ?? culprit.invoked, facts(culprit)),
  ];
}
