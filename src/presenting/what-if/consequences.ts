/** Works out what happens after an instructor changes a Raft cluster, and picks the moments worth pausing at. */
import { type Entry, isMember } from '../../engine/cluster-model';
import { type Action, type Microseconds, type Move, type Run, siteOf, type Transition } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import {
  ableLeaderOf,
  hasMajority,
  isUp,
  leadersOf,
  missingHalfOf,
  reachesMajority,
  talksTo,
} from '../../engine/trace/reach';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { Consequence } from '../../i18n/what-if-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import { fateOfChange } from './change-fate';
import { writesIn } from './slide-write';

export interface Moment {
  readonly at: Microseconds;
  /** What the caption reports. Empty for an action that has no caption of its own. */
  readonly says: readonly Consequence<Entry>[];
}

/** The slide that was changed: its time, and the write or membership change that it's about. */
interface ChangedSlide {
  readonly time: Microseconds;
  readonly write: Entry | undefined;
  readonly isAboutMembers?: boolean;
}

/** How far ahead to simulate, in election timeouts. This is long enough for several failed elections. */
const HORIZON = 8;
/** A limit is needed because a cluster with a steady stream of writes or elections never settles. */
const MAX_CHANGES = 12;

/** The first moment is the move itself, and the last one is the outcome. */
export function consequencesOf(run: Run, move: Move, slide: ChangedSlide): readonly Moment[] {
  const at = move.to;
  const trace = createTrace(run);
  const start = frameAt(trace, at);
  const timeout = Math.max(start.timing.electionMax, ...start.servers.map(({ timer }) => timer?.total ?? 0));
  const changes: Moment[] = [];
  let end = at;
  for (const transition of transitionsBetween(trace, at, at + HORIZON * timeout)) {
    const reported = changes.flatMap(({ says }) => says);
    const change = lateReplyIn(trace, transition) ?? changeIn(trace, transition, reported);
    if (change === null) {
      // Followers learn of a commit a little later, and the final picture should show that.
      if (transition.after?.commitIndex !== transition.before?.commitIndex) end = transition.at;
      continue;
    }
    const merged = mergedWith(reported.at(-1), change);
    const sameInstant = merged === null && changes.at(-1)?.at === transition.at ? changes.pop()?.says : undefined;
    if (merged !== null) changes.pop();
    changes.push({ at: transition.at, says: [...(sameInstant ?? []), merged ?? change] });
    end = transition.at;
    if (changes.length === MAX_CHANGES) break;
  }
  end += Math.ceil(start.timing.heartbeat / 2);
  return [
    { at, says: describeMove(move, frameAt(trace, move.at - 1), start) },
    ...changes,
    { at: end, says: endingOf(trace, slide, frameAt(trace, end)) },
  ];
}

function describeMove({ actions }: Move, before: Frame, after: Frame): Moment['says'] {
  const action = actions[0].action as Action;
  if (actions.length > 1 && (action.type === 'crash' || action.type === 'restart')) {
    const site = siteOf(before.network.sites, action.server)?.name;
    if (site !== undefined) return [{ type: `${action.type}Site`, site }];
  }
  switch (action.type) {
    case 'crash':
      return [{ type: 'crash', server: action.server, isLeader: ableLeaderOf(before)?.id === action.server }];
    case 'restart':
      return [{ type: 'restart', server: action.server }];
    case 'partition':
    case 'isolate': {
      const leader = ableLeaderOf(before)?.id;
      const isCutOff = leader !== undefined && !reachesMajority(after, after.servers[leader - 1]);
      return [
        {
          type: 'partition',
          cutOffLeader: isCutOff ? leader : null,
          missing: isCutOff ? missingHalfOf(after, after.servers[leader - 1]) : null,
        },
      ];
    }
    case 'heal':
      return [{ type: 'heal' }];
    case 'clientRequest':
      return [{ type: 'request' }];
    default:
      return [];
  }
}

const stores = ({ log, base }: ServerView, { index, term }: Entry) =>
  index <= base || (index <= log.index && entryAtIndex(log, index)?.term === term);

/** The election restriction: whether the candidate's log is at least as up-to-date as a voter's. */
const wouldVoteFor = (candidate: ServerView) => (voter: ServerView) =>
  (candidate.log.term - voter.log.term || candidate.log.index - voter.log.index) >= 0;

/** How much of a server's log is committed, whether or not that server knows it. */
const committedLength = (trace: RaftTrace, frame: Frame, server: ServerView): number =>
  Math.max(0, ...committedEntries(trace, frame).map((entry) => (stores(server, entry) ? entry.index : 0)));

/** The first entry of `log` that the server doesn't have. */
function firstMissing(server: ServerView, log: Entry): Entry | null {
  let first = null;
  for (let entry: Entry | null = log; entry?.previous && !stores(server, entry); entry = entry.previous) first = entry;
  return first;
}

/**
 * Detects a successful reply that reaches a client after its sender crashed. It needs a caption, or the crashed server
 * seems to respond.
 */
function lateReplyIn(trace: RaftTrace, { at, kind, flight }: Transition): Consequence<Entry> | null {
  const reply = flight?.packet;
  if (kind !== 'deliver' || reply?.type !== 'ClientResponse' || reply.answer.type !== 'done') return null;
  const { status } = frameAt(trace, at).servers[reply.from - 1];
  return status === 'crashed' ? { type: 'replyArrives', server: reply.from } : null;
}

function changeIn(trace: RaftTrace, transition: Transition, reported: Moment['says']): Consequence<Entry> | null {
  const { at, server, before, after } = transition;
  if (server === null || !before || !after) return null;
  const term = after.currentTerm;
  const isJoint = before.configuration.next !== null;
  if (before.role !== 'leader' && after.role === 'leader') return { type: 'elected', server, term, isJoint };
  if (before.role === 'leader' && term > before.currentTerm) return { type: 'stepsDown', server, term };
  if (after.role === 'candidate' && term > before.currentTerm)
    return timeoutOf(trace, frameAt(trace, at), server, reported);
  if (after.role === 'leader' && after.commitIndex > before.commitIndex) {
    const frame = frameAt(trace, at - 1);
    const known = committedLength(trace, frame, frame.servers[server - 1]);
    const entry = entryAtIndex(after.log, after.commitIndex);
    if (entry === null || entry.index <= known) return null;
    return {
      type: 'commits',
      server,
      entry,
      earlier: entry.index > known + 1 ? entry.previous : null,
      isJoint,
      endsJoint: isJoint && after.configuration.next === null,
    };
  }
  if (after.log.index === before.log.index && after.log.term === before.log.term) return null;
  if (after.role === 'leader') return { type: 'appends', server, entry: after.log, term };
  const frame = frameAt(trace, at);
  const replaced = firstMissing(frame.servers[server - 1], before.log);
  if (replaced !== null) return { type: 'overwrites', servers: [server], entry: replaced };
  const isSenderGone = !leadersOf(frame).some((leader) => leader.term === term);
  return { type: isSenderGone ? 'arrives' : 'replicates', servers: [server], entry: after.log };
}

const CANDIDACIES: readonly Consequence<Entry>['type'][] = ['timeout', 'timeoutWhileBehind', 'timeoutWithoutVoters'];

function timeoutOf(
  trace: RaftTrace,
  frame: Frame,
  server: number,
  reported: Moment['says'],
): Consequence<Entry> | null {
  const candidate = frame.servers[server - 1];
  const { term } = candidate;
  const winnerOf = (wanted: number) =>
    trace.spans.flat().find((span) => span.role === 'leader' && span.term === wanted);
  // Servers in a minority keep timing out, so report only the first timeout.
  if (!reachesMajority(frame, candidate))
    return reported.some(({ type }) => type === 'timeoutInMinority')
      ? null
      : { type: 'timeoutInMinority', server, term, missing: missingHalfOf(frame, candidate) };
  const wouldVote = wouldVoteFor(candidate);
  const wouldVoteNow = (voter: ServerView) => isUp(voter) && wouldVote(voter);
  if (!reachesMajority(frame, candidate, wouldVoteNow) && winnerOf(term)?.server !== server) {
    // Blame the candidate's log only if it would lose even with every server running and reachable.
    if (!hasMajority(frame, candidate, wouldVote)) return { type: 'timeoutWhileBehind', server, term };
    return { type: 'timeoutWithoutVoters', server, term, isCutOff: hasMajority(frame, candidate, wouldVoteNow) };
  }
  const hadCandidate = (wanted: number) =>
    reported.some((one) => CANDIDACIES.includes(one.type) && 'term' in one && one.term === wanted);
  const isUndecided = !leadersOf(frame).some((leader) => leader.term === term);
  if (hadCandidate(term) && isUndecided) return { type: 'rival', server, term };
  const isRetry = hadCandidate(term - 1) && winnerOf(term - 1) === undefined;
  return { type: 'timeout', server, term, isRetry };
}

/** Merges consecutive events in which different followers do the same thing. */
function mergedWith(last: Consequence<Entry> | undefined, next: Consequence<Entry>): Consequence<Entry> | null {
  if (last?.type !== next.type || !('servers' in last && 'servers' in next)) return null;
  return isSameEntry(last.entry, next.entry) ? { ...next, servers: [...last.servers, ...next.servers].sort() } : null;
}

const isSameEntry = (one: Entry, other: Entry | null) => one.index === other?.index && one.term === other.term;

/**
 * The closing captions: the state of the cluster, then what became of the newest write since the slide, and finally
 * what became of the slide's own write. On a slide about membership, the change takes the place of the writes.
 */
function endingOf(trace: RaftTrace, slide: ChangedSlide, end: Frame): Moment['says'] {
  const outcome = outcomeOf(trace, end);
  if (outcome.type === 'inherited') return [outcome];
  if (slide.isAboutMembers) return [outcome, fateOfChange(trace, end)];
  const known = writesIn(frameAt(trace, slide.time));
  const added = writesIn(end).find((write) => !known.some((one) => isSameEntry(one, write)));
  const fates = [added, slide.write]
    .filter((entry) => entry !== undefined)
    .filter((entry) => !('entry' in outcome && isSameEntry(entry, outcome.entry)))
    .map((entry) => fateOf(trace, end, entry));
  const [newer, own] = fates;
  const bothSurvive = newer?.type === 'survives' && own?.type === 'survives';
  return [outcome, ...(bothSurvive ? [{ ...newer, earlier: own.entry }] : fates)];
}

function fateOf(trace: RaftTrace, frame: Frame, entry: Entry): Consequence<Entry> {
  const isIn = (log: Entry) => entry.index <= log.index && isSameEntry(entry, entryAtIndex(log, entry.index));
  if (!frame.servers.some(({ log }) => isIn(log))) return { type: 'discarded', entry };
  const isRuleOff = frame.options.off.length > 0;
  if (!committedEntries(trace, frame).some(isIn)) {
    const leader = ableLeaderOf(frame);
    return leader && !isRuleOff && !isIn(leader.log)
      ? { type: 'leftover', server: leader.id, entry }
      : { type: 'undecided', entry };
  }
  const canWin = (one: ServerView) => isMember(one.configuration, one.id) && hasMajority(frame, one, wouldVoteFor(one));
  const isWiped = frame.wiped.length > 0;
  const isUnsafe = (isRuleOff || isWiped) && frame.servers.some((one) => !isIn(one.log) && canWin(one));
  const isDoomed = !frame.servers.some((one) => isIn(one.log) && (canWin(one) || ableLeaderOf(frame)?.id === one.id));
  return isUnsafe
    ? { type: 'unsafe', entry, isDoomed, isRuleOff, isWiped }
    : { type: 'survives', entry, earlier: null };
}

function outcomeOf(trace: RaftTrace, frame: Frame): Consequence<Entry> {
  const leader = ableLeaderOf(frame);
  if (leader === undefined) {
    if (frame.servers.some((one) => reachesMajority(frame, one))) return { type: 'noLeader' };
    for (const one of [...leadersOf(frame), ...frame.servers]) {
      const missing = missingHalfOf(frame, one);
      if (missing !== null) return { type: 'oneMajority', server: one.id, missing };
    }
    return { type: frame.servers.some((one) => hasMajority(frame, one, isUp)) ? 'noMajority' : 'tooFewUp' };
  }
  const { id: server, log, term } = leader;
  const lost = committedEntries(trace, frame).find((entry) => !stores(leader, entry));
  if (lost !== undefined) return { type: 'lostCommit', server, entry: lost };
  const isUncommitted = log.index > committedLength(trace, frame, leader);
  if (isUncommitted && log.term < term && hasMajority(frame, leader, (one) => stores(one, log)))
    return { type: 'inherited', server, entry: log, term: log.term };
  const stranded = leadersOf(frame).find((one) => isUp(one) && !reachesMajority(frame, one));
  if (stranded) return { type: 'twoLeaders', server, stranded: stranded.id, missing: missingHalfOf(frame, stranded) };
  const members = frame.servers.filter(({ id }) => isMember(leader.configuration, id));
  const reached = members.filter((one) => isUp(one) && talksTo(frame, server, one.id)).length;
  return { type: 'settled', server, reached, all: members.length, hasOutsiders: members.length < frame.servers.length };
}
