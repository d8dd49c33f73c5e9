/** Finds what a picture's arrows leave out. A reader takes a missing arrow to mean that nothing was sent. */
import { cross } from 'd3';
import { entriesBetween } from '../../engine/cluster-model';
import { isServerToServerPacket, type Microseconds, type Transition } from '../../engine/sim';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { distance } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';
import type { StageMoment } from '../../picture/stage/stage-view';
import { dotsOn, endedIn, endsOf, linesIn } from './find-false-arrows';

/** What a delivered message did to its receiver that the picture has to account for, or null. */
function changeIn({ before, after, flight }: Transition, hidesNoops: boolean, hidesLogs: boolean): string | null {
  if (before === null || after === null) return null;
  const gained = before.log === after.log ? [] : entriesBetween(after.log, before.log.index + 1, after.log.index);
  const isOwn = after.role === 'leader';
  if (!hidesLogs && !isOwn && gained.some(({ command }) => !hidesNoops || command.type !== 'noop')) return 'entries';
  if (before.role === 'leader' && after.role !== 'leader' && before.currentTerm < after.currentTerm) return 'deposes';
  const { packet } = flight ?? {};
  const isVote = packet?.type === 'RequestVoteResponse' && packet.voteGranted && packet.term === before.currentTerm;
  if (isVote && before.role === 'candidate') return 'vote';
  return before.currentTerm !== after.currentTerm || before.role !== after.role ? 'state' : null;
}

/** Returns one sentence for each message that needs an arrow and has none, and for each that has one too many. */
export function findMissingArrows(
  { trace, time, view }: StageMoment,
  { marks }: Pick<StagePicture, 'marks'>,
  from: Microseconds,
): string[] {
  const hides = (part: string) => view.without?.some((one) => one === part) ?? false;
  if (view.isQuestion || view.isVeiled || !view.subject || hides('arrows') || hides('messages')) return [];
  // The state diagram and the columns of several groups have no room for arrows.
  if (view.arrangement === 'roles' || (trace.run.config.groups ?? 1) > 1) return [];
  const transitions = transitionsBetween(trace as RaftTrace, from, time);
  const isSeated = (id: number) => marks.some((mark) => mark.type === 'server' && mark.id === id);
  const ended = endedIn(transitions).filter(
    ({ flight: { key, packet } }) =>
      isServerToServerPacket(packet) &&
      isSeated(packet.from) &&
      isSeated(packet.to) &&
      !view.subject?.untold?.includes(key),
  );
  const lines = linesIn(marks);
  const drawn = ended.filter(({ flight }) => lines.some(({ key }) => key === `arrow ${flight.key}`));
  const { flights, held, hosts } = clusterAt(trace as RaftTrace, time);
  const resting = [...flights, ...held, ...hosts.flatMap(({ inbox }) => inbox)].filter(({ key }) =>
    marks.some(({ flight }) => flight === key),
  );
  const shown = [...drawn.map(({ flight }) => flight), ...resting].map(({ packet }) => packet);
  const nameOf = ({ packet }: (typeof resting)[number]) => `${packet.type} from ${endsOf(packet).join(' to ')}`;
  const admitsEarlier = marks.some(({ key }) => key === 'arrow earlier');
  const endOf = (key: number) => transitions.find(({ flight }) => flight?.key === key)?.at ?? 0;
  const lastDrawn = Math.max(...drawn.map(({ flight }) => endOf(flight.key)));

  const changes = transitions.flatMap((transition) => {
    const { kind, flight, at } = transition;
    const change = kind === 'deliver' && changeIn(transition, hides('indexes'), hides('logs'));
    if (!change || !flight || !ended.some((one) => one.flight === flight) || (admitsEarlier && at < lastDrawn))
      return [];
    const { from: sender, to: receiver } = flight.packet;
    const goes = (one: number, other: number) => shown.some((packet) => packet.from === one && packet.to === other);
    // A reply stands for its request, but only an arrow toward a log or a candidate explains what it gained.
    const isTold = goes(sender, receiver) || (change !== 'entries' && change !== 'vote' && goes(receiver, sender));
    return isTold ? [] : `${nameOf(flight)} changed its receiver (${change}), but has no arrow`;
  });

  const votes = ended.filter(({ flight }) => flight.packet.type === 'RequestVoteResponse' && flight.sentAt > from);
  const silences = votes.flatMap(({ flight, loss }) => {
    const isAlike = ({ flight: other }: (typeof ended)[number]) =>
      other.packet.type === flight.packet.type &&
      other.packet.to === flight.packet.to &&
      Reflect.get(other.packet, 'term') === Reflect.get(flight.packet, 'term');
    const isTold = shown.some(({ from: sender, to }) => sender === flight.packet.from && to === flight.packet.to);
    return loss === null && !isTold && drawn.some(isAlike)
      ? `${nameOf(flight)} has no arrow, unlike other replies`
      : [];
  });

  const pointed = view.subject.points?.length;
  const isLeftOver = ({ flight }: (typeof ended)[number]) =>
    flight.sentAt <= from && flight.due === flight.arrivesAt && flight.packet.type === 'RequestVoteResponse';
  const isCounted = ({ flight }: (typeof ended)[number]) =>
    transitions.some(
      (one) => one.flight?.key === flight.key && (one.before?.role !== 'leader' || one.after?.role !== 'leader'),
    );
  const leftovers = drawn.filter(isLeftOver);
  const stale = pointed || leftovers.some(isCounted) ? [] : leftovers.filter(({ loss }) => loss === null);

  const dotsOf = ({ flight }: (typeof ended)[number]) =>
    dotsOn(lines.find(({ key }) => key === `arrow ${flight.key}`)?.points ?? []);
  const shared = cross(drawn, drawn).flatMap(([lost, arrived]) => {
    const isSameLink = `${endsOf(lost.flight.packet)}` === `${endsOf(arrived.flight.packet)}`;
    if (lost.loss === null || arrived.loss !== null || !isSameLink) return [];
    const end = dotsOf(lost).at(-1);
    return end && dotsOf(arrived).some((dot) => distance(dot, end) < 2)
      ? `${nameOf(lost.flight)} is lost on another's line`
      : [];
  });

  return [...changes, ...silences, ...stale.map(({ flight }) => `${nameOf(flight)} is left over`), ...shared];
}
