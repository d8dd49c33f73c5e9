/** Chooses the few arrows that a teacher would draw for a step, or for a move by hand. */
import { groups, max, sort } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { type AnyTransition, type Microseconds, SECOND } from '../../../engine/sim';
import { BY_HAND_ACTION_TYPES } from '../../../engine/sim/by-hand';
import { goesBetween, keyOfTarget } from '../../../engine/trace/step-subject';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import { sidesAmong } from '../layout/sides';
import { isRoutine } from './emphasis';
import {
  type Arrow,
  exchangeOf,
  fanOf,
  messagesEndedBy,
  outcomesOf,
  placeOfMessage,
  receiverOf,
  waysOf,
} from './exchanges';
import { remember } from './remember';
import type { StageScene } from './stage-scene';

/** A long step keeps only this many fans between servers, from no more than its last stretch. */
const MAX_FANS = 2;
const LONGEST: Microseconds = 3 * SECOND;

const NONE: readonly Arrow[] = [];

/** The time since which messages leave arrows, if they do. */
function startOfArrows({ look, view, frame, trace, time }: StageScene): Microseconds | undefined {
  if (look.hasArrows) return view.playedFrom;
  const move = frame.isByHand ? trace.run.actions.findLast(({ at }) => at <= time) : undefined;
  return move && BY_HAND_ACTION_TYPES.includes(move.action.type) ? move.at : undefined;
}

const changesServer = ({ before, after }: AnyTransition): boolean =>
  before?.status !== after?.status || before?.role !== after?.role;

/** Leaves out the votes that other arrows imply. */
function withoutImpliedVotes(arrows: readonly Arrow[]): Arrow[] {
  const votes = arrows.filter(({ kind, fate }) => kind === 'vote' && fate === 'arrived');
  return arrows.filter(({ topic, kind, term, other, asker, isPreVote, fate }) => {
    if (topic !== 'votes') return true;
    // Of several elections, only the last counts, and a real one follows from its pre-vote.
    if (votes.some((one) => !one.isPreVote && (isPreVote ? one.asker === asker : one.term > term))) return false;
    // A vote for one candidate, even for oneself, is a refusal of its rivals.
    const hasVoted = (one: Arrow) => one.term === term && one.asker !== asker && [one.other, one.asker].includes(other);
    return kind !== 'no' || fate !== 'arrived' || !votes.some(hasVoted);
  });
}

function betweenServers(scene: StageScene, all: readonly Arrow[], from: Microseconds, isEventful: boolean): Arrow[] {
  const { subject, frame, look, history } = scene;
  const exchanges = withoutImpliedVotes(all);
  const isNamed = ({ entries }: Arrow) =>
    entries.some(({ index }) => subject.cells?.some(({ from, to }) => from <= index && index <= to));
  // A winner's first heartbeats and its no-op follow from its votes.
  const followsWin = (arrow: Arrow) =>
    arrow.topic === 'log' &&
    exchanges.some(({ asker, topic }) => asker === arrow.asker && topic === 'votes') &&
    exchanges.every(
      (one) =>
        exchangeOf(one) !== exchangeOf(arrow) ||
        (!isNamed(one) && one.kind !== 'snapshot' && one.entries.every(({ command }) => command.type === 'noop')),
    );
  const isIdle = (arrow: Arrow) =>
    arrow.kind === 'ack'
      ? arrow.fate === 'arrived' || exchanges.some((one) => exchangeOf(one) === exchangeOf(arrow) && isBeat(one))
      : isBeat(arrow);
  // Beside a leader's entries or their rejection, its heartbeats to the others add nothing.
  const isUpstaged = ({ asker }: Arrow) =>
    !subject.commitIndex &&
    exchanges.some(
      (one) =>
        one.asker === asker &&
        one.topic === 'log' &&
        one.fate === 'arrived' &&
        one.isNews &&
        one.kind !== 'heartbeat' &&
        one.kind !== 'ack',
    );
  const confirmsRead = ({ key }: Arrow) => history.journeys.some((one) => one.flight.key === key && one.confirmsRead);
  const isBeat = (arrow: Arrow) =>
    arrow.kind === 'heartbeat' && (isUpstaged(arrow) || !(arrow.isNews || subject.heartbeats || confirmsRead(arrow)));
  // A gray disc already says that nothing reaches it.
  const isInVain = (arrow: Arrow) =>
    arrow.fate === 'down' ||
    (arrow.fate !== 'arrived' && !arrow.isReply && frame.servers[receiverOf(arrow) - 1].status === 'crashed');
  // The step before already showed a refusal that was on its way.
  const isOld = ({ sentAt }: Arrow) => sentAt <= from;
  const isLeftOver = (arrow: Arrow) => arrow.kind === 'no' && isOld(arrow) && !arrow.isNews && !exchanges.every(isOld);
  const told = exchanges.filter((one) => !followsWin(one) && !isLeftOver(one));
  const reaching = told.filter((one) => !isInVain(one));
  const news = reaching.filter((one) => !isIdle(one));
  // Routine messages get arrows only if they're all that happened.
  const isCalm = !isEventful && (!look.isQuiet || subject.heartbeats || subject.messages);
  const counted = reaching.filter(({ kind, isNews }) => kind === 'ack' && isNews);
  const chosen = [news, counted, ...(isCalm ? [reaching, told] : [])].find(({ length }) => length > 0) ?? [];
  // A lost reply is drawn beside its request, so they count as one fan.
  const fans = groups(chosen, (one) =>
    fanOf(one.topic === 'log' && one.fate !== 'arrived' ? { ...one, isReply: false } : one),
  );
  return sort(fans, ([, fan]) => max(fan, ({ at }) => at))
    .slice(-MAX_FANS)
    .flatMap(([, fan]) => fan);
}

function readArrows(scene: StageScene, from: Microseconds): readonly Arrow[] {
  const { trace, kit, time, subject, history, emphasis, clients, look, layout } = scene;
  const transitions = transitionsBetween(trace, subject.points ? from : Math.max(from, time - LONGEST), time);
  const untold = new Set(subject.untold);
  const ended = transitions
    .flatMap((transition) => messagesEndedBy(kit, transition))
    .filter(({ key, topic, asker, other }) => {
      const isAskerShown = topic === 'client' ? clients.includes(asker) : scene.isSeated(asker);
      return !untold.has(key) && isAskerShown && scene.isSeated(other);
    });
  const flying = history.journeys.filter(
    (one) =>
      !one.end &&
      (!look.comesToRest ||
        (emphasis.atRest(one) * emphasis.message(one) > 0 && (subject.heartbeats || !isRoutine(scene, one)))),
  );
  const unfinished = new Set(flying.map(({ flight }) => exchangeOf(placeOfMessage(kit, flight))));
  const sides = sidesAmong(layout.seating, scene.network);
  // A message that got through before a partition began would seem to have crossed it.
  const spansCut = ({ topic, asker, other, fate }: Arrow) =>
    topic !== 'client' && fate === 'arrived' && !sides.some((side) => side.includes(asker) && side.includes(other));
  // A step that stops with a message in flight is about that message. In rows, it also takes up the lane.
  const givesWay = ({ fate, kind, isNews }: Arrow) =>
    look.comesToRest &&
    flying.length > 0 &&
    fate === 'arrived' &&
    kind !== 'request' &&
    !(isNews && (kind === 'entries' || (kind === 'vote' && layout.arrangement === 'ring')));
  const outcomes = outcomesOf(ended).filter(
    (one) => (one.kind === 'request' || !unfinished.has(exchangeOf(one))) && !spansCut(one) && !givesWay(one),
  );
  const ofServers = outcomes.filter(({ topic }) => topic !== 'client');
  const ofClients = groups(
    outcomes.filter(({ topic }) => topic === 'client'),
    ({ asker }) => asker,
  ).flatMap(([, own]) => {
    const { other } = sort(
      own,
      ({ serial }) => -serial,
      ({ at }) => -at,
    )[0];
    return own.filter((one) => one.other === other);
  });
  const isEventful =
    ofClients.some(({ isReply }) => isReply) ||
    transitions.some(changesServer) ||
    flying.length > 0 ||
    ((history.networkChange?.at ?? from) > from && look.isQuiet);
  // Two majorities fill the ring's hub.
  const isHubTaken = subject.claim?.type === 'overlap' && layout.arrangement === 'ring';
  const chosen = [...(isHubTaken ? [] : betweenServers(scene, ofServers, from, isEventful)), ...ofClients];
  return (subject.points ?? []).reduce((arrows, { target }) => {
    const isMeant = (one: Arrow) => waysOf(one).some((way) => keyOfTarget(way) === keyOfTarget(target));
    const isInFlight = flying.some(({ flight }) => goesBetween(flight.packet, target));
    const meant = arrows.findLast(isMeant) ?? (isInFlight ? undefined : ended.findLast(isMeant));
    return meant ? [{ ...meant, isPointed: true }, ...arrows.filter((one) => one !== meant)] : arrows;
  }, chosen);
}

/** The arrows that the step ends with. The labels that they replace are left out for the whole step. */
export function arrowsOf(scene: StageScene): readonly Arrow[] {
  const from = startOfArrows(scene);
  if (from === undefined || scene.isVeiled || scene.look.hidesAnswers || !scene.allowsArrows()) return NONE;
  const end = scene.atEnd();
  return remember(end.frame, `arrows ${from} ${end.id}`, () => readArrows(end, from));
}

/** Whether an arrow of this kind stands for a server's reply, or for what reached it. */
export const hasArrow = (scene: StageScene, kind: Arrow['kind'], server: ServerId): boolean =>
  arrowsOf(scene).some((one) => one.kind === kind && one.other === server && (one.isReply || one.fate === 'arrived'));
