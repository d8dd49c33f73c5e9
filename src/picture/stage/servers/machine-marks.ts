/** Draws the state machines at the end of the rows, as in Figure 1 of the paper, and animates entries being applied. */
import { cross, range } from 'd3';
import { entriesBetween } from '../../../engine/cluster-model';
import type { ServerView } from '../../../engine/trace/frame-types';
import { clamp } from '../../../engine/utils';
import { entryAtIndex } from '../../logs/log-lookup';
import { firstThatFits } from '../../marks/fit-text';
import { labelMarks, textMark } from '../../marks/label';
import { boxMark, LAYER, type Mark, pathMark } from '../../marks/mark-types';
import { mix } from '../../primitives/geometry';
import { arrowPath } from '../../primitives/svg-paths';
import { commandIn, entryMark } from '../../table/entry-marks';
import type { StageLayout } from '../layout/stage-layout';
import { CHANGE_STAYS } from '../scene/effects';
import { stillAt } from '../scene/recent-history';
import type { StageScene } from '../scene/stage-scene';
import type { ViolationLocation } from '../scene/violation-to-show';
import type { StageView } from '../stage-view';

type Column = NonNullable<StageLayout['machines']>;
type Picture = Pick<StageView, 'arrangement' | 'without'>;

export const showsMachines = ({ arrangement, without = [] }: Picture): boolean =>
  arrangement === 'rows' && without.includes('keys') && !without.includes('values');

/** Whether a step adds state machines to the rows that the previous step showed. */
export const revealsMachines = (before: Picture, after: Picture): boolean =>
  before.arrangement === 'rows' && !showsMachines(before) && showsMachines(after);

/** The share of the animation after which an entry has reached the state machine. */
const ARRIVED = 0.8;
/** How many of the most recently applied entries to look at. */
const RECENT = 8;

const wordIn = (scene: StageScene, { values, status }: ServerView): string =>
  status === 'crashed' ? '' : [...values].map((held) => scene.valueLabel(...held)).join();

/**
 * The animation of a server's last applied entry: its progress, the previous value, and the brightness of the arrow.
 */
function applyingAt(scene: StageScene, server: ServerView) {
  const { progress, trace } = scene;
  const { id, log, base, lastApplied } = server;
  const event = scene.events('commit', id).at(-1);
  const earlier = event && wordIn(scene, stillAt(trace, event.at - 1).servers[id - 1] ?? server);
  const word = wordIn(scene, server);
  // A no-op or a duplicate command leaves the value unchanged.
  const applied = event !== undefined && earlier !== word ? event : undefined;
  const isOfStep = applied !== undefined && applied.at > (scene.playedFrom ?? Infinity);
  const entry = entriesBetween(
    log,
    Math.max(base + 1, lastApplied - RECENT),
    Math.min(lastApplied, log.index),
  ).findLast((one) => scene.labelOf(one) === word);
  const revealed = isOfStep ? 1 : (progress.revealed ?? 1);
  if (revealed < 1)
    return { word, before: '', entry, done: revealed, light: entry ? clamp(8 * Math.min(revealed, 1 - revealed)) : 0 };
  const done = applied === undefined ? 1 : scene.effect(applied.at);
  const fading = applied === undefined || scene.look.comesToRest ? 1 : scene.effect(applied.at + CHANGE_STAYS);
  return { word, before: earlier ?? '', entry, done, light: entry ? clamp(8 * done) * (isOfStep ? 1 : 1 - fading) : 0 };
}

function marksOfRow(scene: StageScene, server: ServerView, { left, start, width }: Column, isWrong: boolean): Mark[] {
  const { layout, texts } = scene;
  const { sizes, logs, seats } = layout;
  const { id } = server;
  const { y } = seats[id - 1];
  const height = logs?.cellHeight ?? sizes.line;
  const x = start + width / 2;
  const { word, before, entry, done, light } = applyingAt(scene, server);
  const opacity = server.status === 'crashed' ? 0.35 : 1;
  const box = boxMark(`value ${id} box`, 'machine', {
    layer: LAYER.bodies,
    x,
    y,
    width,
    height,
    r: height / 2,
    opacity,
  });
  const said = (text: string, opacity: number): Mark[] => {
    const fitted = commandIn([text], { width: Math.max(width, 5 * sizes.note), height }, sizes);
    const words = {
      key: `value ${id} ${text}`,
      text: fitted?.label ?? '',
      look: isWrong ? 'fault' : 'strong',
    } as const;
    return fitted === null ? [] : [{ ...textMark(words, x, y, fitted.font), opacity }];
  };
  const arrived = clamp((done - ARRIVED) / (1 - ARRIVED));
  const [a, b] = [left + sizes.arrow * 0.1, start - sizes.arrow * 0.1].map((end) => ({ x: end, y }));
  const arrow = arrowPath({ a, control: a, b });
  const verb = firstThatFits([texts.verdicts.applies], sizes.arrow, sizes.cause);
  const says = texts.verdicts.spoken.changes.applied(scene.nameOf(id), word);
  const marks: Mark[] = [
    box,
    ...(isWrong ? [{ ...box, key: `harm machine ${id}`, look: 'broken' } as const] : []),
    pathMark(`apply ${id}`, 'rule', arrow),
    pathMark(`apply ${id} taken ${word}`, 'taken', arrow, { opacity: light }),
    {
      ...textMark(
        { key: `change applies ${id} ${word}`, text: verb, says, look: 'strong' },
        (a.x + b.x) / 2,
        y - Math.max(sizes.line, height * 0.31 + sizes.cause * 0.6),
        sizes.cause,
      ),
      opacity: verb === '' ? 0 : light,
    },
    ...(arrived < 1 && before !== word ? said(before, 1 - arrived) : []),
    ...said(word, before === word ? 1 : arrived),
  ];
  if (done === 0 || done === 1 || entry === undefined) return marks;
  // A copy of the entry leaves its cell and moves into the state machine.
  const t = clamp(done / ARRIVED);
  const column = scene.columnOf(entry) ?? 0;
  const size = { width: Math.min(scene.columns.width(column), width) * 0.8, height: height * 0.62 };
  const copy = entryMark(scene, server, entry, `applied ${id}`, { ...size, x: mix(scene.slot(id, column).x, x, t), y });
  const shown = Math.min(clamp(8 * done), 1 - arrived);
  return [...marks, { ...copy, ...commandIn([word], size, sizes), layer: LAYER.signs, opacity: shown }];
}

/** The heading above the state machines. When indexes are hidden, the logs get a heading too. */
function headingMarks(scene: StageScene, { left, start, width }: Column): Mark[] {
  const { layout, servers, texts } = scene;
  const { sizes, seats, logs } = layout;
  const hasIndexes = scene.shows('indexes');
  // The larger heading would otherwise touch the outline of a highlighted entry.
  const lift = hasIndexes ? 0 : (sizes.word - sizes.note) / 2;
  const y = Math.min(...servers.map(({ id }) => seats[id - 1].y)) - (logs?.table?.head ?? 0) - lift;
  const look = hasIndexes ? 'quiet' : 'strong';
  const font = hasIndexes ? sizes.note : sizes.word;
  const heading = (key: string, text: string, from: number, to: number, x: number, brief?: string) =>
    labelMarks(
      { left: from, right: to, x, y, lines: 1, grows: 'up' },
      [{ parts: [{ key, text, look, font }], brief }],
      sizes,
    );
  const first = seats[servers[0].id - 1].log.x;
  const { stateMachine, state, logHeading } = texts.verdicts;
  return [
    ...heading('state machine', stateMachine, left, start + width + 2, start + width / 2, state),
    ...(hasIndexes || !scene.shows('logs') ? [] : heading('log', logHeading, first, left, (first + left) / 2)),
  ];
}

/**
 * Finds the first two servers whose state machines are drawn and that applied different entries at the same index. Only
 * the last few indexes that both have applied are compared.
 */
export function misappliedIn(scene: StageScene): ViolationLocation | null {
  if (scene.layout.machines === undefined || !scene.shows('values') || scene.look.hidesAnswers || !scene.kit.hasRoles)
    return null;
  for (const [one, other] of cross(scene.servers, scene.servers).filter(([a, b]) => a.id < b.id)) {
    const last = Math.min(one.lastApplied, other.lastApplied);
    const index = range(Math.max(one.base, other.base, last - RECENT) + 1, last + 1).find(
      (at) => entryAtIndex(one.log, at)?.term !== entryAtIndex(other.log, at)?.term,
    );
    if (index !== undefined)
      return { property: 'stateMachineSafety', servers: [one.id, other.id], index, election: null };
  }
  return null;
}

export function machineMarks(scene: StageScene): Mark[] {
  const { machines } = scene.layout;
  if (machines === undefined || !scene.shows('values')) return [];
  const wrong = misappliedIn(scene)?.servers ?? [];
  return [
    ...(scene.shows('captions') ? headingMarks(scene, machines) : []),
    ...scene.servers.flatMap((server) => marksOfRow(scene, server, machines, wrong.includes(server.id))),
  ];
}
