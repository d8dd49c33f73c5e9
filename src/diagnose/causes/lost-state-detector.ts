/** Checks that a server never loses its term, its votes, or entries that others rely on (§5.1 to §5.3). */
import { type Entry, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../../engine/cluster-model';
import type { AppendEntries, Message } from '../../engine/raft';
import { isServerToServerPacket, type ServerSummary, type SimulatedCluster, type Transition } from '../../engine/sim';
import { MistakeDetector } from './mistake-types';

interface Vote {
  readonly candidate: ServerId;
  /** The voter's restart count when it voted. */
  readonly restartCount: number;
}

/** What a server had when it crashed: its state, the log on its disk, and the messages in flight to it. */
interface CrashSnapshot {
  readonly state: ServerSummary;
  readonly saved: Log | null;
  readonly messages: readonly Message[];
}

export class LostStateDetector extends MistakeDetector {
  /** The first vote that each server cast in each term, by voter and term. */
  private readonly votes = new Map<string, Vote>();
  private readonly restartCounts = new Map<ServerId, number>();
  private readonly ends = new Map<ServerId, CrashSnapshot>();
  /** The newest term in which a server sent a message, not counting PreVote requests and responses. */
  private readonly terms = new Map<ServerId, Term>();
  /** The last entry that each server has acknowledged as a follower, and the last that it has sent as a leader. */
  private readonly confirmed = new Map<ServerId, Entry>();
  private readonly sent = new Map<ServerId, Entry>();

  see(transition: Transition, cluster: SimulatedCluster): void {
    const { server, before, after, action, flight } = transition;
    if (server === null || before === null || after === null) return;
    const isQuiet = action === null && before.log === after.log && before.votedFor === after.votedFor;
    const flights = isQuiet ? [] : [...(flight === null ? [] : [flight]), ...cluster.flights];
    const messages = flights.flatMap(({ packet }) =>
      isServerToServerPacket(packet) && packet.to === server ? [packet] : [],
    );
    if (action?.type === 'crash' && before.status !== 'crashed') {
      const saved = this.notes.hasCaveat('noDisk') ? null : cluster.hosts[server - 1].durable.log;
      this.ends.set(server, { state: before, saved, messages });
    } else if (action?.type === 'restart') {
      this.restartCounts.set(server, (this.restartCounts.get(server) ?? 0) + 1);
      this.restart(server, this.ends.get(server) ?? { state: before, saved: null, messages }, transition, cluster);
    } else if (action === null) this.live([server, before, after], messages, transition, cluster);
    for (const packet of this.notes.sent) this.speak(packet, after, transition);
  }

  private speak(message: Message, { log }: ServerSummary, { at }: Transition): void {
    const { from, to, term, type } = message;
    if (type === 'PreVote' || type === 'PreVoteResponse') return;
    this.terms.set(from, Math.max(term, this.terms.get(from) ?? 0));
    if (type === 'RequestVote') this.vote(from, from, term, at);
    else if (type === 'RequestVoteResponse' && message.voteGranted) {
      const request = this.notes.messages.get(message.re);
      if (request?.type === 'RequestVote' && request.term >= term) this.vote(from, to, request.term, at);
    } else if (type === 'AppendEntriesResponse' && message.success && message.matchIndex > 0) {
      const last = entryAt(log, message.matchIndex);
      if (last?.index === message.matchIndex) this.confirmed.set(from, last);
    } else if (type === 'AppendEntries' && message.entries.length > 0) {
      this.sent.set(from, message.entries[message.entries.length - 1]);
    }
  }

  private vote(server: ServerId, candidate: ServerId, term: Term, at: number): void {
    const key = `${server} ${term}`;
    const restartCount = this.restartCounts.get(server) ?? 0;
    const known = this.votes.get(key);
    if (known === undefined) this.votes.set(key, { candidate, restartCount });
    if (known === undefined || known.candidate === candidate) return;
    const { name } = this.notes;
    const [first, second] = [name(known.candidate), name(candidate)];
    this.notes.reportMistake(at, {
      type: 'votedTwice',
      server: name(server),
      first,
      second,
      term,
      isRestarted: known.restartCount < restartCount,
    });
  }

  /** Whether the recording would contain the message that made a server delete entries, had there been one. */
  private recordsDeletionCauses(
    server: ServerId,
    { role, currentTerm }: ServerSummary,
    cluster: SimulatedCluster,
  ): boolean {
    const { notes } = this;
    const isHeard = notes.coverage.receives(server, 'AppendEntries');
    return role === 'leader' || (isHeard && notes.recordsMessagesTo(server, currentTerm, 'entries', cluster));
  }

  private live(
    [server, before, after]: readonly [ServerId, ServerSummary, ServerSummary],
    messages: readonly Message[],
    { at, events, flight }: Transition,
    cluster: SimulatedCluster,
  ): void {
    const { notes } = this;
    const name = notes.name(server);
    const { currentTerm: term } = after;
    if (term < before.currentTerm) {
      notes.reportMistake(at, {
        type: 'forgotTerm',
        server: name,
        term: before.currentTerm,
        now: term,
        isRestarted: false,
      });
    }
    const candidate = before.votedFor;
    const isCleared = term === before.currentTerm && candidate !== null && after.votedFor === null;
    const isGiven = this.votes.get(`${server} ${term}`)?.candidate === candidate;
    // Skip this if a message with a newer term is in flight, because the next line may record that term.
    if (isCleared && isGiven && candidate !== server && messages.every((message) => message.term <= term)) {
      const { type = null } = messages.find((message) => message.term === term) ?? {};
      notes.reportMistake(at, {
        type: 'clearedVote',
        server: name,
        term,
        candidate: notes.name(candidate),
        message: type,
      });
    }
    if (after.log === before.log || events.some(({ type }) => type === 'restore')) return;
    const sender = flight?.packet ?? messages.find(({ type }) => type === 'AppendEntries');
    const isFromLeader = sender?.type === 'AppendEntries';
    if (!this.recordsDeletionCauses(server, after, cluster)) return;
    for (const last of [this.confirmed.get(server), isFromLeader ? undefined : this.sent.get(server)]) {
      const from = last === undefined ? null : lostFrom(before.log, after.log, last, messages);
      if (from === null || last === undefined) continue;
      const lost = { server: name, from, to: last.index };
      notes.reportMistake(
        at,
        isFromLeader
          ? { type: 'cutAcknowledged', leader: notes.name(sender.from), ...lost }
          : { type: 'cutOwn', ...lost },
      );
    }
  }

  private restart(
    server: ServerId,
    { state, saved, messages }: CrashSnapshot,
    { after, at }: Transition,
    cluster: SimulatedCluster,
  ): void {
    if (after === null) return;
    const { notes } = this;
    const name = notes.name(server);
    const { currentTerm: now, votedFor, log } = after;
    this.ends.delete(server);
    // Only the terms in its messages count. A newer term that the server never sent anywhere is safe to forget.
    const term = this.terms.get(server) ?? 0;
    const vote = this.votes.get(`${server} ${now}`)?.candidate ?? null;
    if (now < term && notes.coverage.has(server, 'currentTerm'))
      notes.reportMistake(at, { type: 'forgotTerm', server: name, term, now, isRestarted: true });
    else if (vote !== null && votedFor !== vote && state.votedFor === vote && state.currentTerm === now) {
      notes.reportMistake(at, { type: 'forgotVote', server: name, term: now, candidate: notes.name(vote) });
    }
    if (!this.recordsDeletionCauses(server, state, cluster)) return;
    const sent = this.sent.get(server);
    const isSaved = sent !== undefined && saved !== null && entryAt(saved, sent.index)?.term === sent.term;
    for (const last of [this.confirmed.get(server), isSaved ? sent : undefined]) {
      const from = last === undefined ? null : lostFrom(state.log, log, last, messages);
      if (from !== null && last !== undefined) {
        notes.reportMistake(at, { type: 'forgotEntries', server: name, from, to: last.index });
      }
    }
  }
}

/** The first entry lost, if the loss includes `last` (which others rely on) and no message in transit explains it. */
function lostFrom(before: Log, after: Log, last: Entry, messages: readonly Message[]): LogIndex | null {
  const from = firstLost(before, after);
  if (from === null || last.index < from || entryAt(before, last.index)?.term !== last.term) return null;
  const isReason = (message: Message) =>
    message.type === 'InstallSnapshot' || (message.type === 'AppendEntries' && contradicts(message, before, from));
  return messages.some(isReason) ? null : from;
}

/** The index of the first entry in `before` that `after` is missing or has with a different term, or null. */
function firstLost(before: Log, after: Log): LogIndex | null {
  if (before.index <= after.index && entryAt(after, before.index) === before) return null;
  let first: LogIndex | null = null;
  for (let entry: Entry | null = before; entry !== null && entry.index > 0; entry = entry.previous) {
    if (entry.index > after.index) first = entry.index;
    else {
      const other = entryAt(after, entry.index);
      if (other === null || other === entry || other.term === entry.term) break;
      first = entry.index;
    }
  }
  return first;
}

/** Whether an AppendEntries conflicts with the log at or before index `from`. */
function contradicts({ prevLogIndex, prevLogTerm, entries }: AppendEntries, log: Log, from: LogIndex): boolean {
  const differs = (index: LogIndex, term: number): boolean => {
    const own = index <= from ? entryAt(log, index) : null;
    return own !== null && own.index === index && own.term !== term;
  };
  return differs(prevLogIndex, prevLogTerm) || entries.some(({ term }, i) => differs(prevLogIndex + 1 + i, term));
}
