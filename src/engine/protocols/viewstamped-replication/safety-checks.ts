/** The safety checks of Viewstamped Replication. */
import type { ServerId } from '../../cluster-model';
import { createAgreementCheck, type ProtocolSafetyCheck } from '../protocol-definition';
import { entriesAfterOp, primaryOf, type ReplicaSummary, type ViewstampedTypes } from './server';

type Check = ProtocolSafetyCheck<ViewstampedTypes>;
type Step = Parameters<Check['check']>[0];

export const createViewstampedChecks = (servers: number): readonly Check[] => [
  createAgreementCheck((op) => `Operation ${op}`),
  confirmed(servers),
  onePrimary(servers),
  sameAnswer(),
];

/** The view in which this step makes the server the primary, or null if it doesn't. */
function beginsToLead({ server, before, after: now }: Step, servers: number): number | null {
  const leads = (summary: ReplicaSummary | null) =>
    summary !== null &&
    summary.status !== 'crashed' &&
    summary.phase === 'normal' &&
    primaryOf(summary.view, servers) === server;
  if (now === null || !leads(now)) return null;
  return leads(before) && before?.view === now.view ? null : now.view;
}

/** The requests that this step acknowledges to clients. */
const answersIn = ({ events }: Step) =>
  events.flatMap((event) => {
    if (event.type !== 'send' || event.flight.packet.type !== 'ClientResponse') return [];
    const { to: client, serial, answer } = event.flight.packet;
    return answer.type === 'done' ? [{ client, serial, op: answer.index }] : [];
  });

/** Checks that a new primary has every request that was acknowledged to a client in its view or an earlier one. */
function confirmed(servers: number): Check {
  const told = new Map<number, { readonly client: number; readonly serial: number; readonly view: number }>();
  return {
    id: 'confirmed',
    check(step) {
      const { server, after: now } = step;
      const view = beginsToLead(step, servers);
      if (view !== null) {
        const log = entriesAfterOp(now?.entries ?? null, 0);
        for (const [op, { client, serial, view: earlier }] of told) {
          // A view may begin late, when the other replicas have already moved on to the next one.
          if (earlier > view) continue;
          const command = log[op - 1]?.command;
          if (command?.client === client && command.serial === serial) continue;
          const text = `S${server} begins view ${view} without operation ${op}, which client ${client} was told is done.`;
          return { text, decision: String(op), role: 'ledWithout' };
        }
      }
      for (const { op, client, serial } of answersIn(step)) {
        if (!told.has(op)) told.set(op, { client, serial, view: now?.view ?? 0 });
      }
      return null;
    },
  };
}

/** Each view is started once, by one primary. A primary that starts it again has lost its state in a crash. */
function onePrimary(servers: number): Check {
  const begun = new Map<number, ServerId>([[0, primaryOf(0, servers)]]);
  return {
    id: 'onePrimary',
    check(step) {
      const view = beginsToLead(step, servers);
      if (view === null) return null;
      const first = begun.get(view);
      begun.set(view, step.server as ServerId);
      return first === undefined ? null : `S${step.server} begins view ${view}, which S${first} has begun before.`;
    },
  };
}

/** Checks that a client that retries gets the same answer, which shows that its request was executed only once. */
function sameAnswer(): Check {
  const first = new Map<string, number>();
  return {
    id: 'sameAnswer',
    check(step) {
      for (const { client, serial, op } of answersIn(step)) {
        const request = `${client}.${serial}`;
        const known = first.get(request);
        if (known !== undefined && known !== op) {
          return `Request ${serial} of client ${client} was operation ${known}, and is now operation ${op}.`;
        }
        first.set(request, op);
      }
      return null;
    },
  };
}
