/**
 * Marks links that are cut or held in one direction. The marks sit beside the lanes of both servers, because most pairs
 * of servers don't have adjacent lanes to draw between.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { Trace } from '../../engine/trace/trace-types';
import { serverName } from '../../i18n/server-display-names';
import type { TimeWindow } from '../timeline/time-axis';

/** A directed link on which messages are lost (`cut`) or wait (`hold`) for some time. */
export interface BlockedLinkPeriod {
  readonly type: 'cut' | 'hold';
  readonly from: ServerId;
  readonly to: ServerId;
  readonly since: number;
  /** Infinity if the link is still blocked. */
  readonly until: number;
}

/**
 * A stripe along one side of a server's lane. It marks a period in which the same links are blocked between that server
 * and the servers on that side.
 */
export interface BlockedLinkLaneMarker {
  readonly lane: ServerId;
  readonly side: 'above' | 'below';
  readonly from: number;
  readonly to: number;
  /** Whether at least one of the links loses messages. If not, the links only hold them. */
  readonly isCut: boolean;
  /** Names the links, such as "→S4 ×" or "S1→ ‖"; empty if there is no room. */
  readonly text: string;
}

type Actions = Trace['run']['actions'];

/** The blocked links of a whole run, cached because every frame needs some of them. */
interface GateCache {
  readonly all: readonly BlockedLinkPeriod[];
  readonly sides: readonly LaneSide[];
}

interface LaneSide extends Pick<BlockedLinkLaneMarker, 'lane' | 'side'> {
  readonly pieces: readonly Piece[];
}

/** A period without changes to the blocked links. */
interface Piece extends TimeWindow {
  readonly isCut: boolean;
  readonly links: readonly BlockedLinkPeriod[];
}

const known = new WeakMap<Actions, GateCache>();

function knownOf({ actions }: Trace['run']): GateCache {
  const found = known.get(actions);
  if (found !== undefined) return found;
  const all = allBarred(actions);
  const made = { all, sides: all.length === 0 ? [] : sidesOf(all) };
  known.set(actions, made);
  return made;
}

/** The blocked-link periods that overlap a time window, ordered by start time. */
export function blockedLinkPeriods(run: Trace['run'], { from, to }: TimeWindow): readonly BlockedLinkPeriod[] {
  return knownOf(run).all.filter(({ since, until }) => since <= to && until > from);
}

function allBarred(actions: Actions): BlockedLinkPeriod[] {
  const all: BlockedLinkPeriod[] = [];
  const open = new Map<string, Omit<BlockedLinkPeriod, 'until'>>();
  const close = (key: string, until: number) => {
    const barred = open.get(key);
    if (barred !== undefined) all.push({ ...barred, until });
    open.delete(key);
  };
  for (const { at, action } of actions) {
    if (action.type === 'heal') for (const key of [...open.keys()]) close(key, at);
    else if (action.type === 'cut' || action.type === 'hold') {
      const { type, from, to } = action;
      const key = `${type} ${from} ${to}`;
      if (!open.has(key)) open.set(key, { type, from, to, since: at });
    } else if (action.type === 'repair' || action.type === 'release') {
      close(`${action.type === 'repair' ? 'cut' : 'hold'} ${action.from} ${action.to}`, at);
    }
  }
  for (const key of [...open.keys()]) close(key, Number.POSITIVE_INFINITY);
  return all.sort((a, b) => a.since - b.since || a.from - b.from || a.to - b.to);
}

/**
 * The markers in a time window, for the first `servers` lanes.
 *
 * @param least periods shorter than this get no text, and are merged if they're adjacent
 */
export function blockedLinkLaneMarkers(
  run: Trace['run'],
  servers: number,
  shown: TimeWindow,
  least: number,
): BlockedLinkLaneMarker[] {
  return knownOf(run).sides.flatMap((one) => (one.lane > servers ? [] : gatesOf(one, shown, least)));
}

function gatesOf({ lane, side, pieces }: LaneSide, shown: TimeWindow, least: number): BlockedLinkLaneMarker[] {
  const gates: { -readonly [Field in keyof BlockedLinkLaneMarker]: BlockedLinkLaneMarker[Field] }[] = [];
  for (const { from, to, isCut, links } of pieces) {
    if (to <= shown.from || from >= shown.to) continue;
    const isShort = to - from < least;
    const last = gates.at(-1);
    if (isShort && last?.text === '' && last.isCut === isCut && from - last.to <= least / 6) {
      last.to = to;
    } else gates.push({ lane, side, from, to, isCut, text: isShort ? '' : textOf(links, lane) });
  }
  return gates;
}

const peerOf = (one: BlockedLinkPeriod, lane: ServerId): ServerId => (one.from === lane ? one.to : one.from);

function sidesOf(all: readonly BlockedLinkPeriod[]): LaneSide[] {
  const lanes = Math.max(...all.map(({ from, to }) => Math.max(from, to)));
  return Array.from({ length: lanes }, (_, i) => i + 1).flatMap((lane) =>
    (['above', 'below'] as const).map((side) => {
      const isHere = (one: BlockedLinkPeriod) => (one.from === lane || one.to === lane) && one.from !== one.to;
      const own = all.filter((one) => isHere(one) && peerOf(one, lane) > lane === (side === 'below'));
      return { lane, side, pieces: piecesOf(own) };
    }),
  );
}

/** Splits the time wherever a link changes. `links` are ordered by start time. */
function piecesOf(links: readonly BlockedLinkPeriod[]): Piece[] {
  const ends = [...new Set(links.flatMap(({ since, until }) => [since, until]))].sort((a, b) => a - b);
  const pieces: Piece[] = [];
  let next = 0;
  let open: BlockedLinkPeriod[] = [];
  for (let i = 0; i + 1 < ends.length; i++) {
    const [from, to] = [ends[i], ends[i + 1]];
    open = open.filter(({ until }) => until > from);
    while (next < links.length && links[next].since <= from) open.push(links[next++]);
    if (open.length > 0) pieces.push({ from, to, isCut: open.some(({ type }) => type === 'cut'), links: open.slice() });
  }
  return pieces;
}

function textOf(links: readonly BlockedLinkPeriod[], lane: ServerId): string {
  const parts = (['cut', 'hold'] as const).flatMap((type) => {
    const own = links.filter((one) => one.type === type);
    const out = own.filter(({ from }) => from === lane).map(({ to }) => to);
    const back = own.filter(({ to }) => to === lane).map(({ from }) => from);
    const both = out.filter((id) => back.includes(id));
    const only = (ids: readonly ServerId[]) => ids.filter((id) => !both.includes(id));
    const groups = [namesOf('↔', both, ''), namesOf('→', only(out), ''), namesOf('', only(back), '→')];
    const text = groups.filter((group) => group !== '').join(' ');
    return text === '' ? [] : [`${text} ${type === 'cut' ? '×' : '‖'}`];
  });
  return parts.join('  ');
}

function namesOf(before: string, ids: readonly ServerId[], after: string): string {
  const names = ids.toSorted((a, b) => a - b).map(serverName);
  return names.length === 0 ? '' : `${before}${names.join(',')}${after}`;
}
