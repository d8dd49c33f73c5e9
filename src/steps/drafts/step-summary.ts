/** Chooses what to say about a step of a Raft run: the moves in it, and the most important thing that they led to. */
import { type Entry, entriesBetween, type ServerId } from '../../engine/cluster-model';
import { isFaultOrRepair } from '../../engine/outline/run-changes';
import { EMPTY_LOG } from '../../engine/raft/log';
import type { Microseconds, Transition } from '../../engine/sim';
import { NOOP_TEXT } from '../../engine/sim/raft-cluster';
import { becameLeader, leaderSteppedDown } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { deletedEntries } from '../../engine/trace/harm';
import { hasMajority, isHealthy, isUp, leadersOf, reachesMajority } from '../../engine/trace/reach';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { StepFact } from '../../i18n/draft-text-params';
import type { Situation } from '../../i18n/situation-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { namingSites } from '../narration/across-sites';
import { election } from '../narration/elections';
import { followsRules } from '../narration/per-action';
import { readResult, readUnderWay } from '../narration/reads';
import { violationIn } from '../narration/situation';
import { brokenLink, routine, withoutOneLeader } from '../narration/standing';
import { heldBack, holdersOf, holds, overwriting, writeOf } from '../narration/writes';

export type SummaryPart = Situation | StepFact;

interface Step {
  readonly trace: Trace;
  readonly from: Microseconds;
  readonly before: Frame;
  readonly frame: Frame;
  readonly events: readonly Transition[];
  readonly isBackground: (entry: Entry) => boolean;
}

const idsOf = (servers: readonly ServerView[]) => servers.map(({ id }) => id);
/** A server that joins during the step had nothing before it. */
const wasIn = ({ before }: Step, { id }: ServerView): Pick<ServerView, 'log' | 'commitIndex'> =>
  before.servers[id - 1] ?? { log: EMPTY_LOG, commitIndex: 0 };

const nameOf = (entry: Entry): string | null => {
  const write = entry.command.type === 'opaque' ? entry.command.text : writeOf(entry);
  return write === NOOP_TEXT || write === '' ? null : write;
};

/** What was done to the servers and the network, as far as it still holds at the end of the step. */
function movesIn(step: Step): SummaryPart[] {
  const { before, frame, events } = step;
  const actions = events.flatMap(({ action }) => (action && isFaultOrRepair(action) ? action : []));
  const targets = (type: string, status?: ServerView['status']) =>
    frame.servers.filter(
      (one) =>
        (status ?? one.status) === one.status &&
        actions.some((action) => action.type === type && 'server' in action && action.server === one.id),
    );
  const changes = (
    [
      ['crash', 'crashed'],
      ['pause', 'paused'],
      ['wipe', undefined],
      ['restart', 'up'],
      ['resume', 'up'],
    ] as const
  ).flatMap(([change, status]): StepFact[] => {
    const servers = targets(change, status);
    const site = frame.network.sites?.find((one) => `${one.servers}` === `${idsOf(servers)}`)?.name;
    const wasLeader = servers.length === 1 && status !== 'up' && `${idsOf(leadersOf(before))}` === `${servers[0].id}`;
    return servers.length === 0 ? [] : [{ type: 'statusChange', change, servers: idsOf(servers), site, wasLeader }];
  });
  const last = actions.findLast(({ type }) => !['crash', 'pause', 'wipe', 'restart', 'resume'].includes(type));
  return [...changes, ...(last ? networkChange(last, before, frame) : [])];
}

function networkChange(action: NonNullable<Transition['action']>, before: Frame, frame: Frame): SummaryPart[] {
  const { groups } = frame.network;
  if (isHealthy(frame)) return isHealthy(before) ? [] : [{ type: 'reconnected', servers: null }];
  if (action.type === 'isolate') return [{ type: 'cutOff', servers: [action.server], sides: 2 }];
  if (action.type === 'rejoin') return [{ type: 'reconnected', servers: [action.server] }];
  if (action.type === 'cut')
    return [brokenLink(frame, action.from, action.to) ?? []].flat().map((one) => ({ ...one, unled: null }));
  if ('from' in action)
    return [{ type: 'linkChange', change: action.type as 'hold', from: action.from, to: action.to }];
  const sides = [...new Set(groups)].map((group) => idsOf(frame.servers).filter((id) => groups[id - 1] === group));
  const [smallest] = sides.sort((a, b) => a.length - b.length);
  return sides.length > 1 ? [{ type: 'cutOff', servers: smallest, sides: sides.length }] : [];
}

/** Where an entry stands: who has it, and whether its leader has committed it. */
function standingOf(step: Step, leader: ServerView, entry: Entry, appended: number): StepFact & { type: 'replicated' } {
  const { frame, trace } = step;
  const holders = holdersOf(frame, entry);
  const isCommitted = committedEntries(trace, frame).some((last) => holds(last, entry));
  const isOnMajority = hasMajority(frame, leader, (one) => holders.includes(one));
  const isOwn = leader.role === 'leader' && leader.term === entry.term;
  const gotIt = ({ id }: ServerView) =>
    step.events.some(
      ({ server, flight, before, after }) =>
        server === id &&
        flight?.packet.from === leader.id &&
        before &&
        after &&
        !holds(before.log, entry) &&
        holds(after.log, entry),
    );
  const outcome = () => {
    if (!isCommitted && isOnMajority) return isOwn ? 'unconfirmed' : null;
    if (!isCommitted) return isOwn && isUp(leader) && !reachesMajority(frame, leader) ? 'noMajority' : 'tooFew';
    if (leader.commitIndex < entry.index || wasIn(step, leader).commitIndex >= entry.index) return null;
    return isOwn && isOnMajority ? 'onMajority' : 'commits';
  };
  return {
    type: 'replicated',
    leader: leader.id,
    write: nameOf(entry),
    index: entry.index,
    term: entry.term,
    appended,
    copiedTo: idsOf(holders.filter((one) => one !== leader && gotIt(one))),
    copies: holders.length,
    all: leader.configuration.voters.length,
    outcome: outcome(),
  };
}

/** The reader's own writes in the step. */
function appending(step: Step) {
  const appends = step.events.flatMap(({ rules, after, server }) =>
    rules.includes('acceptCommand') && after && !step.isBackground(after.log) && writeOf(after.log) !== NOOP_TEXT
      ? { entry: after.log, server: server as ServerId }
      : [],
  );
  const last = appends.at(-1);
  const leader = last && step.frame.servers[last.server - 1];
  if (!last || !leader || !holds(leader.log, last.entry)) return [];
  return [standingOf(step, leader, last.entry, appends.filter(({ server }) => server === last.server).length)];
}

/** The entries that followers got, or that a leader committed, apart from what goes on in the background. */
function spreading(step: Step): SummaryPart[] {
  for (const leader of leadersOf(step.frame)) {
    const old = wasIn(step, leader);
    const isNews = (entry: Entry) =>
      (entry.index > old.commitIndex && entry.index <= leader.commitIndex) ||
      holdersOf(step.frame, entry).some((one) => !holds(wasIn(step, one).log, entry));
    const news = entriesBetween(leader.log, Math.max(1, leader.log.index - 20), leader.log.index).filter(isNews);
    const entry =
      news.findLast((one) => holds(old.log, one) && nameOf(one) !== null) ??
      news.findLast((one) => holds(old.log, one));
    const told = entry && standingOf(step, leader, entry, 0);
    if (told && (told.copiedTo.length > 0 || told.outcome === 'commits' || told.outcome === 'onMajority'))
      return [told];
  }
  return [];
}

function overwrites(step: Step): SummaryPart[] {
  const { trace, frame } = step;
  const losses = step.events.flatMap(({ kind, before, after, server, flight }) =>
    kind === 'deliver' && before && after && flight
      ? deletedEntries(before.log, after.log).map((entry) => ({
          entry,
          server: server as ServerId,
          by: flight.packet.from,
        }))
      : [],
  );
  const leader = losses.at(-1)?.by;
  if (leader === undefined) return [];
  const own = losses.filter(({ by }) => by === leader);
  const entries = [...new Map(own.map(({ entry }) => [`${entry.index} ${entry.term}`, entry])).values()];
  const wasCommitted = entries.some((entry) => committedEntries(trace, frame).some((last) => holds(last, entry)));
  const servers = [...new Set(own.map(({ server }) => server))].sort();
  const isSafe = !wasCommitted && followsRules(trace, frame);
  return [{ type: 'overwritten', leader, servers, writes: entries.map(nameOf), isSafe }];
}

function winning(step: Step): SummaryPart[] {
  const { trace, frame, events } = step;
  const win = events.findLast(becameLeader);
  if (!win?.server || !win.after) return [];
  const { server: id, after } = win;
  const voters = frame.servers.filter((one) => one.id !== id && one.term === after.currentTerm && one.votedFor === id);
  const byVotes = isLatest(frame, after.currentTerm) && voters.length + 1 < frame.servers.length ? idsOf(voters) : [];
  const rivals = leadersOf(frame).filter((one) => one.term < after.currentTerm);
  const doomed = followsRules(trace, frame) ? overwriting(trace, frame, step.from) : null;
  // A vote needs explaining if the voter has an entry that the winner lacks.
  const outdone = events.find(
    ({ before: was, after: is, flight }) =>
      flight?.packet.type === 'RequestVote' &&
      flight.packet.from === id &&
      is?.currentTerm === after.currentTerm &&
      is.votedFor === id &&
      was &&
      !holds(after.log, was.log) &&
      was.log.term < (win.before?.log.term ?? 0),
  );
  const isExplained = outdone?.server && followsRules(trace, frame);
  return [
    { type: 'won', server: id, term: after.currentTerm, voters: byVotes, outdone: isExplained ? outdone.server : null },
    ...(doomed ? [doomed] : rivals.length > 0 ? [{ type: 'stillLeads', servers: idsOf(rivals).sort() } as const] : []),
  ];
}

/** Whether no server has moved past a term, which would have erased its vote in it. */
const isLatest = ({ servers }: Frame, term: number) => servers.every((one) => one.term <= term);

function losing(step: Step): SummaryPart[] {
  const { trace, frame, events } = step;
  const sent = events.flatMap((one) =>
    one.events.flatMap((event) => (event.type === 'send' ? event.flight.packet : [])),
  );
  const ran = frame.servers.filter(
    ({ id, role }) =>
      sent.some(({ type, from }) => from === id && (type === 'RequestVote' || type === 'PreVote')) ||
      (role === 'candidate' && events.some(({ kind, server }) => kind === 'electionTimeout' && server === id)),
  );
  if (ran.length === 0) return [];
  const voting = election(trace, frame);
  if (voting?.type === 'splitVote') return [voting];
  if (voting?.type === 'staleCandidate' && isLatest(frame, voting.term)) return [{ ...voting, deposed: undefined }];
  const usual = routine(trace, frame);
  if (usual.type === 'termClimbs' || usual.type === 'termStays') return [usual];
  const last = ran.reduce((a, b) => (b.term > a.term ? b : a));
  if (last.role !== 'candidate') return [{ type: 'unelected', server: last.id }];
  return [running(last)];
}

function running({ id, term, votes, configuration }: ServerView): SummaryPart {
  const received = votes?.filter((vote) => vote === 'granted').length ?? null;
  return { type: 'running', server: id, term, votes: received, all: configuration.voters.length };
}

/** Says so if a retry has put its write in the log again, which would otherwise seem to run twice. */
function repeating({ trace, frame }: Step, server: ServerId): SummaryPart[] {
  const { log, role } = frame.servers[server - 1];
  const { command } = log;
  const isRepeat = ({ command: other }: Entry) =>
    command.type === 'client' &&
    other.type === 'client' &&
    other.client === command.client &&
    other.serial === command.serial;
  const write = nameOf(log);
  return role === 'leader' &&
    write &&
    followsRules(trace, frame) &&
    entriesBetween(log, 1, log.index - 1).some(isRepeat)
    ? [{ type: 'repeated', server, write }]
    : [];
}

/** Says so if the script cut the step short, by dropping every reply to a server or its answer to the client. */
function cutShort({ events }: Step): SummaryPart[] {
  const dropped = events.flatMap((one) =>
    one.events.flatMap((event) => (event.type === 'lose' && one.action?.type === 'drop' ? event.flight.packet : [])),
  );
  const arrived = events.flatMap(({ kind, flight }) => (kind === 'deliver' && flight ? flight.packet : []));
  const answer = dropped.find(({ type }) => type === 'ClientResponse');
  if (answer && arrived.every(({ type }) => type !== answer.type))
    return [{ type: 'lost', server: answer.from, what: 'answer' }];
  const isReply = ({ type }: { readonly type: string }) => type.endsWith('Response') && type !== 'ClientResponse';
  const reply = dropped.find(isReply);
  return reply && !arrived.some(isReply) ? [{ type: 'lost', server: reply.to, what: 'replies' }] : [];
}

function steppingDown({ frame, events }: Step): SummaryPart[] {
  const last = events.findLast((one) => one.action === null && leaderSteppedDown(one));
  if (!last?.server || !last.after || !last.before || frame.servers[last.server - 1].role === 'leader') return [];
  const term = last.after.currentTerm;
  return [
    term > last.before.currentTerm
      ? { type: 'deposed', server: last.server, term }
      : { type: 'resigned', server: last.server },
  ];
}

/** What to say if nothing has happened, as when a scene starts from a table. */
function stateOf(frame: Frame): SummaryPart {
  const [leader] = leadersOf(frame);
  if (leader) return { type: 'leads', server: leader.id, term: leader.term };
  const [candidate] = frame.servers.filter(({ role }) => role === 'candidate').sort((a, b) => b.term - a.term);
  return candidate ? running(candidate) : { type: 'leaderless', fallen: null, isPaused: false, hadLeader: true };
}

/**
 * The sentences for the step after `from`, up to and including `at`. None depends on timing, so they stay true if the
 * step is replayed with other delays.
 *
 * @param isBackground whether an entry is an automatic write, which isn't worth a sentence
 */
export function summaryOfStep(
  trace: Trace,
  from: Microseconds,
  at: Microseconds,
  isBackground: (entry: Entry) => boolean = () => false,
): SummaryPart[] {
  const [before, frame] = [frameAt(trace, from), frameAt(trace, at)];
  const step = { trace, from, before, frame, events: transitionsBetween(trace as RaftTrace, from, at), isBackground };
  const violation = followsRules(trace, frame) ? null : violationIn(trace, frame);
  const isNew = violation && (from === at || violation.type !== violationIn(trace, before)?.type);
  const isRead = step.events.some(({ action }) => action && 'operation' in action && action.operation.type === 'read');
  const read = isRead ? (readResult(trace, frame, from) ?? readUnderWay(trace, frame, from)) : null;
  const [moves, won, deposed, overwritten] = [movesIn, winning, steppingDown, overwrites].map((find) => find(step));
  const appended = appending(step);
  const held = heldBack(trace, frame);
  const isHeldNews = held && JSON.stringify(held) !== JSON.stringify(heldBack(trace, before));
  const afterWin = (parts: readonly SummaryPart[]) => (parts.length > 0 ? [...won.slice(0, 1), ...parts] : []);
  const outcomes: SummaryPart[][] = [
    afterWin(isNew ? [violation] : []),
    read ? [read] : [],
    afterWin(overwritten.length > 0 && won.length === 0 ? [...deposed, ...overwritten] : overwritten),
    afterWin(isHeldNews ? [held] : []),
    // A write that another server's win has overtaken came first.
    appended.some(({ term }) => term < (step.events.findLast(becameLeader)?.after?.currentTerm ?? 0))
      ? [...appended, ...won.slice(0, 1)]
      : afterWin(appended),
    won,
    [...losing(step), ...deposed],
    spreading(step),
  ];
  const outcome = outcomes.find((parts) => parts.length > 0) ?? [];
  const standing = withoutOneLeader(trace, frame);
  const isStalled = standing?.type === 'tooFewUp' || standing?.type === 'noMajority';
  const retries = step.events.flatMap(({ action }) =>
    action?.type === 'retryRequest' ? ({ type: 'retried', server: action.to } as const) : [],
  );
  const parts = [
    ...moves,
    ...retries.slice(-1),
    ...(outcome.length === 0 && isStalled ? [standing] : outcome),
    ...retries.slice(-1).flatMap(({ server }) => repeating(step, server)),
    ...cutShort(step),
  ];
  const fallback = standing ?? stateOf(frame);
  return (parts.length > 0 ? parts : [fallback]).map((part) =>
    part.type === 'cutOff' || part.type === 'brokenLink' ? namingSites(frame, part) : part,
  );
}
