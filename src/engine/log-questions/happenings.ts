/** What happened in a run, as the lines of a short table. */
import type { LogIndex, ServerId, Term } from '../cluster-model';
import { findViolations } from '../invariants';
import { SAFETY_PROPERTY_IDS } from '../invariants/property-ids';
import { printCommand } from '../scenario-text/words';
import { MILLISECOND, type Microseconds, type Packet, type Run, simulateRaftRun, type Transition } from '../sim';

type Deed =
  | { readonly what: 'timesOut' | 'leads' | 'follows' | 'crashes' | 'restarts' }
  | { readonly what: 'votes' | 'refuses'; readonly candidate: string }
  | { readonly what: 'commits'; readonly index: LogIndex }
  /** When the client sends its request. The command of a read is its key. */
  | { readonly what: 'isAskedToWrite' | 'isAskedToRead'; readonly client: number; readonly command: string }
  /** When the answer arrives, or is lost. */
  | { readonly what: 'answers'; readonly client: number; readonly value: string | null }
  | { readonly what: 'redirects' | 'losesAnswer'; readonly client: number }
  | { readonly what: 'breaks'; readonly property: (typeof SAFETY_PROPERTY_IDS)[number] };

export type Happening = Deed & { readonly ms: number; readonly server: string; readonly term: Term };

/** Elections, crashes, commits, the requests of clients with their answers, and broken properties, up to an instant. */
export function happeningsOf(run: Run, until: Microseconds): Happening[] {
  const nameOf = (id: ServerId) => run.config.names?.[id - 1] ?? `S${id}`;
  const violations = findViolations(run, until, SAFETY_PROPERTY_IDS.length);
  const terms = run.config.initial?.map(({ currentTerm }) => currentTerm) ?? [];
  const all: Happening[] = [];
  simulateRaftRun(run, until, (transition) => {
    const { at, seq, server, after, flight } = transition;
    const tell = (id: ServerId, deed: Deed) =>
      all.push({ ms: Math.round(at / MILLISECOND), server: nameOf(id), term: terms[id - 1] ?? 0, ...deed });
    if (server !== null && after !== null) {
      terms[server - 1] = after.currentTerm;
      for (const deed of deedsIn(transition, nameOf)) tell(server, deed);
    }
    for (const [id, deed] of clientDeedsIn(transition)) tell(id, deed);
    for (const { property, servers } of violations.filter((one) => one.seq === seq)) {
      tell(server ?? flight?.packet.from ?? servers[0], { what: 'breaks', property });
    }
  });
  return all;
}

const packetsIn = ({ events }: Transition, type: 'send' | 'lose'): Packet[] =>
  events.flatMap((event) => (event.type === type ? event.flight.packet : []));

function* deedsIn(transition: Transition, nameOf: (id: ServerId) => string): Generator<Deed> {
  const { kind, before, after } = transition;
  if (before === null || after === null) return;
  if ((before.status === 'crashed') !== (after.status === 'crashed')) {
    yield { what: after.status === 'crashed' ? 'crashes' : 'restarts' };
    return;
  }
  if (kind === 'electionTimeout') yield { what: 'timesOut' };
  if (after.role !== before.role && after.role === 'leader') yield { what: 'leads' };
  if (after.role !== before.role && after.role === 'follower') yield { what: 'follows' };
  if (after.role === 'leader' && after.commitIndex > before.commitIndex)
    yield { what: 'commits', index: after.commitIndex };
  for (const packet of packetsIn(transition, 'send')) {
    if (packet.type !== 'RequestVoteResponse') continue;
    yield { what: packet.voteGranted ? 'votes' : 'refuses', candidate: nameOf(packet.to) };
  }
}

function* clientDeedsIn(transition: Transition): Generator<[ServerId, Deed]> {
  const heard = transition.kind === 'deliver' ? transition.flight?.packet : null;
  if (heard?.type === 'ClientResponse') {
    const { from, to: client, answer } = heard;
    yield [
      from,
      answer.type === 'done' ? { what: 'answers', client, value: answer.value } : { what: 'redirects', client },
    ];
  }
  for (const { type, from, to } of packetsIn(transition, 'lose')) {
    if (type === 'ClientResponse') yield [from, { what: 'losesAnswer', client: to }];
  }
  for (const packet of packetsIn(transition, 'send')) {
    if (packet.type !== 'ClientRequest') continue;
    const { operation, client } = packet.command;
    const isRead = operation.type === 'read' || operation.type === 'get';
    const command = isRead ? operation.key : printCommand(operation).replace(/^""$/, '');
    yield [packet.to, { what: isRead ? 'isAskedToRead' : 'isAskedToWrite', client, command }];
  }
}
