/** Converts an excerpt of a Raft group's logs to a recording that the visualization can play. */

import type { BlindSpot } from '../../../engine/trace/trace-types';
import { countLeadingMatches, groupBy } from '../../../engine/utils';
import { RecordingDecoder } from '../../recordings';
import type { LeadershipPeriod } from '../analysis/leadership-periods';
import type { LoggedEvent } from '../analysis/logged-event';
import type { LogFactKind, LoggedLastEntry } from '../parse/log-facts';
import { EXITS, isSignOfLife, type Period, silencesOf, timedEventsOf, unknownLogEndsOf } from './blind-spots';
import type { LogFilePosition } from './evidence-lines';
import type { RaftGroupReport } from './group-report';

const EXCERPT_BEFORE_MS = 15_000;
const EXCERPT_AFTER_MS = 10_000;
/** The latency to draw for a message if the logs show only when it was sent or only when it arrived. */
const DEFAULT_FLIGHT_MS = 2;

/** The stage has room for this many servers. */
const MAX_SERVERS = 9;

/** Logs with more events than this can only be played as excerpts. */
const MAX_EVENTS = 5000;

type TraceLine = Readonly<Record<string, unknown>>;

/**
 * Builds a recording of a group's events around a log line, or of the line's whole run if `isWhole` is set.
 *
 * @returns null if there are no events, or if `isWhole` is set and the group has several runs, too many servers, or too
 * many events
 */
export function recordingAroundLine(group: RaftGroupReport, { at, file, line }: LogFilePosition, isWhole = false) {
  const runs = group.happenings;
  const run =
    runs.find((all) => all.some((one) => one.file === file && one.line === line)) ?? runs[runs.length - 1] ?? [];
  if (run.length === 0) return null;
  const zero = isWhole ? (run[0]?.at ?? 0) : (at ?? 0) - EXCERPT_BEFORE_MS;
  const instant = at ?? 0;
  const before = run.filter((one) => (one.at ?? 0) < zero);
  const shown = run.filter(
    (one) => one.at === null || (one.at >= zero && (isWhole || one.at <= instant + EXCERPT_AFTER_MS)),
  );
  if (isWhole && (runs.length > 1 || group.servers.length > MAX_SERVERS || shown.length > MAX_EVENTS)) return null;
  const call = (server: string) => group.call(server);
  const acting = new Set(shown.map(({ server }) => call(server)));
  const nodes = [...group.servers]
    .sort((a, b) => Number(acting.has(b)) - Number(acting.has(a)))
    .slice(0, MAX_SERVERS)
    .sort();
  const leaderships = group.leaderships.filter((one) => runs[one.run] === run);
  const timed = timedEventsOf(run);
  const periodsOf = (find: typeof silencesOf) => nodes.map((node) => find(timed, (id) => call(id) === node));
  const silences = periodsOf(silencesOf);
  const spotsOf = (part: BlindSpot['part'], periods: readonly Period[][]) =>
    periods.flatMap((own, i) =>
      own.map(({ from, to }) => ({ server: i + 1, part, from: (from - zero) * 1000, to: (to - zero) * 1000 })),
    );
  const blindSpots = [...spotsOf('state', silences), ...spotsOf('logEnd', periodsOf(unknownLogEndsOf))];
  const writer = new Writer(call, nodes, zero, leaderships, run, silences);
  writer.write(before);
  const header = { v: 'raft-trace/1', kind: 'header', t: zero, nodes, initial: writer.stateAt(zero) };
  const index = shown.findLastIndex((one) => (one.at ?? 0) <= instant) + 1;
  const lines: TraceLine[] = [header, ...writer.write(shown.slice(0, index))];
  // Extend the recording to the requested time, even if nothing happened then.
  if (writer.latest < instant) lines.push({ t: writer.at(instant), node: nodes[0], kind: 'told' });
  const mark = writer.latest;
  lines.push(...writer.write(shown.slice(index)));
  const decoder = new RecordingDecoder([{ type: 'entriesGuessed', count: 1, line: 0 }]);
  for (const one of lines) decoder.feed(`${JSON.stringify(one)}\n`);
  const decoded = decoder.end();
  const end = (mark - zero) * 1000 + 1;
  const steps = decoded.ok ? decoded.recording.steps : [];
  // `at` is the time of the requested log line within the recording, in microseconds.
  return { decoded, blindSpots, at: steps.findLast((step) => step.at <= end)?.at ?? 0 };
}

interface DurableState {
  readonly currentTerm: number;
  readonly votedFor: string | null;
}

const INITIAL_STATE: DurableState = { currentTerm: 0, votedFor: null };

/** Writes events as lines of a recording. A vote becomes a request and a response. */
class Writer {
  latest: number;
  private readonly call: (server: string) => string;
  private readonly nodes: readonly string[];
  private readonly memories = new Map<string, DurableState>();
  private readonly leaderships: readonly LeadershipPeriod[];
  /** Leaderships, keyed by the file and line that show their start. */
  private readonly begun: ReadonlyMap<string, LeadershipPeriod>;
  /** The events in which each server logs its own role, start, or stop. */
  private readonly told: ReadonlyMap<string, readonly LoggedEvent[]>;
  /** Whether any server logs becoming a follower. */
  private readonly tellsFollowers: boolean;
  private leader: string | null = null;
  /** For each node, the periods in which the logs don't show its state. */
  private readonly silences: readonly Period[][];
  /** The terms that silent servers will be followers in, once they show a sign of life. */
  private readonly missedTerms = new Map<string, number>();
  private readonly logs = new Map<string, LoggedLastEntry>();
  private readonly votes = new Map<string, Set<string>>();
  /** Requests for votes, and whether they were answered. */
  private readonly requests = new Map<string, { readonly id: number; isAnswered: boolean }>();
  private lines: TraceLine[] = [];
  private ids = 0;

  constructor(
    call: (server: string) => string,
    nodes: readonly string[],
    zero: number,
    leaderships: readonly LeadershipPeriod[],
    run: readonly LoggedEvent[],
    silences: readonly Period[][],
  ) {
    this.silences = silences;
    this.call = call;
    this.nodes = nodes;
    this.leaderships = leaderships;
    this.begun = new Map(leaderships.filter(({ at }) => at !== null).map((one) => [`${one.file} ${one.line}`, one]));
    const told = run.filter(({ kind, isOwn }) => isOwn && (kind in ROLES || kind === 'stopped' || kind === 'began'));
    this.told = groupBy(told, ({ server }) => call(server));
    this.tellsFollowers = told.some(({ kind }) => ROLES[kind] === 'Follower');
    this.latest = zero;
  }

  /** Makes times strictly increasing: log clocks are coarse, so consecutive events may share a timestamp. */
  at(t: number): number {
    this.latest = Math.max(t, this.latest + 0.001);
    return this.latest;
  }

  /** The servers' states at the start of the excerpt, after all earlier events. */
  stateAt(zero: number): TraceLine {
    this.latest = zero;
    this.logs.clear();
    // Some programs log terms only for candidates and leaders, so assume that other servers are in the highest term.
    const reached = this.highest();
    const latest = this.leaderships.find(({ end, until }) => end === 'open' || until === null || until >= zero);
    const leadership = latest !== undefined && (latest.at ?? Number.NEGATIVE_INFINITY) < zero ? latest : null;
    this.leader = leadership?.server ?? null;
    const stateOf = (node: string): TraceLine => {
      const memory = this.memories.get(node) ?? { currentTerm: reached, votedFor: null };
      if (node !== this.leader) return { ...memory };
      return { ...this.remember(node, leadership?.term ?? memory.currentTerm, node), role: 'leader' };
    };
    return Object.fromEntries(this.nodes.map((node) => [node, stateOf(node)]));
  }

  write(happenings: readonly LoggedEvent[]): TraceLine[] {
    this.lines = [];
    for (const one of happenings) this.event(one);
    return this.lines;
  }

  private line(t: number, node: string, kind: string, fields: TraceLine = {}): void {
    if (this.nodes.includes(node)) this.lines.push({ t: this.at(t), node, kind, ...fields });
  }

  private event(one: LoggedEvent): void {
    const { kind, at, term, isOwn, last } = one;
    const [t, node] = [at ?? this.latest, this.call(one.server)];
    for (const [returning, missed] of this.missedTerms) {
      if (!isSignOfLife(one, (id) => this.call(id) === returning)) continue;
      this.missedTerms.delete(returning);
      if (kind !== 'began') this.role('Follower', returning, missed, t, one.place);
    }
    if (kind === 'heard' || kind === 'rumoured') this.hear(one, t);
    const log = isOwn && last !== null ? this.log(node, last) : {};
    if (EXITS.has(kind)) this.line(t, node, 'crash');
    else if (kind === 'began') {
      const memory = term === null ? {} : this.remember(node, term);
      const commitIndex = last?.commit ?? 0;
      this.line(t, node, 'restart', { state: { role: 'follower', commitIndex, ...memory, ...log } });
    } else if (kind in REQUESTS || kind in VOTE_REPLIES) {
      if (Object.keys(log).length > 0) this.line(t, node, 'append', { state: log });
      if (kind in REQUESTS) this.ask(REQUESTS[kind] ?? '', node, one.other, term, t);
      else this.answer(one, t, node);
    } else if (isOwn && ROLES[kind] !== undefined) this.role(ROLES[kind], node, term ?? this.termOf(one), t, one.place);
  }

  /** If a leadership is first seen in this line, its server becomes leader here, even if it never logs that itself. */
  private hear({ file, line, place }: LoggedEvent, t: number): void {
    const begun = this.begun.get(`${file} ${line}`);
    if (begun !== undefined) this.role('Leader', begun.server, begun.term, t, place);
  }

  private readonly highest = (): number => Math.max(0, ...[...this.memories.values()].map((one) => one.currentTerm));

  /** If a line names the current leader, returns that leader's term, for use when the line has no term. */
  private termOf({ kind, other }: LoggedEvent): number | null {
    const leader = kind === 'heard' && other !== null ? this.call(other) : null;
    return leader !== null && leader === this.leader ? (this.memories.get(leader)?.currentTerm ?? null) : null;
  }

  /** Updates a server's term and vote. A newer term clears the vote. */
  private remember(node: string, term: number, votedFor: string | null = null): DurableState {
    const before = this.memories.get(node) ?? INITIAL_STATE;
    if (term < before.currentTerm || (term === before.currentTerm && votedFor === null)) return before;
    const memory = { currentTerm: term, votedFor };
    this.memories.set(node, memory);
    return memory;
  }

  /**
   * Adds transitions to follower that the logs leave out. When a new leader appears, the old leader steps down, unless
   * its own log shows when it did. If the logs never show a server becoming a follower, the other servers become
   * followers here too.
   */
  private follow(leader: string, term: number, t: number, place: number, former: string | null, isRival: boolean) {
    for (const [i, node] of this.nodes.entries()) {
      const told = this.told.get(node) ?? [];
      const now = countLeadingMatches(told, (one) => one.place <= place);
      const next = told[now];
      const tells =
        next !== undefined && (ROLES[next.kind] === 'Follower' || (next.term !== null && next.term <= term));
      const isDown = told[now - 1]?.kind === 'stopped';
      const mayFollow = node === former ? !isRival : !this.tellsFollowers;
      if (node === leader || !mayFollow || tells || isDown) continue;
      if (this.silences[i].some(({ from, to }) => from <= t && t < to)) this.missedTerms.set(node, term);
      else this.role('Follower', node, term, t, place);
    }
  }

  private role(role: string, node: string, term: number | null, t: number, place: number): void {
    const before = this.memories.get(node)?.currentTerm ?? 0;
    if (term !== null && term < before) return;
    const isFor = role === 'Candidate' || role === 'Leader' ? node : null;
    const { currentTerm, votedFor } = this.remember(node, term ?? (role === 'Leader' ? this.highest() : before), isFor);
    if (role === 'Leader') {
      const former = this.leader;
      this.leader = node;
      // With two leaders in one term, the first must stay leader: that is the violation to show.
      const isRival = former !== null && term !== null && this.memories.get(former)?.currentTerm === term;
      this.follow(node, currentTerm, t, place, former, isRival);
    }
    const key = `${node} ${currentTerm}`;
    if (role === 'Candidate') this.votes.set(key, new Set([node]));
    const votes = [...(this.votes.get(key) ?? [])];
    // If only the leader's own vote is known, show no votes: one vote would look like a win without a majority.
    const votesGranted = role === 'Leader' && votes.length < 2 ? [] : votes;
    const counted = isFor === null ? {} : { votesGranted };
    this.line(t, node, `become${role}`, { state: { currentTerm, votedFor, ...counted } });
  }

  private ask(type: string, candidate: string, other: string | null, term: number | null, t: number): void {
    const voter = other === null ? null : this.call(other);
    const key = `${type} ${candidate} ${voter} ${term}`;
    if (voter === null || term === null || !this.nodes.includes(voter) || this.requests.has(key)) return;
    const { index = 0, term: lastLogTerm = 0 } = this.logs.get(candidate) ?? {};
    const msg = { type, from: candidate, to: voter, term, lastLogIndex: index, lastLogTerm };
    this.requests.set(key, { id: ++this.ids, isAnswered: false });
    this.line(t, candidate, 'send', { msg: { id: this.ids, ...msg } });
  }

  private answer({ term, other, isOwn, kind, server }: LoggedEvent, t: number, voter: string): void {
    if (other === null || term === null) return;
    const candidate = this.call(other);
    const asked = isOwn ? t : t - DEFAULT_FLIGHT_MS;
    const [type, isGranted] = VOTE_REPLIES[kind] ?? ['', false];
    this.ask(type, candidate, server, term, asked - DEFAULT_FLIGHT_MS);
    const request = this.requests.get(`${type} ${candidate} ${voter} ${term}`);
    // Both servers may have logged the vote.
    if (request === undefined || request.isAnswered || candidate === voter || !this.nodes.includes(candidate)) return;
    request.isAnswered = true;
    const votes = this.votes.get(`${candidate} ${term}`) ?? new Set([candidate]);
    const isVote = type === 'RequestVote';
    const before = this.memories.get(voter) ?? INITIAL_STATE;
    if (isVote) {
      this.votes.set(`${candidate} ${term}`, votes);
      if (isGranted) votes.add(voter);
    }
    const memory = isVote ? this.remember(voter, term, isGranted ? candidate : null) : before;
    // A leader or candidate that reaches a newer term gives up its role.
    const role = memory.currentTerm > before.currentTerm ? { role: 'follower' } : {};
    this.line(asked, voter, 'recv', { id: request.id, state: { ...memory, ...role } });
    const verdict = isVote ? { voteGranted: isGranted } : { granted: isGranted };
    const msg = {
      id: ++this.ids,
      type: `${type}Response`,
      from: voter,
      to: candidate,
      term,
      ...verdict,
      re: request.id,
    };
    this.line(asked, voter, 'send', { msg });
    const state = isVote && isGranted ? { votesGranted: [...votes] } : {};
    this.line(asked + DEFAULT_FLIGHT_MS, candidate, 'recv', { id: msg.id, state });
  }

  /** Builds a Raft log when only its last entry is known. A base with term 0 stands for the unknown entries. */
  private log(node: string, { index, term }: LoggedLastEntry): TraceLine {
    const known = this.logs.get(node);
    if (known?.index === index && known.term === term) return {};
    this.logs.set(node, { index, term });
    if (known?.index === index - 1 && known.term <= term) return { logDelta: { from: index, terms: [term] } };
    return { base: { index: Math.max(0, index - 1), term: 0 }, log: index === 0 ? [] : [term] };
  }
}

const REQUESTS: Partial<Record<LogFactKind, string>> = { requestedVote: 'RequestVote', requestedPreVote: 'PreVote' };

/** Maps each kind of vote response to its request type and whether the vote was granted. */
const VOTE_REPLIES: Partial<Record<LogFactKind, readonly [request: string, isGranted: boolean]>> = {
  voted: ['RequestVote', true],
  deniedVote: ['RequestVote', false],
  gotPreVote: ['PreVote', true],
  gotPreVoteDenial: ['PreVote', false],
};

const ROLES: Partial<Record<LogFactKind, string>> = {
  stood: 'Candidate',
  led: 'Leader',
  probed: 'Precandidate',
  follows: 'Follower',
  heard: 'Follower',
  lostQuorum: 'Follower',
  resigned: 'Follower',
};
