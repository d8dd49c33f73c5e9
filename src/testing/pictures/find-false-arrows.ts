/** Compares a picture's arrows with the messages in its trace, by where each arrow is drawn and what it says. */
import { least, pairs, range } from 'd3';
import type { Flight, Microseconds, Transition } from '../../engine/sim';
import { isLinkCut } from '../../engine/sim/cluster-state';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { boxOfMark } from '../../picture/marks/mark-box';
import type { Mark } from '../../picture/marks/mark-types';
import { type Box, distance, interpolatePoint, type Point, pointOnCurve } from '../../picture/primitives/geometry';
import type { StagePicture } from '../../picture/stage/scene/stage-scene';
import type { StageMoment } from '../../picture/stage/stage-view';

type Picture = Pick<StagePicture, 'marks' | 'cuts'>;
type Packet = Flight['packet'];

const EARLIER = ' (earlier)';
const LATE = ' (late)';

export const linesIn = (marks: readonly Mark[]) =>
  marks.flatMap((mark) => (mark.type === 'path' && mark.pieces ? { key: mark.key, points: mark.pieces.flat() } : []));

export const dotsOn = (points: readonly Point[]) =>
  pairs(points).flatMap(([a, b]) =>
    range(0, 1, 1 / Math.ceil(distance(a, b) + 1)).map((t) => interpolatePoint(a, b, t)),
  );

/** The server or client at the end of an arrow, as in `S2` or `client 1`. */
function partyAt(marks: readonly Mark[], point: Point): string | undefined {
  const parties = marks.filter((mark) => mark.type === 'server' || mark.type === 'client');
  const nearest = least(parties, (mark) => distance(mark, point) - mark.r);
  // A path stops short of a crown, and a client's begins beside its label.
  if (nearest === undefined || distance(nearest, point) > Math.max(1.6 * nearest.r + 8, 30)) return undefined;
  return nearest.type === 'server' ? `S${nearest.id}` : nearest.key;
}

export const endsOf = ({ type, from, to }: Packet) => [
  type === 'ClientRequest' ? `client ${from}` : `S${from}`,
  type === 'ClientResponse' ? `client ${to}` : `S${to}`,
];

/** What an arrow may say in English about its message. Entries go by their commands, which the logs show. */
function mayBeCalled(packet: Packet, word: string): boolean {
  const agrees = ('voteGranted' in packet && packet.voteGranted) || ('success' in packet && packet.success);
  if ('voteGranted' in packet || 'success' in packet) {
    const yes = { RequestVoteResponse: 'vote', PreVoteResponse: 'pre-vote' }[packet.type as string] ?? 'ack';
    return agrees ? word === yes : word === 'no' || word === `no: term ${packet.term}`;
  }
  if (packet.type === 'AppendEntries' && packet.entries.length > 0) {
    const values = packet.entries.flatMap(({ command }) =>
      command.type === 'client' && command.operation.type === 'put' ? command.operation.value : [],
    );
    const isBare = packet.entries.every(({ command }) => command.type === 'noop');
    const isOneWrite = values.length === 1 && packet.entries.length === 1 && word.includes('←');
    return isOneWrite ? word.includes(values[0]) : !/^(vote\??|no|ack)$/.test(word) && (word !== 'heartbeat' || isBare);
  }
  if (packet.type === 'ClientRequest' || (packet.type === 'ClientResponse' && packet.answer.type === 'redirect'))
    return word === 'not the leader' || word === 'redirect';
  const words: Partial<Record<Packet['type'], string>> = {
    RequestVote: 'vote?',
    PreVote: 'pre-vote?',
    AppendEntries: 'heartbeat',
    InstallSnapshot: 'snapshot',
    InstallSnapshotResponse: 'ack',
    TimeoutNow: 'TimeoutNow',
    ReadIndex: 'read index',
    ReadIndexResponse: 'read index',
    ClientResponse: 'answer',
  };
  return words[packet.type] === word;
}

export function endedIn(transitions: readonly Transition[]) {
  return transitions.flatMap(({ kind, flight, events }) => [
    ...(kind === 'deliver' && flight ? [{ flight, loss: null }] : []),
    ...events.flatMap((event) => (event.type === 'lose' ? { flight: event.flight, loss: event.reason } : [])),
  ]);
}

/**
 * Returns one sentence for each arrow that's false.
 *
 * @param checksWords false if the picture isn't in English
 */
export function findFalseArrows(
  { trace, time, view }: StageMoment,
  { marks, cuts }: Picture,
  from: Microseconds,
  checksWords = true,
) {
  const lines = linesIn(marks);
  const transitions = lines.length === 0 ? [] : transitionsBetween(trace as RaftTrace, from, time);
  const ended = endedIn(transitions);
  return lines.flatMap(({ key, points }) => {
    const message = ended.find(({ flight }) => `arrow ${flight.key}` === key);
    if (message === undefined) return `${key} stands for no message of this step`;
    const { flight, loss } = message;
    const [sender, receiver] = endsOf(flight.packet);
    const name = `${flight.packet.type} from ${sender} to ${receiver}`;
    const [cross, word] = ['cross', 'word'].map((part) => marks.find((mark) => mark.key === `${key} ${part}`));
    const text = word?.type === 'pill' && checksWords ? word.lines[0].replaceAll('\u00a0', ' ') : null;
    const [{ network }, { packet }] = [clusterAt(trace, time), flight];
    const isCutSince = !name.includes('client') && isLinkCut(network, packet.from, packet.to);
    const term = / \(term (\d+)\)$/.exec(text ?? '')?.[1];
    // A refusal carries its sender's term, and a pre-vote the term before its election.
    const carriesItsRound = !packet.type.startsWith('PreVote') && !text?.startsWith('no ');
    const isRejected = transitions.some(
      (one) => one.flight === flight && one.rules.some((rule) => /^(?:fail|refuse)/.test(rule)),
    );
    const crossesCut =
      cross === undefined &&
      !isCutSince &&
      (!name.includes('client') || view.arrangement === 'rows') &&
      dotsOn(points).some((dot) => cuts.some((cut) => isOnCut(cut, dot)));
    return [
      view.subject?.untold?.includes(flight.key) && `${name} is untold`,
      partyAt(marks, points[0]) !== sender && `${name} doesn't begin at its sender`,
      loss === null && partyAt(marks, points[points.length - 1]) !== receiver && `${name} doesn't end at its receiver`,
      (loss === null) !== (cross === undefined) &&
        `${name} ${loss ? 'was lost, but has no cross' : 'arrived, but has a cross'}`,
      crossesCut && `${name} crosses a partition`,
      text?.endsWith(LATE) && flight.due <= flight.arrivesAt && `${name} is called late, but wasn't held`,
      text?.endsWith(' (rejected)') && !isRejected && `${name} is called rejected, but wasn't`,
      term && carriesItsRound && Reflect.get(packet, 'term') !== Number(term) && `${name} has the wrong term`,
      text?.endsWith(EARLIER) && !isCutSince && `${name} is called earlier than a partition that isn't there`,
      text !== null &&
        !mayBeCalled(flight.packet, text.replace(/ \((?:earlier|late|rejected|term \d+)\)$/, '')) &&
        `${name} is called "${text}"`,
    ].filter((fault) => typeof fault === 'string');
  });
}

const isOnCut = (cut: Picture['cuts'][number], dot: Point) =>
  range(0, 1, 0.004).some((t) => distance(pointOnCurve(cut, t), dot) < 1.5);

const holds = ({ x, y, width, height }: Box, point: Point) =>
  point.x > x + width * 0.03 && point.x < x + width * 0.97 && point.y > y + 1.5 && point.y < y + height - 1.5;

/** Finds the words, entries, tallies, and servers that an arrow, its cross, or its word covers. */
export function findCoveringArrows({ marks, viewBox }: Pick<StagePicture, 'marks' | 'viewBox'>): string[] {
  const solid = marks.filter(
    ({ opacity, type, flight }) => opacity > 0.3 && flight === undefined && type !== 'box' && type !== 'rim',
  );
  const covers = (dot: Point, mark: Mark) => {
    if (mark.type === 'server' || mark.type === 'client') return distance(mark, dot) < mark.r - 0.5;
    const box = boxOfMark(mark);
    return box !== null && holds(box, dot);
  };
  return marks.flatMap((arrow) => {
    if (!/^arrow (?:\d|earlier)/.test(arrow.key)) return [];
    const box =
      arrow.type === 'pill' || arrow.type === 'text'
        ? boxOfMark(arrow)
        : { x: arrow.x - 4, y: arrow.y - 4, width: 8, height: 8 };
    const line = arrow.type === 'path' ? arrow.pieces : undefined;
    const { x = 0, y = 0, width = 0, height = 0 } = box ?? {};
    const dots = (
      line ?? [[0, 1].flatMap((down) => [0, 1].map((across) => ({ x: x + across * width, y: y + down * height })))]
    ).flatMap(dotsOn);
    const isCutOff = dots.some(
      (dot) =>
        dot.x < viewBox.x ||
        dot.y < viewBox.y ||
        dot.x > viewBox.x + viewBox.width ||
        dot.y > viewBox.y + viewBox.height,
    );
    // A word may stand on a line of its own fan, and hides that part of it.
    const under = solid.filter(
      (mark) => mark !== arrow && !(line && mark.key.startsWith('arrow ')) && dots.some((dot) => covers(dot, mark)),
    );
    return [...(isCutOff ? [`${arrow.key} is cut off`] : []), ...under.map(({ key }) => `${arrow.key} covers ${key}`)];
  });
}
