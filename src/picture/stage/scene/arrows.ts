/** Chooses the arrows for a step, or for a move by hand. docs/contributing/stage.md states the rules. */
import { greatest, groups, max, sort } from 'd3';
import type { Entry, ServerId } from '../../../engine/cluster-model';
import type { AnyTransition, Microseconds } from '../../../engine/sim';
import { BY_HAND_ACTION_TYPES } from '../../../engine/sim/by-hand';
import { isLinkCut } from '../../../engine/sim/cluster-state';
import { frameAt } from '../../../engine/trace/frame-at';
import { goesBetween, keyOfTarget } from '../../../engine/trace/step-subject';
import { clusterAt, transitionsBetween } from '../../../engine/trace/trace-operations';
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
  roundOf,
  senderOf,
  waysOf,
} from './exchanges';
import { remember } from './remember';
import type { StageScene } from './stage-scene';

/** A picture has room for this many rounds between servers, and for this many arrows per server. */
const ROOM = { rounds: 4, arrowsPerServer: 3 };

interface StepArrows {
  readonly arrows: readonly Arrow[];
  /** How many earlier arrows there's no room for. */
  readonly earlier: number;
}

const NONE: StepArrows = { arrows: [], earlier: 0 };

/** The time since which messages leave arrows, if they do. */
function startOfArrows({ look, view, frame, trace, time }: StageScene): Microseconds | undefined {
  if (look.hasArrows) return view.playedFrom;
  const move = frame.isByHand ? trace.run.actions.findLast(({ at }) => at <= time) : undefined;
  return move && BY_HAND_ACTION_TYPES.includes(move.action.type) ? move.at : undefined;
}

const changesServer = ({ before, after }: AnyTransition): boolean =>
  before?.status !== after?.status || before?.role !== after?.role;

/** Whether a message is one of the heartbeats that the step is about. */
const isSubject = ({ subject, history }: StageScene, { kind, key }: Arrow): boolean =>
  kind === 'heartbeat' &&
  (subject.heartbeats ||
    subject.commitIndex ||
    history.journeys.some(({ flight, confirmsRead }) => flight.key === key && confirmsRead));

/** Leaves out what an earlier step sent, unless it changed something, or this step released it or made it fail. */
function withoutLeftovers(scene: StageScene, messages: readonly Arrow[], from: Microseconds, keepsNoted: boolean) {
  const { trace, network } = scene;
  const before = clusterAt(trace, from).network;
  const isOfStep = (one: Arrow) => {
    if (one.sentAt > from || one.isNews || one.isLate || one.topic === 'client' || (keepsNoted && one.isNoted))
      return true;
    if (one.fate === 'arrived') return isSubject(scene, one);
    const [wasCut, isCut] = [before, network].map((links) => isLinkCut(links, senderOf(one), receiverOf(one)));
    return one.fate === 'cut' ? isCut && (!wasCut || isSubject(scene, one)) : one.isDropped;
  };
  const fans = new Set(messages.filter((one) => one.sentAt <= from && isOfStep(one)).map(fanOf));
  return messages.filter((one) => isOfStep(one) || fans.has(fanOf(one)));
}

/** The arrows that tell the step. If there are none, it falls back on ever more routine messages. */
function tellingOf(scene: StageScene, outcomes: readonly Arrow[], from: Microseconds, isCalm: boolean): Arrow[] {
  const { subject, frame, look } = scene;
  const before = frameAt(scene.trace, from).servers;
  const isTelling = (one: Arrow): boolean => {
    if (one.changes || one.isLate) return true;
    if (one.kind === 'heartbeat') return isSubject(scene, one);
    // In a chapter, a leader keeps resending in the background what was lost in an earlier step.
    if (one.kind === 'entries' && one.fate !== 'arrived' && look.isQuiet && !subject.heartbeats)
      return one.entries.some(({ index }) => index > (before[one.asker - 1]?.log.index ?? 0));
    if (one.kind !== 'ack') return true;
    // An acknowledgment goes without saying beside its request, unless it's lost.
    const request = outcomes.find((other) => !other.isReply && isSameExchange(one, other));
    if (one.fate === 'arrived') return (one.isNews || one.isNoted) && request === undefined;
    return request === undefined || isTelling(request);
  };
  // A gray disc already says that nothing reaches it.
  const isInVain = (one: Arrow) =>
    one.fate === 'down' || (!one.changes && !one.isReply && frame.servers[receiverOf(one) - 1].status === 'crashed');
  const reaching = outcomes.filter((one) => !isInVain(one));
  const unanswered = (arrows: readonly Arrow[]) =>
    arrows.filter(
      (one) => one.kind !== 'ack' || !outcomes.some((other) => !other.isReply && isSameExchange(one, other)),
    );
  const hasNews = (one: Arrow) =>
    frame.servers[one.asker - 1].status !== 'crashed' &&
    outcomes.some((other) => other.isNews && roundOf(other) === roundOf(one));
  const routine = [reaching.filter(hasNews), ...(isCalm ? [reaching, outcomes] : [])].map(unanswered);
  const chosen = [reaching.filter(isTelling), ...routine].find(({ length }) => length > 0) ?? [];
  // A missing reply would read as silence.
  const answered = new Set(chosen.filter(({ isReply }) => isReply).map(fanOf));
  return outcomes.filter((one) => chosen.includes(one) || (answered.has(fanOf(one)) && !isInVain(one)));
}

const isSameExchange = (one: Arrow, other: Arrow) => one.other === other.other && roundOf(one) === roundOf(other);

/** A round that changed nothing and got no answer says no more than its sender's next round about the same topic. */
function withoutRepeats(arrows: readonly Arrow[]): Arrow[] {
  const changing = new Set(arrows.filter(({ changes, isNoted }) => changes || isNoted).map(roundOf));
  const isRepeated = ({ asker, topic, round }: Arrow) =>
    arrows.some((one) => one.asker === asker && one.topic === topic && one.round > round);
  return arrows.filter((one) => changing.has(roundOf(one)) || !isRepeated(one));
}

/** Keeps the latest rounds that fit. The rivals in one election stay or go together. */
function latestOf(all: readonly Arrow[], servers: number): StepArrows {
  const parts = groups(all, (one) => (one.topic === 'votes' ? one.round : roundOf(one)));
  let arrows: Arrow[] = [];
  for (const [, part] of sort(parts, ([, own]) => -(max(own, ({ at }) => at) ?? 0))) {
    const more = [...part, ...arrows];
    const isFull = more.length > ROOM.arrowsPerServer * servers || new Set(more.map(roundOf)).size > ROOM.rounds;
    if (isFull && arrows.length > 0) break;
    arrows = more;
  }
  return { arrows, earlier: all.length - arrows.length };
}

/** A client keeps the arrows of its latest request, including its redirects, and of any that a server took. */
const ofClients = (outcomes: readonly Arrow[]): Arrow[] =>
  groups(outcomes, ({ asker }) => asker).flatMap(([, own]) =>
    own.filter(({ serial, changes }) => changes || serial === max(own, (one) => one.serial)),
  );

function readArrows(scene: StageScene, from: Microseconds, keepsNoted: boolean): StepArrows {
  const { trace, kit, time, subject, history, emphasis, clients, look, layout, servers } = scene;
  const transitions = transitionsBetween(trace, from, time);
  const untold = new Set(subject.untold);
  const isShown = (entry: Entry) => !scene.isLeftOut(entry) && (scene.shows('logs') || entry.command.type !== 'noop');
  const ended = transitions
    .flatMap((transition) => messagesEndedBy(kit, transition, isShown))
    .filter(({ key, topic, asker, other }) => {
      const isAskerShown = topic === 'client' ? clients.includes(asker) : scene.isSeated(asker);
      return !untold.has(key) && isAskerShown && scene.isSeated(other);
    });
  const underWay = history.journeys.filter(
    (one) =>
      !one.end &&
      (!look.comesToRest ||
        (emphasis.atRest(one) * emphasis.message(one) > 0 && (subject.heartbeats || !isRoutine(scene, one)))),
  );
  // A held message is overtaken by the rest of its exchange.
  const flying = underWay.filter(({ waits }) => waits !== 'link');
  const unfinished = new Set(flying.map(({ flight }) => exchangeOf(placeOfMessage(kit, flight))));
  // A message in flight stands for its exchange, but not for what the exchange has already brought about.
  const outcomes = outcomesOf(withoutLeftovers(scene, ended, from, keepsNoted)).filter(
    (one) => !unfinished.has(exchangeOf(one)) || one.kind === 'request' || (one.changes && one.kind !== 'ask'),
  );
  const [ofServers, fromClients] = [false, true].map((isClient) =>
    outcomes.filter(({ topic }) => (topic === 'client') === isClient),
  );
  const isEventful =
    fromClients.some(({ isReply }) => isReply) ||
    transitions.some(changesServer) ||
    underWay.length > 0 ||
    ((history.networkChange?.at ?? from) > from && look.isQuiet);
  const isCalm = !isEventful && Boolean(!look.isQuiet || subject.heartbeats || subject.messages);
  const { arrows, earlier } = latestOf(withoutRepeats(tellingOf(scene, ofServers, from, isCalm)), servers.length);
  const pointed = (subject.points ?? []).reduce(
    (chosen, { target }) => {
      const isMeant = (one: Arrow) => waysOf(one).some((way) => keyOfTarget(way) === keyOfTarget(target));
      const isInFlight = flying.some(({ flight }) => goesBetween(flight.packet, target));
      const meant =
        greatest(chosen.filter(isMeant), ({ at }) => at) ?? (isInFlight ? undefined : ended.findLast(isMeant));
      return meant ? [{ ...meant, isPointed: true }, ...chosen.filter((one) => one !== meant)] : chosen;
    },
    [...arrows, ...ofClients(fromClients)],
  );
  const sides = sidesAmong(layout.seating, scene.network);
  const isBeforeCut = ({ topic, asker, other, fate }: Arrow) =>
    topic !== 'client' && fate === 'arrived' && !sides.some((side) => side.includes(asker) && side.includes(other));
  return { arrows: pointed.map((one) => (isBeforeCut(one) ? { ...one, isBeforeCut: true } : one)), earlier };
}

export function stepArrowsOf(scene: StageScene): StepArrows {
  const from = startOfArrows(scene);
  if (from === undefined || scene.isVeiled || scene.look.hidesAnswers || !scene.allowsArrows()) return NONE;
  const end = scene.atEnd();
  return remember(end.frame, `arrows ${from} ${end.id}`, () => {
    // An earlier step's replies would be taken for answers to this step's messages, so they appear only on their own.
    const own = readArrows(end, from, false);
    return own.arrows.length > 0 ? own : readArrows(end, from, true);
  });
}

/** The arrows that the step ends with. The labels that they replace are left out for the whole step. */
export const arrowsOf = (scene: StageScene): readonly Arrow[] => stepArrowsOf(scene).arrows;

/** Whether an arrow of this kind stands for a server's reply, or for what reached it. */
export const hasArrow = (scene: StageScene, kind: Arrow['kind'], server: ServerId): boolean =>
  arrowsOf(scene).some((one) => one.kind === kind && one.other === server && (one.isReply || one.fate === 'arrived'));
