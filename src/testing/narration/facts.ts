/** Questions about a run's past that several claims share. */
import type { Command, Entry } from '../../engine/cluster-model';
import type { Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { entriesOf, isBlocked, isMajority, type RunPast, type Server, stores, votersOf, type World } from './history';

/** Each clause of a sentence, and whether it's true. */
export type Clauses = Readonly<Record<string, unknown>>;

export const serverOf = ({ now }: RunPast, id: number): Server => now.servers[id - 1];

export const runs = ({ servers }: World, id: number): boolean => servers[id - 1]?.status === 'up';

export const leads = (past: RunPast, id: number): boolean => runs(past.now, id) && serverOf(past, id).role === 'leader';

/** Whether a request and its reply can both get through. */
export const answers = (world: World, asker: number, id: number): boolean =>
  runs(world, id) && !isBlocked(world, asker, id) && !isBlocked(world, id, asker);

export const hasQuorum = (world: World, id: number): boolean =>
  runs(world, id) && isMajority(world.servers[id - 1].configuration, (other) => answers(world, id, other));

/** Whether a majority can answer a leader, and would accept its term. */
export function isBacked(world: World, id: number): boolean {
  const { configuration, currentTerm, role } = world.servers[id - 1];
  const accepts = (other: number) => answers(world, id, other) && world.servers[other - 1].currentTerm <= currentTerm;
  return runs(world, id) && role === 'leader' && isMajority(configuration, accepts);
}

export const followersOf = (past: RunPast, leader: number): number[] =>
  votersOf(serverOf(past, leader).configuration).filter((id) => id !== leader);

export const isWin = ({ before, after }: Transition): boolean => after?.role === 'leader' && before?.role !== 'leader';

export const hasLed = ({ worlds }: RunPast, id: number | null, term: number | null = null): boolean =>
  worlds.some(({ servers }) =>
    servers.some(
      (one) => one.role === 'leader' && (id ?? one.id) === one.id && (term ?? one.currentTerm) === one.currentTerm,
    ),
  );

export const sentIn = ({ events }: Transition) =>
  events.flatMap((event) => (event.type === 'send' ? event.flight.packet : []));

/** The last step in which a message made this server stop being the leader. */
export const stepDownOf = ({ steps }: RunPast, id: number) =>
  steps.findLast(
    ({ server, kind, before, after }) =>
      server === id && kind === 'deliver' && before?.role === 'leader' && after?.role !== 'leader',
  );

/** The candidate that each server voted for in a term. A vote that was lost in a crash before it was sent doesn't count. */
export function votesIn({ steps, now }: RunPast, term: number): Map<number, number> {
  const votes = new Map<number, number>();
  for (const packet of steps.flatMap(sentIn)) {
    if (packet.type === 'RequestVote' && packet.term === term) votes.set(packet.from, packet.from);
    if (packet.type === 'RequestVoteResponse' && packet.term === term && packet.voteGranted)
      votes.set(packet.from, packet.to);
  }
  for (const { id, currentTerm, votedFor } of now.servers)
    if (currentTerm === term && votedFor !== null) votes.set(id, votedFor);
  return votes;
}

/** A vote is split if a majority has voted, but for different candidates, so that none has a majority. */
export function splitClauses(past: RunPast, term: number): Clauses {
  const votes = votesIn(past, term);
  const candidates = [...new Set(votes.values())];
  const configurationOf = (id: number) =>
    past.worlds.map(({ servers }) => servers[id - 1]).find((one) => one?.currentTerm === term)!.configuration;
  return {
    'there were several candidates': candidates.length > 1,
    'a majority voted': candidates.some((id) => isMajority(configurationOf(id), (voter) => votes.has(voter))),
    'a candidate could reach a majority when it asked': candidates.some((id) =>
      hasQuorum(past.worlds.find(({ servers }) => servers[id - 1]?.currentTerm === term)!, id),
    ),
    'no candidate was given a majority': candidates.every(
      (id) => !isMajority(configurationOf(id), (voter) => votes.get(voter) === id),
    ),
    'nobody won': !hasLed(past, null, term),
  };
}

export const isBehind = ({ log }: Pick<Server, 'log'>, other: Pick<Server, 'log'>): boolean =>
  log.term < other.log.term || (log.term === other.log.term && log.index < other.log.index);

export const textOf = (command: Command): string | null =>
  command.type === 'client' ? formatOperation(command.operation) : null;

/** The requests that clients have made, newest first. */
export function requestsIn({ steps }: RunPast) {
  const returns = steps.flatMap((step) =>
    step.events.flatMap((event) => (event.type === 'return' ? { step, ...event } : [])),
  );
  return steps
    .flatMap((step) => step.events.flatMap((event) => (event.type === 'invoke' ? { step, ...event } : [])))
    .map((asked) => {
      const isIt = (one: { client: number; serial: number }) =>
        one.client === asked.client && one.serial === asked.serial;
      return {
        ...asked,
        text: formatOperation(asked.operation),
        isRead: ['get', 'read'].includes(asked.operation.type),
        isIn: ({ command }: { readonly command: Command }) => command.type === 'client' && isIt(command),
        returned: returns.find(isIt),
      };
    })
    .reverse();
}

export type Request = ReturnType<typeof requestsIn>[number];

/** The reader's latest request whose text is `write`, or their latest read if `write` is null. */
export const requestOf = (past: RunPast, write: string | null): Request | undefined =>
  requestsIn(past).find(({ step, text, isRead }) => step.action !== null && (write === null ? isRead : text === write));

/** The servers that a request was sent to, in order. */
export const receiversOf = ({ steps }: RunPast, request: Request | undefined): number[] =>
  steps
    .flatMap(sentIn)
    .flatMap((packet) => (packet.type === 'ClientRequest' && request?.isIn(packet) ? packet.to : []));

/** The entries that leaders have committed, or that the run began with as committed. */
export function committedIn({ steps, worlds: [start], run }: RunPast): Entry[] {
  const given = start.servers.flatMap(({ log }, i) => entriesOf(log).slice(0, run.config.initial?.[i]?.committed ?? 0));
  const counted = steps.flatMap(({ before, after }) =>
    before?.role === 'leader' && after !== null && after.commitIndex > before.commitIndex
      ? entriesOf(after.log).filter(({ index }) => index > before.commitIndex && index <= after.commitIndex)
      : [],
  );
  return [...given, ...counted];
}

export const isSameEntry = (one: Entry, other: Entry): boolean => one.index === other.index && one.term === other.term;

/** The entries that a step removed from a server's log. */
export const deletedIn = ({ before, after }: Transition): Entry[] =>
  before === null || after === null || before.log === after.log || stores(after, before.log)
    ? []
    : entriesOf(before.log).filter((entry) => !stores(after, entry));

/**
 * Whether the entry was ever stored on a majority at the same time, according to the configuration of any server that
 * had it.
 */
export const wasOnMajority = ({ worlds }: RunPast, entry: Entry): boolean =>
  worlds.some(({ servers }, i) => {
    if (servers.every((one) => one.log === worlds[i - 1]?.servers[one.id - 1]?.log)) return false;
    const holders = servers.filter((one) => stores(one, entry));
    return holders.some(({ configuration }) => isMajority(configuration, (id) => holders.includes(servers[id - 1])));
  });
