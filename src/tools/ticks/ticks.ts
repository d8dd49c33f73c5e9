/** The ticks on the slider, which has one for each move. */
import { groups } from 'd3';
import { type AnyAction, type Move, movesOf, SECOND, siteOf, sitesAtEnd } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Texts } from '../../i18n';
import type { playbackToolTexts } from '../../i18n/en/sandbox/playback-tools';
import type { NamedMoment } from '../../picture/timeline/TimelineParts';
import { type TimeAxis, timeToX } from '../../picture/timeline/time-axis';

type TickTexts = Pick<Texts, 'common'> & Pick<typeof playbackToolTexts, 'ticks'>;

/** The actions that go by another's name. */
const NAMED_AS = {
  alignTimers: 'setTiming',
  spreadTimers: 'setTiming',
  awaitHeartbeats: 'setTiming',
  setElectionTimeout: 'setTiming',
  setElectionMin: 'setTiming',
  resetTimeout: 'setTiming',
  letRun: 'setTiming',
  lead: 'setTiming',
  setLink: 'setNetwork',
  resetLink: 'setNetwork',
  setRoundTrip: 'setNetwork',
  hold: 'setNetwork',
  release: 'setNetwork',
  setClientTimeout: 'setClients',
  crashClient: 'setClients',
  restartClient: 'setClients',
  retryRequest: 'setClients',
  addServer: 'changeMembers',
  refuse: 'decide',
} as const;

const hasOtherName = (type: string): type is keyof typeof NAMED_AS => type in NAMED_AS;

/** In a recording, a server can start without having been seen to stop, which leaves no key moment. */
const isFirstStart = ({ marks }: Trace, { at, actions }: Move): boolean =>
  actions[0].action.type === 'restart' && !marks.some((mark) => mark.at === at);

const serverOf = (action: AnyAction) => ('server' in action ? action.server : 'from' in action ? action.from : 0);

/** Says when a move was made and what it was, such as "344 ms: S1 sends entries to S2". */
export function nameOfMove(trace: Trace, move: Move, { common, ticks }: TickTexts): string {
  const { at, actions } = move;
  const [first, ...rest] = actions.map(({ action }) => (action.type === 'inGroup' ? action.action : action));
  const { type } = first;
  const server = serverOf(first);
  const added = actionsOfType(trace.run, 'addServer').filter((one) => one.at <= at);
  const count = trace.run.config.servers + added.length;
  const site = siteOf(sitesAtEnd(trace.run), server);
  const isWholeSite =
    'server' in first && rest.length > 0 && actions.length === site?.servers.filter((id) => id <= count).length;
  const who = isWholeSite ? site.name : common.server(server);
  const to = 'to' in first && first.to !== null ? common.server(first.to) : '';
  const others = isWholeSite ? 0 : rest.filter((one) => one.type === type && 'server' in one).length;
  const name = (kind: keyof typeof ticks.moves) => ticks.together([ticks.at(at, ticks.moves[kind](who, to))], others);
  if (type === 'submit' || type === 'clientRequest')
    return ticks.at(at, ticks.request(formatOperation(first.operation), type === 'submit' ? who : to));
  if (type === 'talk' && to === '') return name('expireTimer');
  if (type === 'talk') return name(transitionAt(trace, at)?.before?.role === 'leader' ? 'send' : 'askVote');
  if (type === 'changeMembers' && transitionAt(trace, at)?.rules.includes('cancelCatchUp')) return name('cancelChange');
  return name(isFirstStart(trace, move) ? 'start' : hasOtherName(type) ? NAMED_AS[type] : type);
}

/** A real server logs several lines as it starts, within about this long. */
const STARTUP = 5 * SECOND;

/** The moves between two times, without the extra starts that a server's log reports. */
export function shownMoves(trace: Trace, from: number, to: number): Move[] {
  const moves = movesOf(trace.run);
  const isRepeat = (move: Move) =>
    isFirstStart(trace, move) &&
    moves.some(
      ({ at, actions: [{ action }] }) =>
        action.type === 'restart' &&
        action.server === serverOf(move.actions[0].action) &&
        at < move.at &&
        move.at - at < STARTUP,
    );
  return moves.filter((move) => from <= move.at && move.at <= to && !isRepeat(move));
}

/** How many names fit in a tooltip. */
const MOST_NAMES = 3;

/** Puts each tick at its true time. Those on the same pixel look like one, so they share a button. */
export function placeTicks(
  all: readonly Omit<NamedMoment, 'x'>[],
  axis: TimeAxis,
  { ticks }: TickTexts,
): NamedMoment[] {
  const sorted = all.toSorted((a, b) => a.at - b.at);
  return groups(sorted, ({ at }) => Math.round(timeToX(axis, at))).map(([x, same]) => {
    const names = same.slice(0, MOST_NAMES).map(({ name }) => name);
    return { at: same[0].at, x, name: ticks.together(names, same.length - names.length) };
  });
}
