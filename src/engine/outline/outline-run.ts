/** Divides a Raft run into the steps that a teacher would show, with one idea in each. */
import type { ServerId } from '../cluster-model';
import { type Bookmark, isLinkCut, type Microseconds, moveAt, type Run } from '../sim';
import { holdsEntry } from '../trace/harm';
import {
  appendsNoop,
  type Change,
  changesOfRun,
  factsBefore,
  type LocalRead,
  type Origin,
  REPAIRS,
  type RunChanges,
  wins,
} from './run-changes';

export interface OutlineStep {
  /** The step covers what happens after `from`, up to and including `at`. */
  readonly from: Microseconds;
  readonly at: Microseconds;
  readonly changes: readonly Change[];
  /** The cut-off servers that time out by themselves, while the step is about something else. */
  readonly climbers?: readonly ServerId[];
  readonly localReads?: readonly LocalRead[];
  readonly bookmark?: Bookmark;
}

export interface RunOutline extends RunChanges {
  /** The time of the picture that the first step starts from. */
  readonly opening: Microseconds;
  readonly steps: readonly OutlineStep[];
}

/** A scenario can have 100 scenes, and each step may need its own. */
export const MOST_STEPS = 80;

/** Changes that overlap in time, so that no instant between them is free of messages that matter. */
type Burst = readonly Change[];

function burstsOf(changes: readonly Change[], run: Run): Burst[] {
  const bursts: Change[][] = [];
  for (const change of changes) {
    // The actions of one move stay together, and so does everything that one drag causes.
    const move = change.origin?.type === 'action' || change.isByHand ? moveAt(run, change.at) : undefined;
    const since = move?.isReaders ? Math.min(move.at, change.since) : change.since;
    const burst = [change];
    while ((bursts.at(-1)?.at(-1)?.at ?? -1) >= since) burst.unshift(...(bursts.pop() as Change[]));
    bursts.push(burst);
  }
  return bursts;
}

/** Whether a change begins with a fault, a repair, or a request that somebody asked for. */
const isMove = ({ origin }: Change) =>
  origin !== undefined && (origin.type === 'append' ? !origin.isAutomatic : origin.type !== 'timeout');

/** Divides a burst before each move that interrupts it. Every part but the last ends with messages in flight. */
function dividedAtMoves(burst: Burst, run: Run): Burst[] {
  const parts: Change[][] = [];
  for (const [i, change] of burst.entries()) {
    const startsAt = change.origin?.type === 'action' ? (moveAt(run, change.at)?.at ?? change.at) : change.at;
    if (i === 0 || (isMove(change) && !change.isByHand && startsAt > burst[i - 1].at)) parts.push([]);
    parts[parts.length - 1].push(change);
  }
  return parts;
}

/**
 * What a burst is about. A `fault` or a `repair` has no effect yet, so it leads into the next idea. `background` is
 * what goes on by itself, such as automatic writes, and gets no step of its own.
 */
type Idea =
  | { readonly type: 'fault' | 'repair' | 'leaderDown' | 'rules' | 'background' | 'climb' | 'commitNews' }
  | { readonly type: 'election' | 'split' | 'write' | 'read' | 'spread' | 'effect'; readonly actor: ServerId | null };

const candidatesIn = (changes: Burst) =>
  changes.flatMap(({ origin }) => (origin?.type === 'timeout' ? origin.server : []));

const isRequest = (change: Change) => isMove(change) && 'server' in (change.origin as Origin);

function ideaOf(burst: Burst, all: RunChanges, run: Run): Idea {
  const origins = burst.flatMap(({ origin }) => origin ?? []);
  const { actor } = burst[0];
  if (origins.some(({ type }) => type === 'rules')) return { type: 'rules' };
  if (burst.every(({ server }) => server?.after.learnsCommit)) return { type: 'commitNews' };
  const request = burst.find(isRequest)?.origin;
  const stops = burst.some(({ server }) => server?.before.role === 'leader' && server.after.status !== 'up');
  if (stops) return { type: 'leaderDown' };
  if (request && 'server' in request)
    return { type: request.type === 'read' ? 'read' : 'write', actor: request.server };
  const winner = burst.find(wins)?.server?.id;
  if (winner) return { type: 'election', actor: winner };
  const action = origins.findLast((one) => one.type === 'action')?.action;
  if (action) return { type: REPAIRS.some((type) => type === action.type) ? 'repair' : 'fault' };
  const isByHand = burst.some((one) => one.isByHand);
  const candidates = candidatesIn(burst);
  if (candidates.length > 0) {
    const { servers, links } = factsBefore(all, burst[0].since);
    const reached = (id: ServerId) =>
      servers.filter(({ status }, i) => status === 'up' && (i + 1 === id || !isLinkCut(links, id, i + 1)));
    const move = moveAt(run, burst[0].at);
    const isAskedFor = isByHand || (move?.isReaders && burst[0].at <= move.to + 1);
    if (!isAskedFor && candidates.every((id) => 2 * reached(id).length <= servers.length)) return { type: 'climb' };
    return { type: new Set(candidates).size > 1 ? 'split' : 'election', actor: candidates[0] };
  }
  const isAsking = burst.some(({ server }) => server?.id === actor && server.before.role.endsWith('candidate'));
  if (isAsking || burst.some(({ server }) => server?.after.vote === actor && server.before.vote !== actor))
    return { type: 'election', actor };
  if (isByHand) return { type: 'spread', actor };
  const isNews = burst.some(
    ({ server }) =>
      server && (server.before.role !== server.after.role || !holdsEntry(server.after.log, server.before.log)),
  );
  const isAutomatic = origins.some((one) => !appendsNoop(one));
  return (isAutomatic || burst.every(({ server }) => !server)) && !isNews
    ? { type: 'background' }
    : { type: 'effect', actor };
}

interface Draft {
  readonly ideas: Idea[];
  readonly changes: Change[];
  /** The changes that the caption is about, which leaves out the background. */
  readonly news: Change[];
}

/** A step takes on another idea only if its caption would stay this short, or get no longer. */
const MOST_SENTENCES = 2;

/** About how many sentences a caption needs for these changes. */
function sentencesFor(changes: Burst, all: RunChanges): number {
  const servers = changes.flatMap(({ server }) => server ?? []);
  const kinds = changes.flatMap(({ origin }) => (origin?.type === 'action' ? origin.action.type : []));
  const moves = kinds.filter((kind, i) => kind !== kinds[i - 1] || kind === 'partition').length;
  const win = changes.findLast(wins);
  const last = win ?? changes.findLast(({ origin }) => origin?.type === 'timeout');
  const contender = last?.server;
  // A win takes a second sentence if it leaves an old leader behind, or entries that the winner doesn't have. A
  // candidate needs the same room, so that its election isn't divided.
  const isContested =
    contender &&
    factsBefore(all, last.at + 1).servers.some(
      ({ role, status, log }, i) =>
        i + 1 !== contender.id && status !== 'crashed' && (role === 'leader' || !holdsEntry(contender.after.log, log)),
    );
  const outcomes = [
    changes.some(isRequest) ? 2 : 0,
    isContested ? 2 : Number(contender !== undefined),
    Number(
      !win &&
        servers.some(
          ({ before, after }) => before.role === 'leader' && after.status === 'up' && after.role !== 'leader',
        ),
    ),
    servers.some(({ before, after }) => !holdsEntry(after.log, before.log)) ? 2 : 0,
  ].reduce((sum, count) => sum + count);
  const isCopied = servers.some(({ before, after }) => before.log !== after.log);
  const isCommitted = servers.some(({ before, after }) => after.role === 'leader' && after.commit > before.commit);
  const isWatched = isCopied && changes.some(({ isByHand }) => isByHand);
  return moves + (outcomes || Number(isCopied) + Number(isCommitted || isWatched));
}

const isPrelude = ({ type }: Idea) => ['fault', 'repair', 'rules', 'background'].includes(type);

function continues({ ideas, changes }: Draft, next: Idea): boolean {
  const main =
    ideas.findLast((one) => !isPrelude(one) && one.type !== 'effect') ?? ideas.findLast((one) => !isPrelude(one));
  const has = (type: Idea['type']) => ideas.some((one) => one.type === type);
  if (next.type === 'rules') return false;
  // A fault and its repair in one step would cancel out, and neither would be seen.
  if (main === undefined)
    return !(has('repair') ? ['fault', 'leaderDown'] : has('fault') ? ['repair'] : []).includes(next.type);
  const isSameActor = 'actor' in main && 'actor' in next && main.actor === next.actor;
  switch (next.type) {
    case 'effect':
      return main.type !== 'leaderDown' || !changes.some(wins);
    case 'election':
      return main.type === 'election' && isSameActor && !changes.some(wins);
    case 'spread':
      return isSameActor && ['write', 'read', 'spread'].includes(main.type);
    case 'write':
      return isSameActor && main.type === 'write' && changes.every(({ server }) => !server || server.id === next.actor);
    default:
      return next.type === main.type && (next.type === 'climb' || next.type === 'commitNews');
  }
}

function draftsOf(bursts: readonly Burst[], all: RunChanges, run: Run): Draft[] {
  const drafts: Draft[] = [];
  // What went on in the background goes into the next step, so that a step's picture ends with its own idea.
  const blank = (): Draft => ({ ideas: [], changes: [], news: [] });
  let waiting = blank();
  const add = (draft: Draft | undefined, ideas: readonly Idea[], changes: Burst) => {
    const target = draft ?? drafts[drafts.push(blank()) - 1];
    target.ideas.push(...ideas);
    target.changes.push(...waiting.changes, ...changes);
    target.news.push(...changes);
    waiting = blank();
  };
  // A heartbeat that a later step depends on has to be shown, and a caption about faults wouldn't explain it.
  const commitNews = all.changes.filter(({ isMinor, server }) => isMinor && server?.after.showsCommit);
  const hasHeartbeatBetween = (news: Burst, burst: Burst) =>
    commitNews.some(({ at }) => (news.at(-1)?.at ?? at) < at && at < burst[0].at);
  const hasRoom = ({ ideas, news }: Draft, burst: Burst) =>
    ((ideas.every(isPrelude) && !hasHeartbeatBetween(news, burst)) ||
      burst.every(({ origin }) => origin?.type !== 'action')) &&
    sentencesFor([...news, ...burst], all) <= Math.max(MOST_SENTENCES, sentencesFor(news, all));
  // Terms that climbed in isolation explain what a repair leads to, so they get a step before it.
  const showClimb = () => {
    const [last, climb] = [drafts.at(-1), waiting.ideas.find(({ type }) => type === 'climb')];
    if (climb) add(last && continues(last, climb) ? last : undefined, [climb], []);
  };
  for (const burst of bursts) {
    const idea = ideaOf(burst, all, run);
    if (idea.type === 'background' || idea.type === 'climb') {
      waiting.ideas.push(idea);
      waiting.changes.push(...burst);
      continue;
    }
    if (idea.type === 'repair') showClimb();
    const last = drafts.at(-1);
    add(last && continues(last, idea) && hasRoom(last, burst) ? last : undefined, [idea], burst);
    if (drafts.length > MOST_STEPS) return drafts;
  }
  showClimb();
  if (waiting.changes.some(({ server }) => server)) add(drafts.at(-1), [], []);
  return drafts;
}

/** Gives each read a step of its own, unless it comes while another step's messages are in flight. */
function addLocalReads(steps: OutlineStep[], reads: readonly LocalRead[], opening: Microseconds): void {
  for (const read of reads) {
    const i = steps.findIndex(({ at }) => at >= read.at);
    const next = i < 0 ? undefined : steps[i];
    if (next && (next.bookmark || next.at === read.at || next.changes.some(({ began }) => began <= read.at))) {
      steps[i] = { ...next, localReads: [...(next.localReads ?? []), read] };
      continue;
    }
    const own = { from: next?.from ?? steps.at(-1)?.at ?? opening, at: read.at, changes: [], localReads: [read] };
    if (next) steps.splice(i, 1, own, { ...next, from: read.at });
    else steps.push(own);
  }
}

/**
 * The steps of a run up to a time. They start at the first move, and if the run has bookmarks, each of those is a step.
 * Only what follows the last bookmark is divided automatically.
 */
export function outlineOfRun(run: Run, until: Microseconds): RunOutline {
  const all = changesOfRun(run, until);
  const bookmarks = (run.bookmarks ?? []).filter(({ at }) => at <= all.until).toSorted((a, b) => a.at - b.at);
  const news = all.changes.filter(({ isMinor }) => !isMinor);
  const bursts = burstsOf(news, run);
  const first = bursts.find((burst) => burst[burst.length - 1].at >= all.begins) ?? [];
  const opening = Math.max(0, Math.min(all.begins, all.until + 1, ...first.map(({ since }) => since)) - 1);
  const steps: OutlineStep[] = [];
  const end = () => steps.at(-1)?.at ?? opening;
  for (const bookmark of bookmarks) {
    const [from, at] = [end(), Math.max(end(), bookmark.at)];
    steps.push({ from, at, bookmark, changes: news.filter((one) => from < one.at && one.at <= at) });
  }
  const rest = bursts.filter((burst) => burst[0].at > end()).flatMap((burst) => dividedAtMoves(burst, run));
  for (const { ideas, changes, news } of draftsOf(rest, all, run)) {
    const isAside = news.length > 0 && ideas.every(({ type }) => type !== 'climb');
    const climbers = isAside ? candidatesIn(changes).filter((id) => !candidatesIn(news).includes(id)) : [];
    steps.push({ from: end(), at: changes[changes.length - 1].at, changes, climbers });
  }
  addLocalReads(steps, all.localReads, opening);
  if (steps.length <= MOST_STEPS) return { ...all, opening, steps };
  const { at } = steps[MOST_STEPS - 1];
  return { ...all, opening, steps: steps.slice(0, MOST_STEPS), until: at, end: { reason: 'tooLong', at } };
}

/** The entries that a step's leaders append. */
export const appendsIn = ({ changes }: OutlineStep) =>
  changes.flatMap(({ origin }) => (origin?.type === 'append' ? origin : []));
