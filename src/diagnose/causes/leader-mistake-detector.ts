/** Mistakes in who becomes leader, and in what leaders commit (§5.1 to §5.4.2). */
import {
  type Entry,
  entryAt,
  isQuorum,
  type Log,
  type LogIndex,
  majoritySize,
  type ServerId,
  type Term,
} from '../../engine/cluster-model';
import type { AppendEntriesResponse } from '../../engine/raft';
import type { Microseconds, ServerSummary, SimulatedCluster, Transition } from '../../engine/sim';
import { MistakeDetector } from './mistake-types';

/** A leader must react to a newer term within this time. */
const MAX_STEP_DOWN_DELAY: Microseconds = 1_000_000;

export class LeaderMistakeDetector extends MistakeDetector {
  /** The servers that voted for each candidate, by candidate and term. */
  private readonly voters = new Map<string, Set<ServerId>>();
  /** The term of a stale vote that a candidate received, by candidate and its current term. */
  private readonly late = new Map<string, Term>();
  /** The servers that denied their vote, by candidate and term. */
  private readonly refusals = new Map<string, Set<ServerId>>();
  private hasVotes = false;
  /** The newest term that each server led. */
  private readonly led = new Map<ServerId, Term>();
  /** For each leader that moved to the next term and voted for itself, the term that it moved to. */
  private readonly left = new Map<ServerId, Term>();
  /** Leaders that received a newer term without adopting it, and when. */
  private readonly newerTerms = new Map<
    ServerId,
    { readonly term: Term; readonly newer: Term; readonly at: Microseconds }
  >();
  /** The highest index that each follower has acknowledged, by leader and term. */
  private readonly confirmed = new Map<string, Map<ServerId, LogIndex>>();
  /** Servers with recorded events. The logs of the others are unknown. */
  private readonly seen = new Set<ServerId>();

  see(transition: Transition, cluster: SimulatedCluster): void {
    const { server, before, after, flight, kind, action, at } = transition;
    if (server === null || before === null || after === null) return;
    if (action === null) this.seen.add(server);
    if (after.votedFor !== null) setOf(this.voters, `${after.votedFor} ${after.currentTerm}`).add(server);
    const packet = kind === 'deliver' ? (flight?.packet ?? null) : null;
    if (packet?.type === 'RequestVoteResponse') {
      const key = `${server} ${after.currentTerm}`;
      if (!packet.voteGranted) setOf(this.refusals, key).add(packet.from);
      else if (packet.term < after.currentTerm) this.late.set(key, packet.term);
    }
    for (const sent of this.notes.sent) {
      if (sent.type === 'RequestVote') this.stand(server, sent.term, before, at);
      if (sent.type === 'RequestVoteResponse' && sent.voteGranted) {
        this.hasVotes = true;
        setOf(this.voters, `${sent.to} ${sent.term}`).add(server);
      } else if (sent.type === 'AppendEntriesResponse' && sent.success) this.confirm(sent);
      else if (sent.type === 'AppendEntries') this.lead(server, sent.term, at, cluster);
    }
    const next = before.currentTerm + 1;
    if (before.role === 'leader' && after.currentTerm === next && after.votedFor === server)
      this.left.set(server, next);
    if (after.role !== 'leader' || after.status === 'crashed') {
      this.newerTerms.delete(server);
      return;
    }
    if (before.role !== 'leader') this.elected(server, after.currentTerm, transition, cluster);
    // A new leader's first line may include a commit that it made as a follower, so the commit only counts if no other
    // server has committed that far.
    const isNews =
      before.role === 'leader' ||
      cluster.hosts.every(({ id, server: other }) => id === server || other.commitIndex < after.commitIndex);
    if (isNews && after.commitIndex > before.commitIndex && before.currentTerm === after.currentTerm) {
      this.commit(server, after, at, cluster);
    }
    // A leader may ignore a vote request, for example from a removed server (§6).
    const mustHeedTerm = packet !== null && 'term' in packet && /^Append|VoteResponse$/.test(packet.type);
    if (mustHeedTerm && packet.term > after.currentTerm && !this.newerTerms.has(server)) {
      this.newerTerms.set(server, { term: after.currentTerm, newer: packet.term, at });
    }
  }

  private elected(server: ServerId, term: Term, { at }: Transition, { hosts }: SimulatedCluster): void {
    this.led.set(server, term);
    const key = `${server} ${term}`;
    const { configuration } = hosts[server - 1].server;
    const votes = [...setOf(this.voters, key).add(server)];
    const { coverage } = this.notes;
    const unknown = configuration.voters.filter(
      (voter) => !coverage.sends(voter, 'RequestVoteResponse') && !coverage.has(voter, 'votedFor'),
    );
    // Accept a majority of any server's configuration, because this server's log, which determines its configuration,
    // may not be recorded.
    const isElected = hosts.some((host) => isQuorum(host.server.configuration, [...votes, ...unknown]));
    if (!this.hasVotes || !this.notes.hasStood(server, term) || isElected) return;
    const refusals = [...setOf(this.refusals, key)].filter((voter) => !votes.includes(voter));
    const isExplained = (more: Iterable<ServerId>) => isQuorum(configuration, [...votes, ...more]);
    const [isKept, isCounted] = [isExplained(setOf(this.voters, `${server} ${term - 1}`)), isExplained(refusals)];
    this.notes.reportMistake(at, {
      type: 'tooFewVotes',
      server: this.notes.name(server),
      term,
      votes: configuration.voters.filter((voter) => votes.includes(voter)).length,
      voters: Math.max(configuration.voters.length, majoritySize(configuration)),
      oldTerm: this.late.get(key) ?? (isKept && !isCounted ? term - 1 : null),
      refusals: isCounted && !isKept ? refusals.length : 0,
    });
  }

  /** Only an elected server may send AppendEntries, and it must stop when it learns of a newer term (§5.1). */
  private lead(server: ServerId, term: Term, at: Microseconds, { hosts }: SimulatedCluster): void {
    const { notes, led } = this;
    const known = led.get(server);
    const other = [...led].find(([id, one]) => id !== server && one === term && notes.hasStood(id, term));
    const leader = other === undefined ? null : notes.name(other[0]);
    const isAlone = isQuorum(hosts[server - 1].server.configuration, [server]);
    const isElected = notes.stood.size === 0 || !notes.hasNotStood(server, term) || isAlone;
    if (known !== undefined && known < term && !isElected) {
      notes.reportMistake(at, { type: 'keptLeading', server: notes.name(server), term: known, newer: term, leader });
      return;
    }
    led.set(server, Math.max(term, known ?? 0));
    const heard = this.newerTerms.get(server);
    if (heard?.term === term && at - heard.at > MAX_STEP_DOWN_DELAY) {
      const { newer } = heard;
      notes.reportMistake(heard.at, { type: 'ignoredTerm', server: notes.name(server), term, newer, leader: null });
    }
  }

  /** Detects a leader that starts an election. A leader has no election timer (§5.2). */
  private stand(server: ServerId, term: Term, { role, currentTerm }: ServerSummary, at: Microseconds): void {
    const hasLed = this.left.get(server) === term || (role === 'leader' && currentTerm === term - 1);
    // If the recording lacks role changes, the leader may have stepped down in between.
    if (hasLed && this.notes.coverage.has(server, 'role'))
      this.notes.reportMistake(at, { type: 'stoodAgainstItself', server: this.notes.name(server), term: term - 1 });
  }

  private confirm({ from, to, term, re, matchIndex }: AppendEntriesResponse): void {
    const request = this.notes.messages.get(re);
    const isKnown = request?.type === 'AppendEntries';
    const index = isKnown ? request.prevLogIndex + request.entries.length : matchIndex;
    const key = `${to} ${isKnown ? request.term : term}`;
    const all = this.confirmed.get(key) ?? new Map<ServerId, LogIndex>();
    this.confirmed.set(key, all.set(from, Math.max(index, all.get(from) ?? 0)));
  }

  /** Checks that a leader only commits an entry from its own term that a majority has acknowledged (§5.3, §5.4.2). */
  private commit(
    server: ServerId,
    { configuration, currentTerm, commitIndex, log }: ServerSummary,
    at: Microseconds,
    { hosts }: SimulatedCluster,
  ): void {
    const entry = entryAt(log, commitIndex);
    if (entry === null || entry.term === 0 || configuration.next !== null) return;
    const { notes } = this;
    const [name, term] = [notes.name(server), currentTerm];
    const confirmed = this.confirmed.get(`${server} ${term}`);
    // A leader that was elected before the recording began may have received acknowledgments that aren't recorded.
    const isKnown = notes.hasStood(server, term);
    const areAcksRecorded = (id: ServerId) =>
      id === server ||
      (notes.coverage.sends(server, 'entries') &&
        notes.coverage.sends(id, 'confirmation') &&
        (isKnown || notes.coverage.hasLog(id)));
    const holders = (wanted: Entry): ServerId[] =>
      hosts
        .filter(({ id, server: one }) => {
          const index = id === server ? undefined : confirmed?.get(id);
          if (!this.seen.has(id) || !areAcksRecorded(id)) return true;
          if (index !== undefined && (isKnown || index >= wanted.index)) return index >= wanted.index;
          return holds(one.log, wanted);
        })
        .map(({ id }) => id);
    const { index, term: entryTerm } = entry;
    if (entryTerm < term) {
      const own = firstOfTerm(log, term);
      if (own !== null && isQuorum(configuration, holders(own))) return;
      notes.reportMistake(at, { type: 'committedOldTerm', server: name, index, entryTerm, term });
      return;
    }
    const copies = holders(entry);
    if (isQuorum(configuration, copies)) return;
    const { voters } = configuration;
    const [follower, last] = [...(confirmed ?? [])]
      .filter(([id]) => !copies.includes(id))
      .reduce((most, one) => (one[1] > most[1] ? one : most), [0, 0]);
    notes.reportMistake(at, {
      type: 'committedTooEarly',
      server: name,
      index,
      term,
      copies: voters.filter((voter) => copies.includes(voter)).length,
      voters: voters.length,
      follower: follower === 0 ? null : notes.name(follower),
      confirmed: last,
    });
  }
}

function setOf(all: Map<string, Set<ServerId>>, key: string): Set<ServerId> {
  const known = all.get(key) ?? new Set<ServerId>();
  all.set(key, known);
  return known;
}

/** Whether a log has an entry, or a snapshot that covers it. An unknown term (0) counts as a match. */
function holds(log: Log, { index, term }: Entry): boolean {
  if (index > log.index) return false;
  const own = entryAt(log, index);
  return own === null || own.term === term || own.term === 0;
}

/** The first entry from the given term, or null if the log doesn't end in that term. */
function firstOfTerm(log: Log, term: number): Entry | null {
  let first: Entry | null = null;
  for (let entry: Entry | null = log; entry !== null && entry.term === term; entry = entry.previous) first = entry;
  return first;
}
