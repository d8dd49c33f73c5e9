/** Builds samples of the stage's marks for the legend, centered on the origin. */
import type { MessageSymbol } from '../../engine/cluster-model';
import type { DialogTexts } from '../../i18n';
import type { LegendMessageExample } from '../../i18n/protocol-text-params';
import type { EntryMark, Mark, PathMark, RimMark, ServerMark, StripSeat } from '../marks/mark-types';
import { rimWidth, sizesFor } from '../marks/sizes';
import type { QuadraticCurve } from '../primitives/geometry';
import { arrowHeadPath, barPath, crossPath, curvePath, POINTER_PATH, solidHeadPath } from '../primitives/svg-paths';
import { BEFORE_CROSS, CROSS, HEAD } from '../stage/network/arrow-route';
import { lookOfSymbol, pillMark } from '../stage/network/message-parts';
import type { StageTexts } from '../stage/stage-types';
import { NOOP_SIGN } from '../table/cell-words';

interface LegendGroup {
  readonly title: string;
  readonly height: number;
  readonly items: readonly (readonly [text: string, ...marks: Mark[]])[];
}

const SIZES = { ...sizesFor({ width: Infinity, height: Infinity }), note: 13 };
const RADIUS = 27;
const TERM = 2;
const PLACE = { layer: 0, x: 0, y: 0, opacity: 1, term: TERM };
const WAY: QuadraticCurve = { a: { x: -52, y: 0 }, control: { x: 0, y: 0 }, b: { x: 52, y: 0 } };

const SYMBOLS: readonly MessageSymbol[] = ['vote', 'granted', 'denied', 'success', 'rejected', 'prevote', 'snapshot'];

const rim = (fraction: number, own?: Partial<RimMark>): Mark => ({
  ...PLACE,
  type: 'rim',
  key: 'rim',
  y: 6,
  r: RADIUS,
  thickness: rimWidth(RADIUS),
  fraction,
  look: 'timer',
  ...own,
});

const entry = (own: Partial<EntryMark>): Mark => ({
  ...PLACE,
  type: 'entry',
  key: 'entry',
  width: 58,
  height: 34,
  look: 'stored',
  label: 'x←1',
  font: 15,
  solid: 1,
  ...own,
});

const path = (look: PathMark['look'], d: string): Mark => ({ ...PLACE, type: 'path', key: look, look, d });

function arrow(look: 'arrow' | 'refusal', short = 0): Mark {
  const tip = { x: WAY.b.x - short, y: 0 };
  return path(look, curvePath({ ...WAY, b: tip }) + solidHeadPath(tip, WAY.a, HEAD));
}

function strip(...votes: StripSeat['vote'][]): Mark {
  const seats = votes.map((vote, i) => ({ id: i + 1, name: String(i + 1), vote, x: (i - 2) * 20, y: 0 }));
  return { ...PLACE, type: 'strip', key: 'strip', r: SIZES.seat, width: 104, height: 22, seats, isElection: true };
}

export function legendGroups(
  texts: StageTexts,
  legend: DialogTexts['legend'],
  examples: readonly LegendMessageExample[],
): LegendGroup[] {
  const { verdicts } = texts;
  const server = (look: ServerMark['look'], status: ServerMark['status'] = 'up'): Mark => ({
    ...PLACE,
    type: 'server',
    key: 'server',
    id: 2,
    y: 6,
    r: RADIUS,
    name: texts.server(2),
    description: '',
    look,
    status,
    termText: texts.chip(TERM),
    termNumber: '',
  });
  const pill = (style: Parameters<typeof pillMark>[1], ...words: string[]) =>
    pillMark(style.look, { term: TERM, ...style }, words, SIZES);
  const wordOf: Partial<Record<MessageSymbol, string>> = {
    ...verdicts.answers,
    vote: verdicts.asksVote,
    snapshot: texts.labels.snapshot,
  };
  const carried = [-2, -1, 0].map((i) =>
    entry({
      key: `entry ${i}`,
      x: i * 18 + (i === 0 ? 20 : 4),
      width: i === 0 ? 44 : 16,
      height: 22,
      label: i === 0 ? 'x←1' : '',
      solid: 0,
    }),
  );
  const messages: LegendGroup['items'] =
    examples.length > 0
      ? examples.map(({ type, mark, says }) => [`${type} · ${says}`, pill(lookOfSymbol(mark))])
      : [
          [legend.empty, { ...pill({ look: 'heartbeat' }), x: -12 }, { ...pill({ look: 'echo' }), x: 12 }],
          [legend.entries, ...carried],
          [legend.probe, pill({ look: 'ask' }, verdicts.asks(texts.chip(TERM)))],
          ...SYMBOLS.map(
            (symbol) => [texts.message[symbol], pill(lookOfSymbol(symbol), wordOf[symbol] ?? '')] as const,
          ),
        ];
  const ownTerm = { text: texts.chip(TERM), font: SIZES.note, place: 'above' } as const;
  const cell = (own: Partial<EntryMark>) => entry({ height: 38, ownTerm, ...own });
  const disk: Mark = { ...PLACE, type: 'disk', key: 'disk', x: 26, y: -15, r: 4, fraction: 0 };
  const bar: Mark = {
    ...PLACE,
    type: 'commitBar',
    key: 'bar',
    server: 2,
    from: 1,
    to: 1,
    x: -29,
    y: 16,
    width: 58,
    height: 8,
  };
  const outline: Mark = { ...PLACE, type: 'box', key: 'outline', look: 'named', width: 64, height: 40, r: 9 };
  return [
    {
      title: legend.servers,
      height: 72,
      items: [
        [legend.follower, server('follower'), rim(0.7)],
        [legend.precandidate, server(examples.length > 0 ? 'outsider' : 'precandidate'), rim(0.9)],
        [legend.candidate, server('candidate'), rim(0.8)],
        [legend.leader, server('leader')],
        [legend.lease, server('leader'), rim(0.4, { r: RADIUS - 4, thickness: 2, look: 'on-leader' })],
        [legend.learner, server('outsider')],
        [legend.crashed, server('follower', 'crashed')],
        [legend.paused, server('follower', 'paused'), rim(0.4)],
        [legend.client, { ...PLACE, type: 'client', key: 'client', r: SIZES.client, isDown: false }],
      ],
    },
    {
      title: legend.log,
      height: 44,
      items: [
        [legend.uncommitted, cell({ solid: 0 })],
        [legend.committed, cell({})],
        [examples.length > 0 ? '' : legend.noop, cell({ label: NOOP_SIGN })],
        [legend.unaware, entry({ y: -5, height: 28 }), bar],
        [legend.numbered, entry({ width: 34, label: legend.cell, term: Number.parseInt(legend.cell, 10) || 0 })],
        [legend.older, entry({ width: 80, label: '', count: 10 })],
        [legend.snapshot, entry({ width: 80, look: 'snapshot', label: 'x = 5' })],
        [legend.pushedOut, entry({ look: 'deleted', solid: 0, degrees: 7 })],
        [legend.harm, entry({ look: 'lost', degrees: 7 })],
        [legend.calledOff, entry({ look: 'deleted' })],
        [legend.unsaved, entry({ solid: 0 }), disk],
        [legend.compared, entry({}), outline],
        [legend.nextIndex, path('pointer', POINTER_PATH)],
        [legend.matchIndex, path('filled-pointer', POINTER_PATH)],
        [legend.refusedSlot, path('refused', crossPath(6))],
      ],
    },
    {
      title: legend.messages,
      height: 32,
      items: [
        ...messages,
        [legend.request, pill({ look: 'plain' }, 'x←1')],
        [legend.lost, path('fault', crossPath(6))],
        [legend.arrow, arrow('arrow')],
        [legend.refusal, arrow('refusal'), pill({ look: 'word', term: 0 }, verdicts.answers.denied)],
        [legend.lostArrow, arrow('arrow', BEFORE_CROSS), { ...path('fault', crossPath(CROSS)), x: WAY.b.x }],
      ],
    },
    {
      title: legend.votes,
      height: 32,
      items: [
        [legend.seats, strip('yes', 'open', 'no', 'yes', 'open')],
        [legend.unheard, strip('yes', 'unheard', 'unheard', 'open', 'open')],
        [legend.twice, strip('yes', 'twice', 'yes', 'open', 'open')],
      ],
    },
    {
      title: legend.network,
      height: 32,
      items: [
        [legend.networkCut, path('cut', curvePath(WAY))],
        [legend.cut, path('broken-link', curvePath(WAY)), path('fault', arrowHeadPath(WAY) + barPath(WAY, 0.5, 11))],
        [
          legend.hold,
          path('broken-link', curvePath(WAY)),
          path('fault', arrowHeadPath(WAY) + barPath(WAY, 0.8, 11) + barPath(WAY, 0.86, 11)),
        ],
      ],
    },
  ];
}
