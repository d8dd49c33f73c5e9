/** Compares servers' responses with what Raft's rules allow in the same state (§5.1, §5.3, §5.4.1). */
import { type Command, type Entry, entryAt, type Log, type ServerId, type Term } from '../../engine/cluster-model';
import {
  type AppendEntries,
  type AppendEntriesResponse,
  type RequestVote,
  type RequestVoteResponse,
  type RuleId,
  stepServer,
} from '../../engine/raft';
import type { Microseconds, ServerHost, ServerSummary, SimulatedCluster, Transition } from '../../engine/sim';
import { type ImplementationMistake, MistakeDetector } from './mistake-types';

/** The rules that would decide a vote request in a recorded state, ignoring any vote that was already cast. */
export function applicableVoteRules(
  host: ServerHost,
  { currentTerm, log, snapshot }: ServerSummary,
  request: RequestVote,
): readonly RuleId[] {
  const { server } = host;
  const options = { ...server.options, stickyLeader: false };
  const voter = { ...server, options, role: 'follower', votedFor: null, currentTerm, log, snapshot } as const;
  return stepServer(voter, { type: 'receive', message: request }).rules;
}

/** Trust a recorded log once it's been unchanged for this long. A recorder may lag while it waits for a lock. */
const SETTLED: Microseconds = 100_000;

export class WrongResponseDetector extends MistakeDetector {
  /** Each server's suspicious response, held back until the recording of its log is known to be up to date. */
  private readonly doubts = new Map<number, { readonly at: Microseconds; readonly mistake: ImplementationMistake }>();
  /**
   * Votes that a server denied because it had voted for another candidate. They're judged at the end, when it's known
   * whether that candidate ran in the same term.
   */
  private readonly refusals: {
    readonly at: Microseconds;
    readonly term: Term;
    readonly votedFor: ServerId;
    readonly mistake: ImplementationMistake;
  }[] = [];

  see(transition: Transition, { hosts }: SimulatedCluster): void {
    const { server, before, after, at } = transition;
    if (server === null || before === null || after === null) return;
    const doubt = this.doubts.get(server);
    if (doubt !== undefined && (before.log !== after.log || after.status === 'crashed')) this.doubts.delete(server);
    else if (doubt !== undefined && (hasNews(transition) || at - doubt.at > SETTLED))
      this.notes.reportMistake(doubt.at, doubt.mistake);
    for (const packet of this.notes.sent) {
      if (packet.type === 'AppendEntries' || packet.type === 'RequestVote') this.asked(packet, after.log, at);
      else if (packet.type === 'RequestVoteResponse' && packet.voteGranted) this.granted(packet, hosts, at);
      else if (packet.type === 'RequestVoteResponse') this.refused(packet, hosts, at);
      else if (packet.type === 'AppendEntriesResponse' && packet.success) this.confirmed(packet, hosts, at);
    }
  }

  override end(at: Microseconds): void {
    for (const doubt of this.doubts.values())
      if (at - doubt.at > SETTLED) this.notes.reportMistake(doubt.at, doubt.mistake);
    for (const { at: refusedAt, term, votedFor, mistake } of this.refusals)
      if (this.notes.hasNotStood(votedFor, term)) this.notes.reportMistake(refusedAt, mistake);
  }

  private asked(request: AppendEntries | RequestVote, log: Log, at: Microseconds): void {
    const isVote = request.type === 'RequestVote';
    const [index, entryTerm] = isVote
      ? [request.lastLogIndex, request.lastLogTerm]
      : [request.prevLogIndex, request.prevLogTerm];
    const own = entryAt(log, index);
    // The implementation may number entries from 0. To rule that out, check that the end of the log, or a known
    // command, is at the index that the message gives.
    const [next] = isVote ? [] : request.entries;
    const isCounted = isVote ? log.index === index : next && isKnown(next.command) && entryAt(log, index + 1) === next;
    if (!isCounted || own?.index !== index || own.term === 0 || own.term === entryTerm) return;
    const server = this.notes.name(request.from);
    this.notes.reportMistake(at, {
      type: 'namedOther',
      server,
      message: request.type,
      index,
      entryTerm,
      ownTerm: own.term,
    });
  }

  private refused({ from, to, re, term }: RequestVoteResponse, hosts: readonly ServerHost[], at: Microseconds): void {
    const { notes } = this;
    const request = notes.messages.get(re);
    const { before, after } = notes.receipts.get(re) ?? {};
    if (request?.type !== 'RequestVote' || request.term !== term || !before || after?.currentTerm !== term) return;
    const { votedFor } = after;
    const isRight = [before, after].some((state) =>
      applicableVoteRules(hosts[from - 1], state, request).includes('refuseStaleLog'),
    );
    if (votedFor === null || votedFor === to || isRight) return;
    const [server, candidate] = [notes.name(from), notes.name(to)];
    const mistake = { type: 'keptVote', server, candidate, term, votedFor: notes.name(votedFor) } as const;
    this.refusals.push({ at, term, votedFor, mistake });
  }

  private granted({ from, to, re, term }: RequestVoteResponse, hosts: readonly ServerHost[], at: Microseconds): void {
    const { notes } = this;
    const request = notes.messages.get(re);
    if (request?.type !== 'RequestVote') return;
    const [server, candidate] = [notes.name(from), notes.name(to)];
    const { before, after } = notes.receipts.get(re) ?? {};
    if (term > request.term) {
      notes.reportMistake(at, { type: 'votedLate', server, other: candidate, term: request.term, ownTerm: term });
    }
    // A log with entries of the new term was recorded after the vote, so it proves nothing.
    const isRefused = [before, after].every(
      (state) =>
        state &&
        state.log.term < request.term &&
        applicableVoteRules(hosts[from - 1], state, request).includes('refuseStaleLog'),
    );
    const isVoteRecorded = after?.votedFor === to && after.currentTerm === request.term;
    if (!isRefused || !isVoteRecorded || !this.matchesCandidateLog(request, hosts[to - 1])) return;
    const { lastLogIndex: index, lastLogTerm: entryTerm } = request;
    const { index: ownIndex, term: ownTerm } = after.log;
    notes.reportMistake(at, {
      type: 'votedBehind',
      server,
      candidate,
      term: request.term,
      index,
      entryTerm,
      ownIndex,
      ownTerm,
    });
  }

  /** Whether the request matches the candidate's recorded log. If not, indexes may start at 0 or be misread. */
  private matchesCandidateLog({ lastLogIndex, lastLogTerm }: RequestVote, { server: { log } }: ServerHost): boolean {
    return log.index === lastLogIndex && log.term === lastLogTerm;
  }

  private confirmed(
    { from, to, re, term, matchIndex }: AppendEntriesResponse,
    hosts: readonly ServerHost[],
    at: Microseconds,
  ): void {
    const { notes } = this;
    const request = notes.messages.get(re);
    const { before, after } = notes.receipts.get(re) ?? {};
    if (request?.type !== 'AppendEntries' || !before || !after) return;
    const [server, leader] = [notes.name(from), notes.name(to)];
    const isLate = Math.min(before.currentTerm, after.currentTerm) > request.term;
    if (isLate && request.entries.length > 0 && before.log !== after.log && !this.isStored(request, before.log)) {
      const ownTerm = before.currentTerm;
      notes.reportMistake(at, { type: 'acceptedLate', server, other: leader, term: request.term, ownTerm });
    }
    if (after.currentTerm !== request.term || term !== request.term) return;
    const { prevLogIndex: index, prevLogTerm: entryTerm, entries } = request;
    const checked = index + entries.length;
    if (matchIndex > checked && notes.coverage.sends(to, 'entries'))
      notes.reportMistake(at, { type: 'confirmedMore', server, leader, index: matchIndex, checked });
    const previous = { index, term: entryTerm };
    const known = index === 0 || entryTerm === 0 ? null : entryAt(hosts[to - 1].server.log, index);
    if ((index > 0 && known?.term !== entryTerm) || !notes.coverage.hasLog(from)) return;
    const missing = [previous, ...entries].find((one) => lacksEntry(after.log, one));
    if (missing === undefined) return;
    const mistake =
      index > 0 && lacksEntry(before.log, previous)
        ? ({ type: 'acceptedGap', server, leader, index, entryTerm, isHeartbeat: entries.length === 0 } as const)
        : classifyMisplacedEntry([before.log, after.log], missing, { server, leader });
    if (statesDiffer(before, after)) notes.reportMistake(at, mistake);
    else if (!this.doubts.has(from)) this.doubts.set(from, { at, mistake });
  }

  private isStored({ entries }: AppendEntries, log: Log): boolean {
    return entries.every((entry) => !lacksEntry(log, entry));
  }
}

/** Classifies the mistake by what the log has instead of the entry that the server acknowledged. */
function classifyMisplacedEntry(
  [before, after]: readonly Log[],
  { index, term: entryTerm, command }: Pick<Entry, 'index' | 'term'> & Partial<Entry>,
  names: { readonly server: string; readonly leader: string },
): ImplementationMistake {
  const own = entryAt(after, index);
  if (own === null) return { type: 'neverStored', ...names, index, entryTerm };
  const isSame = own !== entryAt(before, index) && own.command === command && isKnown(own.command);
  return isSame
    ? { type: 'changedTerm', ...names, index, entryTerm, ownTerm: own.term }
    : { type: 'keptOther', ...names, index, entryTerm };
}

const isKnown = (command: Command): boolean => command.type !== 'opaque' || command.text !== '';

/** Whether a log is known to lack an entry. */
function lacksEntry(log: Log, { index, term }: Pick<Entry, 'index' | 'term'>): boolean {
  if (index > log.index) return true;
  const own = entryAt(log, index);
  return own !== null && own.index === index && index > 0 && own.term > 0 && own.term !== term;
}

const hasNews = ({ before, after }: Transition): boolean =>
  before !== null && after !== null && statesDiffer(before, after);

/** Whether a server's term, vote, log, snapshot, commitIndex, or role differs between two states. */
function statesDiffer(one: ServerSummary, other: ServerSummary): boolean {
  const fields = ['currentTerm', 'votedFor', 'log', 'snapshot', 'commitIndex', 'role'] as const;
  return fields.some((field) => one[field] !== other[field]);
}
