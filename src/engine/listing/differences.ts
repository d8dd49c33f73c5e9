/** Compares what the listing did with what the engine did. */
import { type Entry, type Log, persistentStateOf, type RaftServer } from '../raft';
import type { Packet, ServerHost, Transition } from '../sim';
import type { Disk, Effect, Execution, Variables } from './interpreter';

export function variablesOf(server: RaftServer): Variables {
  const { role, currentTerm, votedFor, log, commitIndex, lastApplied, nextIndex, matchIndex, sentIndex } = server;
  const shared = { role, currentTerm, votedFor, log, commitIndex, lastApplied, nextIndex, matchIndex, sentIndex };
  return { ...shared, leaderId: server.leader, votes: server.votesGranted };
}

/** The names of the variables that differ, among those that the server's role uses. */
function differingVariables(ours: Variables, theirs: Variables, peers: readonly number[]): string[] {
  const { role } = theirs;
  const numbers = ['role', 'currentTerm', 'votedFor', 'commitIndex', 'lastApplied'] as const;
  const lists = role === 'leader' ? (['nextIndex', 'matchIndex', 'sentIndex'] as const) : [];
  return [
    ...numbers.filter((name) => ours[name] !== theirs[name]),
    ...lists.filter((name) => peers.some((p) => ours[name][p] !== theirs[name][p])),
    ...(isSameLog(ours.log, theirs.log) ? [] : ['log']),
    ...(role !== 'leader' && ours.leaderId !== theirs.leaderId ? ['leaderId'] : []),
    ...(role === 'candidate' && ours.votes.join() !== theirs.votes.join() ? ['votes'] : []),
  ];
}

/** The names of the variables and effects in which the engine did something other than the listing. */
export function differencesFrom(
  { after: ours, effects }: Execution,
  { seq, events }: Transition,
  host: ServerHost,
): string[] {
  const own = <T extends Effect['type']>(type: T) =>
    effects.filter((effect): effect is Extract<Effect, { type: T }> => effect.type === type);
  const isReset = (name: string) => own('reset').some(({ timer }) => timer === name);
  const packets = [...events.flatMap((event) => (event.type === 'send' ? event.flight.packet : [])), ...host.outbox];
  const toPeers = packets.filter(({ type }) => type !== 'ClientResponse');
  const toClients = packets.flatMap((packet) => (packet.type === 'ClientResponse' ? packet : []));
  const answers = effects.flatMap((effect) => (effect.type === 'answer' || effect.type === 'redirect' ? effect : []));
  const applied = events.flatMap((event) => (event.type === 'apply' ? event.entry.index : []));
  const isWriting = events.some(({ type }) => type === 'write');
  const isSaved = isWriting || events.some(({ type }) => type === 'persist');
  const [save] = own('save');
  const leads = ours.role === 'leader';
  const agreements = {
    electionTimer:
      Number.isFinite(host.electionAt) !== leads && (leads || isReset('election') === (host.electionCause === seq)),
    heartbeatTimer:
      Number.isFinite(host.heartbeatAt) === leads && isReset('heartbeat') === (host.heartbeatCause === seq),
    messages: matchInOrder(own('send'), toPeers, isSameMessage),
    answers: matchInOrder(answers, toClients, (effect, { to, serial, answer }) => {
      if (effect.command.client !== to || effect.command.serial !== serial) return false;
      if (effect.type === 'answer') return answer.type === 'done' && answer.index === effect.index;
      return answer.type === 'redirect' && answer.leader === effect.leader;
    }),
    applied: matchInOrder(own('apply'), applied, (effect, index) => effect.index === index),
    disk: save === undefined ? !isSaved : isSaved && isSameDisk(save.disk, persistentStateOf(host.server)),
    heldMessages: host.outbox.length === (isWriting && own('holdMessages').length > 0 ? packets.length : 0),
  };
  return [
    ...differingVariables(ours, variablesOf(host.server), host.server.peers),
    ...Object.entries(agreements).flatMap(([name, agrees]) => (agrees ? [] : name)),
  ];
}

const matchInOrder = <A, B>(ours: readonly A[], theirs: readonly B[], matches: (a: A, b: B) => boolean): boolean =>
  ours.length === theirs.length && ours.every((one, i) => matches(one, theirs[i]));

function isSameMessage({ to, fields }: Extract<Effect, { type: 'send' }>, packet: Packet): boolean {
  if (to !== packet.to || ('conflict' in packet && packet.conflict !== null)) return false;
  return Object.entries(fields).every(([name, value]) => {
    const theirs: unknown = Reflect.get(packet, name);
    if (name !== 'entries') return value === theirs;
    return Array.isArray(theirs) && matchInOrder(value as Entry[], theirs as Entry[], isSameEntry);
  });
}

/** A trace re-simulates parts of a run, so equal commands may be different objects. */
const isSameEntry = (a: Entry, b: Entry): boolean =>
  a.index === b.index &&
  a.term === b.term &&
  (a.command === b.command || JSON.stringify(a.command) === JSON.stringify(b.command));

function isSameLog(a: Log | null, b: Log | null): boolean {
  for (let [x, y] = [a, b]; x !== y; [x, y] = [x.previous, y.previous]) {
    if (x === null || y === null || !isSameEntry(x, y)) return false;
  }
  return true;
}

const isSameDisk = (a: Disk, b: Disk): boolean =>
  a.currentTerm === b.currentTerm && a.votedFor === b.votedFor && isSameLog(a.log, b.log);
