/** Chooses what to say about a step of a Raft run: each move in turn, and the most important thing that it led to. */
import { type Entry, entriesBetween, type Operation, type ServerId } from '../../engine/cluster-model';
import { type FaultOrRepair, isFaultOrRepair } from '../../engine/outline/run-changes';
import { EMPTY_LOG } from '../../engine/raft/log';
import type { Microseconds, Transition } from '../../engine/sim';
import { formatOperation, isReadOperation } from '../../engine/sim/operation-text';
import { NOOP_TEXT } from '../../engine/sim/raft-cluster';
import { becameLeader, leaderSteppedDown } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, MessageView, ServerView } from '../../engine/trace/frame-types';
import { deletedEntries } from '../../engine/trace/harm';
import { hasMajority, isUp, leadersOf, reachesMajority } from '../../engine/trace/reach';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { StepFact } from '../../i18n/draft-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { election } from '../narration/elections';
import { followsRules } from '../narration/per-action';
import { readResult, readUnderWay } from '../narration/reads';
import { violationIn } from '../narration/situation';
import { routine, withoutOneLeader } from '../narration/standing';
import { heldBack, holdersOf, holds, overwriting, writeOf } from '../narration/writes';
import { delaysIn, holdsLateMessage, releasedIn } from './late-facts';
import { movesAmong, type SummaryPart, summaryOfActions } from './step-moves';

/** A sentence, with the part of its step that it's about. It speaks of the cluster as it is at the end of that part. */
export interface DraftSentence {
  readonly part: SummaryPart;
  readonly from: Microseconds;
  readonly at: Microseconds;
  /** Set if it tells what only the original run shows. Its times are then the run's. */
  readonly isOfRun?: true;
}

/** What a step's story leaves out. */
export interface Unmentioned {
  /** Whether an entry is an automatic write. */
  readonly isBackground: (entry: Entry) => boolean;
  /** The servers whose failed elections go on in the background. */
  readonly climbers: readonly ServerId[];
  /** The keys of the flights that a scenario drops without drawing them, such as those that count as unsent. */
  readonly untold: readonly number[];
}

/** A step, or the part of one from a move to the next. */
interface Step extends Unmentioned {
  readonly trace: Trace;
  readonly from: Microseconds;
  readonly before: Frame;
  readonly frame: Frame;
  readonly events: readonly Transition[];
}

const idsOf = (servers: readonly ServerView[]) => servers.map(({ id }) => id);
/** A server that joins during the step had nothing before it. */
const wasIn = ({ before }: Step, { id }: ServerView): Pick<ServerView, 'log' | 'commitIndex'> =>
  before.servers[id - 1] ?? { log: EMPTY_LOG, commitIndex: 0 };

const nameOf = (entry: Entry): string | null => {
  if (entry.command.type === 'client' && isReadOperation(entry.command.operation)) return null;
  const write = entry.command.type === 'opaque' ? entry.command.text : writeOf(entry);
  return write === NOOP_TEXT || write === '' ? null : write;
};

/** Where an entry stands: who has it, and whether its leader has committed it. */
function standingOf(
  step: Step,
  leader: ServerView,
  entry: Entry,
  appended: readonly Entry[] = [],
): StepFact & { type: 'replicated' } {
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
    if (!holds(leader.log, entry)) return null;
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
    appended: appended.length,
    previousWrite: appended.length === 2 ? nameOf(appended[0]) : null,
    copiedTo: idsOf(holders.filter((one) => one !== leader && gotIt(one))),
    copies: holders.length,
    all: leader.configuration.voters.length,
    outcome: outcome(),
  };
}

/** The reader's own writes in the step, for each leader that appended some. */
function appending(step: Step) {
  const appends = step.events.flatMap(({ rules, after, server }) =>
    rules.includes('acceptCommand') && after && !step.isBackground(after.log) && writeOf(after.log) !== NOOP_TEXT
      ? { entry: after.log, server: server as ServerId }
      : [],
  );
  return [...new Set(appends.map(({ server }) => server))].map((id) => {
    const own = appends.flatMap(({ server, entry }) => (server === id ? entry : []));
    return standingOf(step, step.frame.servers[id - 1], own[own.length - 1], own);
  });
}

/** The entries that followers got, or that a leader committed, apart from what goes on in the background. */
function spreading(step: Step): SummaryPart[] {
  for (const leader of leadersOf(step.frame)) {
    const old = wasIn(step, leader);
    const isNews = (entry: Entry) =>
      !step.isBackground(entry) &&
      ((entry.index > old.commitIndex && entry.index <= leader.commitIndex) ||
        holdersOf(step.frame, entry).some((one) => !holds(wasIn(step, one).log, entry)));
    const news = entriesBetween(leader.log, Math.max(1, leader.log.index - 20), leader.log.index).filter(isNews);
    const entry =
      news.findLast((one) => holds(old.log, one) && nameOf(one) !== null) ??
      news.findLast((one) => holds(old.log, one));
    const told = entry && standingOf(step, leader, entry);
    if (told && (told.copiedTo.length > 0 || told.outcome === 'commits' || told.outcome === 'onMajority'))
      return [told];
  }
  return [];
}

/** The entry that followers got from a leader that had already crashed. */
function arriving({ events, frame, isBackground }: Step): SummaryPart[] {
  const arrivals = events.flatMap(({ kind, flight, server, before, after }) => {
    const packet = kind === 'deliver' ? flight?.packet : undefined;
    const isLate = packet?.type === 'AppendEntries' && frame.servers[packet.from - 1].status === 'crashed';
    return isLate && server && before && after && !holds(before.log, after.log) ? { server, entry: after.log } : [];
  });
  const entry = arrivals.at(-1)?.entry;
  if (entry === undefined || isBackground(entry)) return [];
  const servers = arrivals.flatMap((one) => (holds(one.entry, entry) ? one.server : [])).sort();
  return [{ type: 'arrived', write: nameOf(entry), index: entry.index, term: entry.term, servers }];
}

/** The followers that learned of a commit. */
function spreadingCommit({ events, frame }: Step): SummaryPart[] {
  const lessons = events.flatMap(({ flight, server, before, after }) =>
    flight?.packet.type === 'AppendEntries' && server && before && after && after.commitIndex > before.commitIndex
      ? { server, leader: flight.packet.from, index: after.commitIndex }
      : [],
  );
  const last = lessons.at(-1);
  if (last === undefined) return [];
  const { leader, index } = last;
  const servers = lessons.flatMap((one) => (one.leader === leader && one.index === index ? one.server : [])).sort();
  const [entry] = entriesBetween(frame.servers[last.server - 1].log, index, index);
  return [{ type: 'commitSpread', leader, index, write: entry ? nameOf(entry) : null, servers }];
}

/** The writes that became committed, apart from one that another of these sentences calls committed. */
function committing({ trace, before, frame, events, isBackground }: Step, told: readonly SummaryPart[]) {
  const [old, now] = [before, frame].map((one) => committedEntries(trace, one));
  const [known, last] = [old, now].map((entries) => entries.toSorted((a, b) => b.index - a.index).at(0));
  if (last === undefined) return null;
  const said = told.flatMap((part) =>
    part.type === 'replicated' && (part.outcome === 'onMajority' || part.outcome === 'commits') ? part.index : [],
  );
  // With a rule off, a leader's commitIndex can already cover an entry that it appends later.
  const commitOf = (index: number) =>
    events.find(
      ({ before: was, after }) =>
        was &&
        after &&
        [was.role, after.role].includes('leader') &&
        was.commitIndex < index &&
        index <= after.commitIndex,
    );
  const entries = entriesBetween(last, (known?.index ?? 0) + 1, last.index).filter(
    (entry) => nameOf(entry) !== null && !isBackground(entry) && !said.includes(entry.index) && commitOf(entry.index),
  );
  if (entries.length === 0) return null;
  const previous = told.at(-1);
  const isEarlier =
    previous?.type === 'replicated' &&
    said.includes(previous.index) &&
    entries.every(({ index }) => index < previous.index);
  const isAlso = isEarlier && entries.every(({ index }) => commitOf(index) === commitOf(previous.index));
  const writes = entries.flatMap((entry) => nameOf(entry) ?? []);
  const at = commitOf(entries[entries.length - 1].index)?.at ?? frame.time;
  return { part: { type: 'writesCommitted', writes, isEarlier, isAlso } as const, at };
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
  // A vote that's lost or still in flight has no part in the win.
  const hasArrived = (voter: ServerView) =>
    frame.servers[id - 1].votes?.[voter.id - 1] === 'granted' ||
    events.some(
      ({ kind, flight }) =>
        kind === 'deliver' &&
        flight?.packet.type === 'RequestVoteResponse' &&
        flight.packet.from === voter.id &&
        flight.packet.to === id &&
        flight.packet.term === after.currentTerm,
    );
  const isNotAll = isLatest(frame, after.currentTerm) && voters.length + 1 < frame.servers.length;
  const byVotes = isNotAll ? idsOf(voters.filter(hasArrived)) : [];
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
  if (ran.every(({ id }) => step.climbers.includes(id))) return [];
  const voting = election(trace, frame);
  const isAlone = ran.length === 1 && ran[0].role === 'candidate';
  if (voting?.type === 'splitVote') return isAlone ? [inPassing(running(ran[0])), voting] : [voting];
  if (voting?.type === 'staleCandidate' && isLatest(frame, voting.term)) return [{ ...voting, deposed: undefined }];
  const usual = routine(trace, frame);
  const was = step.before.servers.at(ran[0].id - 1);
  const isFirstTry = isAlone && was?.role === 'follower' && ran[0].term === was.term + 1;
  if ((usual.type === 'termClimbs' && !isFirstTry) || usual.type === 'termStays') return [usual];
  const last = ran.reduce((a, b) => (b.term > a.term ? b : a));
  if (last.role !== 'candidate') return [{ type: 'unelected', server: last.id }];
  return [running(last)];
}

function running({ id, term, votes, configuration }: ServerView): SummaryPart {
  const received = votes?.filter((vote) => vote === 'granted').length ?? null;
  return { type: 'running', server: id, term, votes: received, all: configuration.voters.length };
}

/** The votes that the picture shows as cast in this step, although their candidates haven't counted them. */
function votesInFlight({ frame, events }: Step): (StepFact & { type: 'votesInFlight' })[] {
  const candidates = frame.servers.filter((one) => one.role === 'candidate' && isUp(one));
  return candidates.flatMap(({ id, term, votes }) => {
    const isComing = ({ from, to, message, dropReason, phase }: MessageView, voter: ServerId) =>
      from === voter &&
      to === id &&
      message.type === 'RequestVoteResponse' &&
      'term' in message &&
      message.term === term &&
      dropReason === null &&
      phase !== 'held';
    const voters = frame.servers.filter(
      (one) =>
        one.term === term &&
        one.votedFor === id &&
        votes?.[one.id - 1] !== 'granted' &&
        frame.messages.some((message) => isComing(message, one.id)),
    );
    const isNews = events.some(
      ({ server, flight }) => flight?.packet.type === 'RequestVote' && voters.some((one) => one.id === server),
    );
    return isNews ? { type: 'votesInFlight', server: id, voters: idsOf(voters) } : [];
  });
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
function cutShort({ events, untold }: Step): SummaryPart[] {
  const dropped = events.flatMap((one) =>
    one.events.flatMap((event) =>
      event.type === 'lose' && one.action?.type === 'drop' && !untold.includes(event.flight.key)
        ? event.flight.packet
        : [],
    ),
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

/** The request that a transition's action sends, and the entry that it becomes in these events, if any. */
function requestIn({ action, events: own }: Transition, events: readonly Transition[]) {
  const invoked = own.find((one) => one.type === 'invoke');
  if (!action || !('operation' in action) || !invoked) return null;
  const entry = events.find(({ rules, after }) => {
    const command = rules.includes('acceptCommand') ? after?.log.command : undefined;
    return command?.type === 'client' && command.client === invoked.client && command.serial === invoked.serial;
  })?.after?.log;
  const server = 'server' in action ? action.server : own.find((one) => one.type === 'send')?.flight.packet.to;
  return { operation: action.operation, server, entry };
}

/** Tells of a transition's request, unless `isTold` says that another sentence covers it. */
function requesting(step: Step, move: Transition, isTold: (entry: Entry | undefined) => boolean): SummaryPart[] {
  const { action } = move;
  if (action?.type === 'retryRequest') return [{ type: 'retried', server: action.to }];
  if (action?.type === 'transfer') return [{ type: 'transferring', server: action.server, to: action.to }];
  const request = requestIn(move, step.events);
  if (!request?.server || isTold(request.entry) || (request.entry && step.isBackground(request.entry))) return [];
  const { operation, server } = request;
  const write = isReadOperation(operation) ? null : formatOperation(operation);
  return write === NOOP_TEXT ? [] : [{ type: 'requested', server, write, key: operation.key }];
}

const isAskedFor = ({ run }: Trace, operation: Operation) =>
  run.actions.some(({ action }) => 'operation' in action && action.operation === operation);

/** The requests that somebody asked for, and whose last stop was a server that isn't the leader. */
function rejecting({ events, trace }: Step) {
  const arrivals = new Map(
    events.flatMap((event) => {
      const packet = event.kind === 'deliver' ? event.flight?.packet : undefined;
      return packet?.type === 'ClientRequest' ? [[packet.command.operation, event] as const] : [];
    }),
  );
  return [...arrivals].flatMap(([operation, { at, server, rules, after }]) => {
    const write = isReadOperation(operation) ? null : formatOperation(operation);
    const isRejected = rules.includes('redirectClient') && after?.role !== 'leader';
    return server && isRejected && isAskedFor(trace, operation)
      ? { part: { type: 'rejected', server, write } as const, at }
      : [];
  });
}

/** Says so if a request that somebody asked for finds its server crashed. */
function unreceived({ events, trace }: Step): SummaryPart[] {
  const lost = events
    .flatMap((one) => one.events)
    .findLast(
      (one) =>
        one.type === 'lose' &&
        one.reason === 'crashed' &&
        one.flight.packet.type === 'ClientRequest' &&
        isAskedFor(trace, one.flight.packet.command.operation),
    );
  return lost?.type === 'lose' ? [{ type: 'lost', server: lost.flight.packet.to, what: 'request' }] : [];
}

/** When the event that a sentence tells of happened. One that describes the outcome comes after all events. */
function timeOf(part: SummaryPart, { events, frame }: Step): Microseconds {
  const isIt = (one: Transition) => {
    if (part.type === 'won') return becameLeader(one);
    if (part.type === 'deposed' || part.type === 'resigned') return leaderSteppedDown(one);
    if (part.type === 'replicated')
      return part.appended > 0 && one.rules.includes('acceptCommand') && one.server === part.leader;
    if (part.type !== 'overwritten' || one.kind !== 'deliver' || !one.before || !one.after) return false;
    return deletedEntries(one.before.log, one.after.log).length > 0;
  };
  return events.findLast(isIt)?.at ?? frame.time + 1;
}

/** What happened between one move and the next, apart from the faults and repairs themselves. */
function outcomeOf(step: Step, isLast: boolean): SummaryPart[] {
  const { trace, from, before, frame, events } = step;
  const violation = followsRules(trace, frame) ? null : violationIn(trace, frame);
  const isNew = violation && (from === frame.time || violation.type !== violationIn(trace, before)?.type);
  const isRead = events.some(({ action }) => action && 'operation' in action && isReadOperation(action.operation));
  const hasArrived = events.some(({ kind, flight }) => kind === 'deliver' && flight?.packet.type === 'ClientRequest');
  const read = isRead
    ? (readResult(trace, frame, from) ?? (isLast && hasArrived ? readUnderWay(trace, frame, from) : null))
    : null;
  const [won, deposed, overwritten] = [winning, steppingDown, overwrites].map((find) => find(step));
  const appended = appending(step).filter(({ write, appended }) => !isRead || write !== null || appended > 1);
  const held = heldBack(trace, frame);
  const isHeldNews = held && JSON.stringify(held) !== JSON.stringify(heldBack(trace, before));
  const afterWin = (parts: readonly SummaryPart[]) => (parts.length > 0 ? [...won.slice(0, 1), ...parts] : []);
  const replaced = overwritten.length > 0 && won.length === 0 ? [...deposed, ...overwritten] : overwritten;
  const outcomes: SummaryPart[][] = [
    afterWin(isNew ? [violation] : []),
    afterWin(read ? [...replaced, read] : replaced),
    afterWin(isHeldNews ? [held] : []),
    appended.length > 0 ? won.slice(0, 1) : won,
    [...losing(step), ...deposed],
    appended.length > 0 || isRead ? [] : spreading(step),
    appended.length > 0 ? [] : arriving(step),
  ];
  const outcome = [...appended, ...(outcomes.find((parts) => parts.length > 0) ?? [])];
  const retry = events.findLast(({ action }) => action?.type === 'retryRequest')?.action;
  const isTold = (entry?: Entry) => read !== null || (!isRead && appended.some(({ term }) => term === entry?.term));
  const timed = [
    ...events.flatMap((move) => requesting(step, move, isTold).map((part) => ({ part, at: move.at }))),
    ...rejecting(step),
    ...outcome.map((part) => ({ part, at: timeOf(part, step) })),
  ];
  const told = timed.sort((a, b) => a.at - b.at).map(({ part }) => part);
  // A read is answered only after the writes before it are committed.
  const place = read && told.includes(read) ? told.indexOf(read) : told.length;
  const commit = committing(step, told.slice(0, place));
  const later = timed.findIndex(({ part, at }) => commit && part.type === 'overwritten' && at > commit.at);
  return [
    ...(commit ? told.toSpliced(later < 0 || commit.part.isEarlier ? place : later, 0, commit.part) : told),
    ...(appended.length > 0 || read ? [] : unreceived(step)),
    ...(retry?.type === 'retryRequest' ? repeating(step, retry.to) : []),
    ...cutShort(step),
  ];
}

/** Completes a list of the servers that a write was replicated to, if others got it later in the step. */
function storingToo({ before, frame }: Step, told: readonly SummaryPart[]): SummaryPart[] {
  const last = told.findLast((part) => part.type === 'replicated' && part.copiedTo.length > 0);
  if (last?.type !== 'replicated' || last.write === null) return [];
  const named = told.flatMap((part) =>
    part.type === 'replicated' ? [part.leader, ...part.copiedTo] : part.type === 'arrived' ? part.servers : [],
  );
  const has = ({ servers }: Frame, id: ServerId) => holds(servers[id - 1]?.log ?? EMPTY_LOG, last);
  const servers = idsOf(frame.servers).filter((id) => has(frame, id) && !has(before, id) && !named.includes(id));
  return servers.length > 0 ? [{ type: 'alsoStored', write: last.write, servers }] : [];
}

/** Whether a sentence about an election adds nothing to the picture before the step, or to the sentences after it. */
function isRedundant(part: SummaryPart, later: readonly DraftSentence[], before: Frame): boolean {
  if (part.type === 'staleCandidate' || part.type === 'splitVote')
    return later.some((one) => JSON.stringify(one.part) === JSON.stringify(part));
  if (part.type !== 'running' || part.votes !== null) return false;
  const [was, next] = [before.servers.at(part.server - 1), later.at(0)?.part];
  const isKnown = was?.role === 'candidate' && was.term === part.term && next !== undefined;
  return isKnown || (next?.type === 'won' && next.server === part.server && next.term === part.term);
}

/** Leaves out how far an uncommitted entry or an election has come, which the end of the step may contradict. */
function inPassing(part: SummaryPart): SummaryPart {
  if (part.type === 'running') return { ...part, votes: null };
  return part.type === 'replicated' && (part.outcome === 'tooFew' || part.outcome === 'unconfirmed')
    ? { ...part, outcome: null }
    : part;
}

/**
 * The sentences for the step after `from`, up to and including `at`, in the order of its events. None depends on
 * timing, so they stay true if the step is replayed with other delays.
 *
 * @param isToldAlready whether the caption has other sentences, so that it needs none if nothing happens
 */
export function summaryOfStep(
  trace: Trace,
  from: Microseconds,
  at: Microseconds,
  unmentioned: Unmentioned,
  isToldAlready = false,
): DraftSentence[] {
  const frames = new Map<Microseconds, Frame>();
  const frameOf = (time: Microseconds) => {
    const frame = frames.get(time) ?? frameAt(trace, time);
    frames.set(time, frame);
    return frame;
  };
  const between = (start: Microseconds, end: Microseconds): Step => ({
    ...unmentioned,
    trace,
    from: start,
    before: frameOf(start),
    frame: frameOf(end),
    events: transitionsBetween(trace as RaftTrace, start, end),
  });
  const whole = between(from, at);
  const moves = movesAmong(whole.events, (move) => {
    if (holdsLateMessage(trace, move)) return true;
    const entry = requestIn(move, whole.events)?.entry;
    return entry !== undefined && (unmentioned.isBackground(entry) || writeOf(entry) === NOOP_TEXT);
  });
  const starts = [from, ...moves.map((move) => move.at - 1)];
  const sentences: DraftSentence[] = [];
  const coming = votesInFlight(whole);
  const isOverruled = (part: SummaryPart) =>
    part.type === 'running' && coming.some(({ server }) => server === part.server);
  // Faults or repairs of one type share a sentence if nothing comes between them.
  let waiting: { readonly action: FaultOrRepair; readonly at: Microseconds }[] = [];
  for (const [i, start] of starts.entries()) {
    const [move, next, end] = [moves[i - 1], moves.at(i), starts[i + 1] ?? at];
    const outcome = next && start === end ? [] : outcomeOf(between(start, end), !next);
    if (move?.action && isFaultOrRepair(move.action)) waiting.push({ action: move.action, at: move.at });
    const type = waiting.at(0)?.action.type;
    if (type && (outcome.length > 0 || next?.action?.type !== type || type === 'partition')) {
      const span = { from: waiting[0].at - 1, at: move.at };
      const parts = summaryOfActions(
        waiting.map(({ action }) => action),
        frameOf(span.from),
        frameOf(span.at),
      );
      const released = type === 'release' ? releasedIn(between(span.from, end)) : [];
      if (released.length > 0) sentences.push(...released.map((part) => ({ part, from: span.from, at: end })));
      else sentences.push(...parts.map((part) => ({ part, ...span })));
      waiting = [];
    }
    sentences.push(
      ...outcome.map((part) => ({ part: next || isOverruled(part) ? inPassing(part) : part, from: start, at: end })),
    );
  }
  const isIntroduced = (id: ServerId) =>
    whole.before.servers[id - 1]?.role === 'candidate' ||
    sentences.some(({ part }) => part.type === 'running' && part.server === id);
  const votes = coming.flatMap((part) =>
    isIntroduced(part.server) ? part : [inPassing(running(whole.frame.servers[part.server - 1])), part],
  );
  const stored = storingToo(
    whole,
    sentences.map(({ part }) => part),
  );
  sentences.push(...[...stored, ...votes, ...delaysIn(trace, from, whole.frame)].map((part) => ({ part, from, at })));
  const standing = withoutOneLeader(trace, whole.frame);
  const isStalled = standing?.type === 'tooFewUp' || standing?.type === 'noMajority';
  if (sentences.length === 0)
    return isToldAlready ? [] : [{ part: spreadingCommit(whole)[0] ?? standing ?? stateOf(whole.frame), from, at }];
  const isOnlyMoves = sentences.every(({ part }) =>
    ['statusChange', 'cutOff', 'brokenLink', 'reconnected'].includes(part.type),
  );
  if (isStalled && isOnlyMoves) return [...sentences, { part: standing, from: at, at }];
  return sentences.filter(({ part }, i) => !isRedundant(part, sentences.slice(i + 1), whole.before));
}
