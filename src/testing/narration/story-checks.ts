/** Checks a figure's story against the history of its run: its order, its moves, and its losses. */
import type { Action, Flight, Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import type { SummaryPart } from '../../steps/drafts/step-moves';
import type { DraftSentence } from '../../steps/drafts/step-summary';
import { committedIn, deletedIn, isWin, requestsIn, sentIn, textOf } from './facts';
import type { RunPast } from './history';

/** A sentence, with the events of the part of its step that it speaks of. */
export interface Told {
  readonly part: SummaryPart;
  readonly events: readonly Transition[];
}

export const toldIn = (sentences: readonly DraftSentence[], { steps }: RunPast): Told[] =>
  sentences.map(({ part, from, at }) => ({ part, events: steps.filter((one) => from < one.at && one.at <= at) }));

const isAppend = ({ rules }: Transition) => rules.includes('acceptCommand');

/** Whether a sentence tells of this move. */
function tellsMove({ part, events }: Told, action: Action): boolean {
  if ('operation' in action) {
    const isRead = action.operation.type === 'get' || action.operation.type === 'read';
    const text = formatOperation(action.operation);
    if (part.type === 'requested' || part.type === 'sentEarlier') return part.write === (isRead ? null : text);
    if (part.type !== 'replicated')
      return isRead && ['read', 'staleRead', 'localRead', 'reading', 'readWaits'].includes(part.type);
    const appends = events.filter((one) => isAppend(one) && one.server === part.leader);
    return part.appended > 0 && appends.some(({ after }) => after && textOf(after.log.command) === text);
  }
  switch (part.type) {
    case 'statusChange':
      return action.type === part.change && part.servers.includes(action.server);
    case 'cutOff':
      return action.type === 'partition' || (action.type === 'isolate' && part.servers.includes(action.server));
    case 'retried':
      return action.type === 'retryRequest' && action.to === part.server;
    case 'transferring':
      return action.type === 'transfer' && action.to === part.to;
    case 'merged':
      return action.type === 'partition';
    case 'reconnected':
      return part.servers === null
        ? ['heal', 'partition', 'rejoin', 'repair', 'release'].includes(action.type)
        : action.type === 'rejoin' && part.servers.includes(action.server);
    case 'brokenLink':
      return action.type === 'cut';
    case 'linkChange':
      return action.type === part.change;
    default:
      return false;
  }
}

function tells(told: Told, event: Transition): boolean {
  const { part } = told;
  if (part.type === 'won') return isWin(event) && event.server === part.server;
  if (part.type === 'timedOut') return event.kind === 'electionTimeout' && event.server === part.server;
  if (part.type === 'replicated') return part.appended > 0 && isAppend(event) && event.server === part.leader;
  if (part.type === 'rejected') return event.server === part.server && event.rules.includes('redirectClient');
  if (part.type === 'overwritten') return deletedIn(event).length > 0;
  if (part.type === 'deposed')
    return event.server === part.server && event.before?.role === 'leader' && event.after?.role !== 'leader';
  return (
    event.action !== null &&
    part.type !== 'read' &&
    !part.type.match(/^(?:staleRead|reading|readWaits)$/) &&
    tellsMove(told, event.action)
  );
}

/** The sentences of a caption that come after one about something later. */
export function outOfOrder(caption: readonly Told[]): SummaryPart[] {
  let now = 0;
  return caption.flatMap((told) => {
    // “Is now committed” can tell of the commit itself, or of how the part ends.
    const isCommit = (event: Transition) =>
      told.part.type === 'writesCommitted' &&
      (event === told.events.at(-1) || (event.after?.commitIndex ?? 0) > (event.before?.commitIndex ?? 0));
    const times = told.events.filter((event) => tells(told, event) || isCommit(event)).map(({ at }) => at);
    // A sentence that tells of no event describes the cluster at the end of its part.
    const time = times.length > 0 ? times.find((at) => at >= now) : (told.events.at(-1)?.at ?? now);
    if (time === undefined || time < now) return told.part;
    now = time;
    return [];
  });
}

const namesCandidate = (part: SummaryPart, id: number) =>
  part.type === 'termClimbs' || part.type === 'termStays'
    ? part.servers.includes(id)
    : /^(?:running|unelected|timedOut)$/.test(part.type) && Reflect.get(part, 'server') === id;

/** The requests and timeouts that no sentence tells of, and the faults and repairs that none tells of in their turn. */
export function unmentionedMoves(
  story: readonly Told[],
  { steps, worlds }: RunPast,
  from: number,
  to: number,
): Action[] {
  let turn = 0;
  return steps.flatMap(({ at, action, before, after }, i) => {
    if (action === null || at <= from || at > to) return [];
    if ('operation' in action) return story.some((told) => tellsMove(told, action)) ? [] : action;
    if (action.type === 'expireTimer') {
      const next = steps.find((one, k) => k > i && one.server === action.server && one.kind !== 'diskWrite');
      const stands = next?.kind === 'electionTimeout' && next.at <= to && next.after?.role !== 'follower';
      const isTold = ({ part, events }: Told) =>
        namesCandidate(part, action.server) &&
        (part.type !== 'timedOut' || events.some((one) => one.seq === next?.seq));
      return !stands || story.some(isTold) ? [] : action;
    }
    const [was, is] = [worlds[i], worlds[i + 1]].map(({ sides, isolated, cuts, held }) =>
      JSON.stringify([
        sides.map((side) => sides.indexOf(side)),
        ...[isolated, cuts, held].map((list) => list.toSorted()),
      ]),
    );
    const isWipe = action.type === 'wipe' && before?.currentTerm !== 0;
    if (was === is && before?.status === after?.status && !isWipe) return [];
    const next = story.findIndex((told, k) => k >= turn && tellsMove(told, action));
    turn = Math.max(turn, next);
    return next < 0 ? action : [];
  });
}

/** The reader's writes that became committed in this span, although no sentence says so. */
export function untoldCommits(story: readonly Told[], past: RunPast, from: number, to: number): string[] {
  const [earlier, all] = [from, to].map((time) =>
    committedIn({ ...past, steps: past.steps.filter(({ at }) => at <= time) }),
  );
  const isTold = (write: string) =>
    story.some(({ part }) =>
      part.type === 'replicated'
        ? part.write === write && (part.outcome === 'onMajority' || part.outcome === 'commits')
        : part.type === 'writesCommitted' && part.writes.includes(write),
    );
  return requestsIn(past).flatMap(({ step, isRead, isIn, text }) =>
    step.action && !isRead && all.some(isIn) && !earlier.some(isIn) && !isTold(text) ? text : [],
  );
}

/**
 * The reader's writes that were overwritten in this span, although no sentence says so. One server is enough, because a
 * figure leaves out a copy that comes and goes between two pictures.
 */
export function untoldOverwrites(story: readonly Told[], past: RunPast, from: number, to: number): string[] {
  const isTold = ({ server }: Transition) =>
    story.some(({ part }) => part.type === 'overwritten' && part.servers.some((id) => id === server));
  const deliveries = past.steps.filter(({ at, kind }) => from < at && at <= to && kind === 'deliver');
  return requestsIn(past).flatMap(({ step, isRead, isIn, text }) => {
    const deletions = step.action && !isRead ? deliveries.filter((one) => deletedIn(one).some(isIn)) : [];
    return deletions.length > 0 && !deletions.some(isTold) ? text : [];
  });
}

const lossesIn = (steps: readonly Transition[]) =>
  steps.flatMap(({ at, events }) => events.flatMap((one) => (one.type === 'lose' ? { at, flight: one.flight } : [])));

const nameOf = ({ packet }: Flight) => `${packet.type} from ${packet.from} to ${packet.to}`;

/**
 * The messages that a figure's step shows being lost, although the run lost no such message in the same step.
 *
 * @param shown the events of the figure's step
 * @param untold the flights that the figure doesn't draw
 * @param run every event of the run, including those that follow its end by themselves
 */
export function inventedLosses(
  shown: readonly Transition[],
  untold: readonly number[],
  run: readonly Transition[],
  [from, to]: readonly [number, number],
): string[] {
  const beginningOf = ({ cause, packet }: Flight): number => {
    let event = run[cause - 1];
    while (event.kind === 'diskWrite') event = run[event.cause - 1];
    return packet.type.endsWith('Response') && event.flight ? beginningOf(event.flight) : event.at;
  };
  const real = lossesIn(run).flatMap(({ at, flight }) =>
    at > from && beginningOf(flight) <= to ? nameOf(flight) : [],
  );
  return lossesIn(shown).flatMap(({ flight }) =>
    untold.includes(flight.key) || real.includes(nameOf(flight)) ? [] : nameOf(flight),
  );
}

const refusalsIn = (steps: readonly Transition[]) =>
  steps.flatMap((step) => {
    const asked = step.kind === 'deliver' ? step.flight?.packet : undefined;
    if (asked?.type === 'ClientRequest')
      return step.rules.includes('redirectClient') ? `${formatOperation(asked.command.operation)} at S${asked.to}` : [];
    if (asked?.type === 'RequestVote' && (step.after?.votedFor !== asked.from || step.after.currentTerm > asked.term))
      return `S${asked.from} by S${asked.to} in term ${asked.term}`;
    const isOutdated = sentIn(step).some(
      (reply) => reply.type === 'AppendEntriesResponse' && asked?.type === 'AppendEntries' && reply.term > asked.term,
    );
    return isOutdated && asked?.type === 'AppendEntries'
      ? `S${asked.from} as leader of term ${asked.term} by S${asked.to}`
      : [];
  });

/** The leaders, candidates, and client requests that a figure shows being refused, although the run didn't refuse them. */
export function inventedRefusals(shown: readonly Transition[], run: readonly Transition[]): string[] {
  const real = refusalsIn(run);
  return [...new Set(refusalsIn(shown))].filter((one) => !real.includes(one));
}

const deedsIn = (steps: readonly Transition[]) =>
  steps.flatMap((step) => {
    const { server, after } = step;
    const write = isAppend(step) && after && textOf(after.log.command);
    if (write) return `S${server} appends ${write}`;
    return isWin(step) ? `S${server} wins term ${after?.currentTerm}` : [];
  });

/** The wins and the appended writes that a figure shows, although the run doesn't have them. */
export function inventedDeeds(shown: readonly Transition[], run: readonly Transition[]): string[] {
  const real = deedsIn(run);
  return deedsIn(shown).filter((one) => !real.includes(one) && !one.endsWith('no-op'));
}
