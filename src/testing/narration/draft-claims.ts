/** What a draft caption claims about a whole step, clause by clause. */
import type { Entry, Operation } from '../../engine/cluster-model';
import { formatOperation, isReadOperation } from '../../engine/sim/operation-text';
import type { StepFact } from '../../i18n/draft-text-params';
import type { SummaryPart } from '../../steps/drafts/step-moves';
import { falseClauses } from './claims';
import {
  type Clauses,
  committedIn,
  deletedIn,
  hasQuorum,
  isSameEntry,
  isWin,
  leads,
  requestsIn,
  sentIn,
  serverOf,
  textOf,
} from './facts';
import { entriesOf, isBlocked, type RunPast, stores, type World } from './history';

interface StepPast extends RunPast {
  readonly before: World;
  readonly during: RunPast['steps'];
}

const writeIn = (operation: Operation) => (isReadOperation(operation) ? null : formatOperation(operation));

const STATUS_AFTER = { crash: 'crashed', pause: 'paused', restart: 'up', resume: 'up', wipe: null };

const STEP_FACTS: {
  readonly [Type in StepFact['type']]: (facts: Extract<StepFact, { type: Type }>, past: StepPast) => Clauses;
} = {
  statusChange: ({ change, servers, wasLeader }, past) => ({
    'it happened in this step': servers.every((id) =>
      past.during.some(({ action, server }) => action?.type === change && server === id),
    ),
    'it still holds': servers.every(
      (id) => (STATUS_AFTER[change] ?? serverOf(past, id).status) === serverOf(past, id).status,
    ),
    'it was the leader': !wasLeader || past.before.servers[servers[0] - 1].role === 'leader',
  }),
  reconnected: ({ servers }, { now }) => ({
    'the links work':
      servers?.every((id) => !now.isolated.includes(id)) ??
      now.servers.every((a) => now.servers.every((b) => !isBlocked(now, a.id, b.id))),
  }),
  merged: (_, { before, now }) => ({
    'there was a partition, and now there is none': new Set(before.sides).size > 1 && new Set(now.sides).size === 1,
  }),
  linkChange: ({ change, from, to, isBothWays }, { during }) => {
    const happened = (one: number, other: number) =>
      during.some(({ action }) => action?.type === change && action.from === one && action.to === other);
    return { 'it happened': happened(from, to), 'in one direction or in both': happened(to, from) === isBothWays };
  },
  transferring: ({ server, to }, { during }) => ({
    'it happened': during.some(
      ({ action }) => action?.type === 'transfer' && action.server === server && action.to === to,
    ),
  }),
  requested: ({ server, write }, { during }) => ({
    'the client sent it there': during.some(
      (one) =>
        one.action &&
        'operation' in one.action &&
        (write === null
          ? /^(?:get|read)$/.test(one.action.operation.type)
          : formatOperation(one.action.operation) === write) &&
        (one.action.type === 'submit' ? one.action.server === server : sentIn(one).some(({ to }) => to === server)),
    ),
  }),
  rejected: ({ server, write }, { during }) => ({
    'it rejected this request while it wasn’t the leader': during.some(
      (one) =>
        one.server === server &&
        one.after?.role !== 'leader' &&
        one.rules.includes('redirectClient') &&
        one.flight?.packet.type === 'ClientRequest' &&
        writeIn(one.flight.packet.command.operation) === write,
    ),
  }),
  retrying: ({ write }, past) => ({
    'the client made it before this step, and has sent it again': requestsIn(past).some(
      ({ step, operation, isIn }) =>
        writeIn(operation) === write &&
        !past.during.includes(step) &&
        past.steps.flatMap(sentIn).filter((one) => one.type === 'ClientRequest' && isIn(one)).length > 1,
    ),
  }),
  sentEarlier: ({ write }, past) => ({
    'the client made it before this step, or before a fault or a repair': requestsIn(past).some(
      ({ step, operation }) =>
        writeIn(operation) === write &&
        (!past.during.includes(step) ||
          past.steps.some(({ at, action }) => at > step.at && action !== null && !('operation' in action))),
    ),
  }),
  triedFirst: ({ server, write }, past) => ({
    'the client sent it there, and then elsewhere': requestsIn(past).some(({ operation, isIn }) => {
      const stops = past.steps
        .flatMap(sentIn)
        .flatMap((one) => (one.type === 'ClientRequest' && isIn(one) ? one.to : []));
      return writeIn(operation) === write && stops[0] === server && stops.some((to) => to !== server);
    }),
  }),
  timedOut: ({ server }, { during }) => ({
    'it timed out in this step': during.some((one) => one.kind === 'electionTimeout' && one.server === server),
  }),
  localRead: ({ server, key, value, newer, isByLease }, past) => {
    const answer = past.during.findLast(
      (one) => one.server === server && one.rules.includes(isByLease ? 'readByLease' : 'readStale'),
    );
    const packet = answer?.flight?.packet;
    const request = requestsIn(past).find(({ isIn }) => packet?.type === 'ClientRequest' && isIn(packet));
    const returned = [...past.steps, ...past.future()]
      .flatMap(({ events }) => events.filter((event) => event.type === 'return'))
      .find(({ client, serial }) => client === request?.client && serial === request.serial);
    const applied = past.steps
      .slice(0, request?.step.seq)
      .flatMap(({ events }) => events.filter((event) => event.type === 'apply'));
    return {
      'it answered a read of this key by itself': request?.operation.key === key,
      'with this value': returned?.status !== 'ok' || returned.value === value,
      'it missed this value':
        newer === null ||
        (newer !== value &&
          applied.some((one) => one.entry.index > (answer?.after?.lastApplied ?? 0) && one.value === newer)),
    };
  },
  writesCommitted: ({ writes, isAlso }, past) => {
    const earlier = committedIn({ ...past, steps: past.steps.slice(0, past.steps.length - past.during.length) });
    const fresh = committedIn(past).filter((one) => !earlier.some((old) => isSameEntry(one, old)));
    return {
      'one decision committed them and a later entry':
        !isAlso ||
        past.during.some(
          ({ before, after }) => before && after && after.commitIndex - before.commitIndex > writes.length,
        ),
      'they became committed in this step': writes.every((write) =>
        fresh.some(({ command }) => (textOf(command) ?? Reflect.get(command, 'text')) === write),
      ),
    };
  },
  votesInFlight: ({ server, voters }, past) => ({
    'it is a candidate': serverOf(past, server).role === 'candidate',
    'they voted for it': voters.every(
      (id) =>
        serverOf(past, id).votedFor === server && serverOf(past, id).currentTerm === serverOf(past, server).currentTerm,
    ),
    'their votes are in flight': voters.every((id) =>
      past.steps
        .flatMap(({ events }) => events.flatMap((event) => (event.type === 'send' ? event.flight : [])))
        .some(
          ({ key, packet }) =>
            packet.type === 'RequestVoteResponse' &&
            packet.voteGranted &&
            packet.from === id &&
            packet.to === server &&
            !past.steps.some(({ kind, flight }) => flight?.key === key && (kind === 'deliver' || kind === 'lose')),
        ),
    ),
  }),
  alsoStored: ({ write, servers }, { before, now }) => {
    const copies = ({ servers: all }: World, id: number) =>
      entriesOf(all[id - 1].log).filter(({ command }) => (textOf(command) ?? Reflect.get(command, 'text')) === write)
        .length;
    return { 'they got it in this step': servers.every((id) => copies(now, id) > copies(before, id)) };
  },
  arrived: ({ write, index, term, servers }, past) => ({
    'they got it in this step from a server that was down': servers.every((id) =>
      past.during.some(
        ({ seq, server, flight, before, after }) =>
          server === id &&
          flight &&
          before &&
          after &&
          !stores(before, { index, term }) &&
          stores(after, { index, term }) &&
          (write === null || textOf(entriesOf(after.log).find((one) => one.index === index)!.command) === write) &&
          past.worlds[seq - 1].servers[flight.packet.from - 1].status === 'crashed',
      ),
    ),
  }),
  commitSpread: ({ leader, write, index, servers }, past) => ({
    'they learned it from this leader in this step': servers.every((id) =>
      past.during.some(
        ({ server, flight, before, after }) =>
          server === id &&
          flight?.packet.from === leader &&
          before &&
          after &&
          before.commitIndex < index &&
          index <= after.commitIndex,
      ),
    ),
    'it is this write':
      write === null ||
      entriesOf(serverOf(past, servers[0]).log).some((one) => one.index === index && textOf(one.command) === write),
  }),
  late: ({ from, to, isReleased }, { during }) => ({
    'each sender has a message that waits or arrives': from.every((id) =>
      during.some(
        ({ kind, flight }) =>
          kind === (isReleased ? 'deliver' : 'wait') && flight?.packet.from === id && to.includes(flight.packet.to),
      ),
    ),
  }),
  overtaken: ({ from, to }, { during, steps }) => ({
    'a message arrives that was sent after one that still waits': to.every((id) =>
      during.some(
        ({ kind, flight: later }) =>
          kind === 'deliver' &&
          later?.packet.to === id &&
          from.includes(later.packet.from) &&
          steps.some(
            ({ flight }) =>
              flight?.packet.from === later.packet.from &&
              flight.packet.to === id &&
              flight.sentAt < later.sentAt &&
              steps.findLast((one) => one.flight?.key === flight.key)?.kind === 'wait',
          ),
      ),
    ),
  }),
  lateReceived: ({ from, to, outcome, isOld }, { during }) => ({
    'each receiver does that with a message from one of the senders': to.every((id) =>
      during.some(({ kind, flight, before, after }) => {
        const packet = kind === 'deliver' ? flight?.packet : undefined;
        if (packet?.to !== id || !from.includes(packet.from) || !('term' in packet) || !before || !after) return false;
        if (isOld !== packet.term < before.currentTerm) return false;
        if (outcome === 'granted') return after.votedFor === packet.from;
        if (
          outcome === 'known' &&
          !(packet.type === 'AppendEntries' && packet.entries.every((one) => stores(before, one)))
        )
          return false;
        return before.log === after.log && before.role === after.role && before.currentTerm === after.currentTerm;
      }),
    ),
  }),
  won: ({ server, term, voters, outdone }, past) => ({
    'this voter’s last entry was from an earlier term':
      outdone === null ||
      past.during.some(
        ({ server: id, flight, after }) =>
          id === outdone &&
          flight?.packet.type === 'RequestVote' &&
          after?.votedFor === server &&
          after.currentTerm === term &&
          after.log.term < flight.packet.lastLogTerm,
      ),
    'it won in this step': past.during.some(
      (one) => isWin(one) && one.server === server && one.after?.currentTerm === term,
    ),
    'they voted for it': voters.every(
      (id) => serverOf(past, id).votedFor === server && serverOf(past, id).currentTerm === term,
    ),
    'their votes reached it': voters.every((id) =>
      past.steps.some(({ kind, flight }) => {
        const packet = kind === 'deliver' ? flight?.packet : undefined;
        return (
          packet?.type === 'RequestVoteResponse' && packet.from === id && packet.to === server && packet.term === term
        );
      }),
    ),
  }),
  stillLeads: ({ servers }, past) => ({
    'they think they lead': servers.every((id) => serverOf(past, id).role === 'leader'),
  }),
  running: ({ server, term, votes }, past) => ({
    'it is a candidate': serverOf(past, server).role === 'candidate' && serverOf(past, server).currentTerm === term,
    'it has received this many votes':
      votes === null ||
      past.now.options.off.length > 0 ||
      new Set(
        past.steps.flatMap(({ kind, flight, after }) => {
          const packet = kind === 'deliver' && after?.role === 'candidate' ? flight?.packet : undefined;
          return packet?.type === 'RequestVoteResponse' &&
            packet.to === server &&
            packet.term === term &&
            packet.voteGranted
            ? packet.from
            : [];
        }),
      ).size +
        1 ===
        votes,
  }),
  lost: ({ server, what }, { during }) => {
    if (what === 'request')
      return {
        'a request found it down': during.some(({ events }) =>
          events.some(
            (one) =>
              one.type === 'lose' &&
              one.reason === 'crashed' &&
              one.flight.packet.type === 'ClientRequest' &&
              one.flight.packet.to === server,
          ),
        ),
      };
    const isIt = ({ type, from, to }: { type: string; from: number; to: number }) =>
      what === 'answer'
        ? type === 'ClientResponse' && from === server
        : /(?<!Client)Response$/.test(type) && to === server;
    return { 'none arrived': !during.some(({ kind, flight }) => kind === 'deliver' && flight && isIt(flight.packet)) };
  },
  retried: ({ server }, { during }) => ({
    'the client retried there': during.some(({ action }) => action?.type === 'retryRequest' && action.to === server),
  }),
  repeated: ({ server, write }, past) => ({
    'the log has it twice':
      entriesOf(serverOf(past, server).log).filter(({ command }) => textOf(command) === write).length > 1,
    'no rule is off': past.now.options.off.length === 0,
  }),
  unelected: ({ server }, { during }) => ({
    'it asked': during.flatMap(sentIn).some(({ type, from }) => from === server && /Vote$/.test(type)),
    'it didn’t win': !during.some((one) => isWin(one) && one.server === server),
  }),
  resigned: ({ server }, past) => ({
    'it stepped down': past.before.servers[server - 1].role === 'leader' && !leads(past, server),
  }),
  leads: ({ server, term }, past) => ({
    'it is the leader': serverOf(past, server).role === 'leader' && serverOf(past, server).currentTerm === term,
  }),
  replicated: ({ leader, write, index, term, appended, previousWrite, copiedTo, copies, all, outcome }, past) => {
    const appends = past.during.flatMap(({ server, rules, after }) =>
      server === leader && after && rules.includes('acceptCommand') ? after.log : [],
    );
    const entry = (appended > 0 ? appends : entriesOf(serverOf(past, leader).log)).find(
      (one) => one.index === index && one.term === term,
    );
    const writeIn = ({ command }: Entry) => textOf(command) ?? Reflect.get(command, 'text');
    const has = ({ servers }: World, id: number) => stores(servers[id - 1], { index, term });
    const isCommitted = committedIn(past).some((one) => entry && isSameEntry(one, entry));
    const sentBy = (id: number) =>
      past.during.some(
        ({ server, flight, after }) =>
          server === id && flight?.packet.from === leader && after && stores(after, { index, term }),
      );
    return {
      'it is this write': entry && (write === null || writeIn(entry) === write),
      'it appended the other write first':
        previousWrite === null || appends.some((one) => one.index < index && writeIn(one) === previousWrite),
      'it was appended in this step or earlier, as stated': appended > 0 !== has(past.before, leader),
      'they got it from this leader in this step': copiedTo.every((id) => !has(past.before, id) && sentBy(id)),
      'this many have it': past.now.servers.filter(({ id }) => has(past.now, id)).length === copies,
      'it is committed or not, as stated':
        outcome === null || isCommitted === (outcome === 'commits' || outcome === 'onMajority'),
      'a majority has it or not, as stated':
        outcome === null ||
        outcome === 'commits' ||
        2 * copies > all === ['onMajority', 'unconfirmed'].includes(outcome),
      'it can’t reach a majority': outcome !== 'noMajority' || !hasQuorum(past.now, leader),
      'something happened': appended > 0 || copiedTo.length > 0 || outcome === 'commits' || outcome === 'onMajority',
    };
  },
  overwritten: ({ leader, servers, writes, isSafe }, past) => {
    const deletions = past.during.filter((one) => one.flight?.packet.from === leader && deletedIn(one).length > 0);
    const deleted = deletions.flatMap(deletedIn);
    return {
      'they deleted entries for this leader': servers.every((id) => deletions.some(({ server }) => server === id)),
      'these entries': new Set(deleted.map(({ index, term }) => `${index} ${term}`)).size === writes.length,
      'they were never committed':
        !isSafe || !committedIn(past).some((one) => deleted.some((lost) => isSameEntry(one, lost))),
    };
  },
};

/** The false clauses of a sentence about the step that begins after `from` and ends where `past` does. */
export function falseDraftClauses(part: SummaryPart, past: RunPast, from: number): string[] {
  if (!(part.type in STEP_FACTS)) return falseClauses({ situation: part as never, says: '' }, past);
  const during = past.steps.filter(({ at }) => at > from);
  const before = past.worlds[past.steps.length - during.length];
  const clauses = STEP_FACTS[part.type as StepFact['type']](part as never, { ...past, before, during });
  return Object.entries(clauses).flatMap(([clause, isTrue]) => (isTrue ? [] : clause));
}
