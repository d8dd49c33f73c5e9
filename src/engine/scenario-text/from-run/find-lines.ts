/** Finds the lines that take a scenario from one state of the run to the next, by trying them on the simulator. */
import type { Entry, LogIndex, ServerId } from '../../cluster-model';
import type { OutlineStep } from '../../outline/outline-run';
import {
  appendsNoop,
  type Change,
  factsBefore,
  type Loss,
  type Origin,
  type RunChanges,
  sinceIn,
} from '../../outline/run-changes';
import { isLinkCut, isServerToServerPacket, type Microseconds } from '../../sim';
import type { Suffixes } from '../syntax/line-spelling';
import { quote } from '../syntax/quotes';
import { printCommand } from '../syntax/words';
import { linesOfActions } from './action-lines';
import { operationOf } from './compare-facts';
import { Goal, gapOf, type SceneSearch, type Sequel, type Tried, type Written, withLines } from './step-search';
import { isTurn, keepsOrder } from './turns';

type Sending = Exclude<Origin, { type: 'action' | 'rules' }>;

/** With more lines than this in a step, such as a long climb of terms, it isn't worth showing how they overlap. */
const MOST_OVERLAPPING = 12;

const requestOf = ({ command }: Entry) => (command.type === 'client' ? `${command.client} ${command.serial}` : null);

/** The lines that can begin what a server begins, each with every one of these suffixes. */
function linesOfOrigin(origin: Sending, suffixes: readonly Suffixes[], scene: SceneSearch): string[] {
  const { spelling, names, outline } = scene;
  const name = names[origin.server - 1];
  const ways = (line: string, more?: Suffixes) => suffixes.map((one) => spelling.with(line, { ...one, ...more }));
  const read = (key: string) => ways(spelling.read(/^\w+$/.test(key) ? key : quote(key), name));
  if (origin.type === 'read') return read(origin.key);
  if (origin.type === 'timeout')
    return [...(origin.isTransfer ? [spelling.transfer(name)] : []), ...ways(spelling.timeout(name))];
  if (origin.type === 'request') {
    const { operation } = origin;
    return operation.type === 'read' ? read(operation.key) : ways(spelling.write(printCommand(operation), name));
  }
  const request = requestOf(origin.entry);
  const copies = outline.changes.flatMap((one) =>
    one.origin?.type === 'append' && request !== null && requestOf(one.origin.entry) === request
      ? one.origin.entry
      : [],
  );
  // A client can retry only a write that it got no answer to.
  const more = { losesAnswer: copies.length > 1 && copies.at(-1) !== origin.entry };
  const command = printCommand(operationOf(origin.entry) ?? { type: 'text', key: '', text: '' });
  const isRetry = copies.indexOf(origin.entry) > 0;
  return [...(isRetry ? ways(spelling.retry(name), more) : []), ...ways(spelling.write(command, name), more)];
}

const isAction = ({ origin }: Change) => origin?.type === 'action';

const actionsIn = (changes: readonly Change[]) =>
  changes.flatMap(({ origin }) => (origin?.type === 'action' ? origin.action : []));

/** Whether messages that matter are in flight just before this time, in the step that starts after `from`. */
function isInFlightAt({ changes, losses }: RunChanges, time: Microseconds, from = time): boolean {
  if (changes.some((one) => !one.isMinor && one.began < time && sinceIn(from, one) >= time)) return true;
  // A message that the next move destroys must not be drawn as lost before that move.
  const move = changes.find((one) => isAction(one) && one.at >= time);
  return move !== undefined && losses.some(({ began, at }) => began < time && at >= move.at);
}

export const endsInFlight = (outline: RunChanges, { at }: OutlineStep): boolean => isInFlightAt(outline, at + 1);

/**
 * What the run lost in a step, apart from what only a later move destroys. If the reader directs the step, that also
 * leaves out what was sent while the cluster ran by itself.
 */
export function lossesIn(outline: RunChanges, step: OutlineStep) {
  const directed = step.changes.every(({ isByHand }) => isByHand) ? (step.changes[0]?.began ?? 0) : 0;
  const nextMove = outline.changes.find((one) => isAction(one) && one.at > step.at)?.at ?? Infinity;
  const { servers, links } = factsBefore(outline, step.at + 1);
  const isDoomed = ({ packet }: Loss) =>
    (packet.type !== 'ClientResponse' && servers[packet.to - 1]?.status === 'crashed') ||
    (isServerToServerPacket(packet) && isLinkCut(links, packet.from, packet.to));
  const isLater = (loss: Loss) => (loss.isDropped ? loss.at > step.at : loss.at >= nextMove) && !isDoomed(loss);
  return outline.losses.filter(
    (one) => one.at > step.from && directed <= one.began && one.began <= step.at && !isLater(one),
  );
}

/** The last index that any server has known to be committed by this time. */
const committedBy = ({ start, changes }: RunChanges, time: Microseconds): LogIndex =>
  changes.reduce(
    (last, { at, server }) => (server && at <= time ? Math.max(last, server.after.commit) : last),
    Math.max(...start.facts.servers.map(({ commit }) => commit)),
  );

/** The faults and repairs that come next, before the messages that are in flight at this time have arrived. */
function sequelAt(scene: SceneSearch, time: Microseconds): Sequel {
  const { outline } = scene;
  const later = outline.changes.filter(({ origin, at }) => origin && !appendsNoop(origin) && at >= time);
  const count = later.findIndex((one, i) => !isAction(one) || (i > 0 && !isInFlightAt(outline, one.at)));
  const moves = count < 0 ? later : later.slice(0, count);
  const step = moves.length > 0 && outline.steps.find(({ at }) => at >= moves[moves.length - 1].at);
  if (!step) return { type: 'any' };
  return { type: 'moves', lines: linesOfActions(actionsIn(moves), scene), losses: lossesIn(outline, step) };
}

export const joinedStep = (steps: readonly OutlineStep[]): OutlineStep => ({
  ...steps[steps.length - 1],
  from: steps[0].from,
  changes: steps.flatMap(({ changes }) => changes),
  localReads: steps.flatMap(({ localReads = [] }) => localReads),
});

/**
 * How a step may end. If it's `cutOff`, messages may be in flight even though the run doesn't go on to show them arrive.
 * If it's `loose`, the step is the first part of a longer one, so it may stop short of the run.
 */
type Ending = 'asInRun' | 'cutOff' | 'loose';

/** The ways to write what a server begins: in full, with its messages left in flight, and to fewer servers. */
function waysToSend(origin: Sending, asked: readonly ServerId[], goal: Goal, written: Written, scene: SceneSearch) {
  const { spelling, names } = scene;
  const { server: id, type } = origin;
  const to = (audience?: readonly ServerId[]) => goal.suffixesFor(written, id, audience);
  const linesWith = (suffixes: readonly Suffixes[]) => linesOfOrigin(origin, suffixes, scene);
  const behind = goal.behind(written.facts, id);
  const firsts = goal.isByHand && type === 'timeout' ? asked.slice(0, 1) : [];
  const some = [[...behind, ...asked], behind, firsts].flatMap((audience) => (audience.length > 0 ? to(audience) : []));
  const pauses = [
    ...(type === 'timeout' ? [{ stopsWhenSent: true }] : []),
    ...(type === 'request' ? [] : [id, ...behind].map((one) => ({ stopsAt: names[one - 1] }))),
    { stopsWhenSent: true },
  ];
  // A drag reaches one server, even if the others wouldn't look any different for having heard.
  const whole =
    type === 'request' ? [{}] : goal.isByHand ? [...some, ...(some.length > 0 ? [] : to([]))] : [{}, ...to()];
  const rest = [
    ...linesWith(goal.withLostReplies(written, id, [...whole, ...some])),
    ...(type === 'timeout' && !goal.isByHand ? [spelling.elect(names[id - 1])] : []),
    ...linesWith(to([])),
  ];
  const each = (lines: readonly string[]) => [...new Set(lines)].map((line) => [line]);
  return { whole: each(linesWith(whole)), paused: each(linesWith(pauses)), all: each(rest) };
}

/** When a change's line would begin, which for a write is when the client sends it. */
const startIn = ({ from }: OutlineStep, { origin, began, at }: Change) =>
  origin && !appendsNoop(origin) ? Math.max(from + 1, began) : at;

/**
 * @param stops the changes before each of which the scenario tries to match the run
 * @param isLive whether exchanges overlap as they did in the run, instead of each being over before the next begins
 */
function linesBetween(
  start: Written,
  step: OutlineStep,
  stops: readonly Change[],
  scene: SceneSearch,
  ending: Ending,
  isLive: boolean,
): Tried {
  const { outline } = scene;
  const end = step.at + 1;
  const from = isLive ? step.at : step.from;
  const sinceOf = (change?: Change) => (!change ? end : isLive ? startIn(step, change) : sinceIn(from, change));
  const isOpenAt = (time: Microseconds) =>
    time === end ? ending === 'cutOff' || endsInFlight(outline, step) : isInFlightAt(outline, time, from);
  const goalOf = (since: Microseconds, time: Microseconds) => {
    const facts = factsBefore(outline, time, time === end ? time : from);
    return new Goal(scene, facts, [since, time], isOpenAt(time) ? sequelAt(scene, time) : { type: 'rest' });
  };
  const reach = (
    written: Written,
    goal: Goal,
    time: Microseconds,
    ways: Record<'whole' | 'paused' | 'all', readonly (readonly string[])[]>,
  ): Tried | null => {
    if (goal.sequel.type === 'rest') {
      const reached = goal.reach(written, ways.all);
      return reached && goal.settled(reached);
    }
    const paused = goal.approach(written, [...ways.whole, ...ways.paused]);
    // If the story ends with a move, it shows what that move has destroyed by the playhead.
    const isLastMove = time === end && ending === 'cutOff' && !step.bookmark && ways.paused.length === 0;
    if (isLastMove && paused?.shown === 0 && written.losses.some(({ at }) => step.at < at && at <= outline.until))
      return goal.settled(paused);
    const isEnough = paused?.shown === 0 || (time === end ? ending === 'loose' : isLive);
    return isEnough ? paused : (goal.reach(written, ways.all) ?? paused);
  };
  const only = (lines: readonly string[]) => ({ whole: [lines], paused: [], all: [lines] });

  const begins = Math.min(end, ...step.changes.map(({ began }) => began));
  let written = reach(start, goalOf(begins, sinceOf(stops[0])), sinceOf(stops[0]), only([])) ?? start;
  for (let i = 0; i < stops.length; i++) {
    const { origin } = stops[i];
    const [first, since] = [i, sinceOf(stops[i])];
    const isAdjacent = (next?: Change) => next && isAction(next) && isAction(stops[i]);
    // Nothing can happen between the actions of one move, so they share their lines.
    while (
      isAdjacent(stops[i + 1]) &&
      !outline.changes.some((one) => !isAction(one) && sinceOf(one) >= since && sinceOf(one) < sinceOf(stops[i + 1]))
    )
      i++;
    const until = sinceOf(stops[i + 1]);
    const waysTo = (goal: Goal, upTo: Microseconds) => {
      if (origin === undefined || origin.type === 'rules') return only([]);
      if (origin.type === 'action') return only(linesOfActions(actionsIn(stops.slice(first, i + 1)), scene));
      if (origin.server > scene.names.length) return only([]);
      const asked = outline.asked.filter((one) => one.from === origin.server && one.since >= since && one.since < upTo);
      return waysToSend(
        origin,
        asked.map(({ to }) => to),
        goal,
        written,
        scene,
      );
    };
    // `elect` times out as often as it takes, so one line may do for the rest of the step.
    const isOneElection =
      until < end &&
      origin?.type === 'timeout' &&
      stops.slice(i).every((one) => one.origin?.type === 'timeout' && one.origin.server === origin.server);
    const last = isOneElection && !isOpenAt(end) ? goalOf(since, end) : null;
    const elected = last && reach(written, last, end, waysTo(last, end));
    if (elected && gapOf(elected) === 0) return elected;
    const goal = goalOf(since, until);
    const ways = waysTo(goal, until);
    // If every line goes further than the run has by now, the run may still catch up before the step ends.
    const guess = (goal.sequel.type !== 'rest' && ways.paused[0]) || ways.all[ways.all.length - 1];
    written = reach(written, goal, until, ways) ?? withLines(written, guess, scene) ?? written;
  }
  return goalOf(begins, end).measured(written);
}

/** Whether a server wins or steps down after a move, because of a message that was sent before it. */
const turnsAcrossMove = ({ from, changes }: OutlineStep): boolean =>
  changes.some(
    (turn) =>
      isTurn(turn) && changes.some((move) => isAction(move) && sinceIn(from, turn) < move.at && move.at < turn.at),
  );

function writeStep(scene: SceneSearch, before: Written, step: OutlineStep, ending: Ending): Written | null {
  const changes = step.changes.toSorted((a, b) => sinceIn(step.from, a) - sinceIn(step.from, b));
  const start = { ...before, losses: lossesIn(scene.outline, step), committed: committedBy(scene.outline, step.at) };
  const hasLine = ({ origin }: Change) => origin !== undefined && !(scene.hasNoop && appendsNoop(origin));
  const isStop = (change: Change, i: number) =>
    hasLine(change) || (change.since !== changes[i - 1]?.since && !appendsNoop(change.origin));
  const begun = step.changes.filter(hasLine).sort((a, b) => startIn(step, a) - startIn(step, b));
  const overlaps =
    begun.length <= MOST_OVERLAPPING &&
    (turnsAcrossMove(step) || begun.slice(1).some((one) => isInFlightAt(scene.outline, startIn(step, one))));
  const tries = [
    ...(overlaps ? [{ stops: begun, isLive: true }] : []),
    { stops: changes.filter(hasLine), isLive: false },
    // The last try follows the run one exchange at a time, which takes more lines.
    { stops: changes.filter(isStop), isLive: false },
  ];
  let closest: Tried | null = null;
  for (const { stops, isLive } of tries) {
    const written = linesBetween(start, step, stops, scene, ending, isLive);
    const own = written.turns?.slice(before.turns?.length) ?? [];
    if (written.shown === 0 && keepsOrder(own, step.changes)) return written;
    closest ??= written;
  }
  return ending === 'loose' ? closest : null;
}

/**
 * The scene after one step that stands for these steps of the run, or null if no lines were found that match it.
 *
 * @param isCutOff whether the step ends at the playhead or at a bookmark, where messages may be in flight
 */
export function writeSteps(
  scene: SceneSearch,
  before: Written,
  steps: readonly OutlineStep[],
  isCutOff = false,
): Written | null {
  const start = { ...before, lines: [], turns: [] };
  const ending = isCutOff ? 'cutOff' : 'asInRun';
  const inTurn = steps.reduce<Written | null>(
    (written, step, i) => written && writeStep(scene, written, step, i < steps.length - 1 ? 'loose' : ending),
    start,
  );
  // A leader that commits and then steps down can look the same as one whose acks came too late.
  const [old, last] = [steps[0].from, steps[steps.length - 1].at].map((time) => committedBy(scene.outline, time));
  const checked = (written: Written | null) =>
    written &&
    (last === old || (written.hasCommitted ?? 0) >= last) &&
    keepsOrder(written.turns ?? [], joinedStep(steps).changes)
      ? written
      : null;
  // As a last resort, the messages that a move interrupted arrive before it.
  return checked(inTurn) ?? (steps.length > 1 ? checked(writeStep(scene, start, joinedStep(steps), ending)) : null);
}
