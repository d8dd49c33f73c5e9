/** The verdict of a server beside it, with the cells that it compared; or where a safety property broke. */
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import type { DecisionView } from '../../engine/trace/decision-evidence';
import type { Box } from '../primitives/geometry';
import { nearestPointInBox } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { type DecisionSummary, decisionSummaryOf, placeDecisionCard, violationSummaryOf } from './decision-card-layout';
import { decisionEvidenceCells, type LogCellPosition, violationLocationOf } from './decision-to-show';
import { LINGER } from './effects';
import { placeOnce } from './free-space';
import { type BoxMark, LAYER, type Mark } from './marks';
import { termBeside } from './stage-layout';
import type { StageScene } from './stage-scene';

/** The sentence of a step that names nobody is about its last event. */
const LAST_EVENT: Microseconds = MILLISECOND;

/** Without those that sent a message which is no part of the story. */
export function toldDecisions({ history, subject }: StageScene): readonly DecisionView[] {
  if (subject.untold === undefined) return history.decisions;
  const untold = history.journeys.filter(({ flight }) => subject.untold?.includes(flight.key));
  return history.decisions.filter((decision) => !untold.some(({ origin }) => origin === decision));
}

/** The decisions worth telling, oldest first. Each takes the place of the one before; a count is told by its tally. */
function decisionsToTell(scene: StageScene): DecisionView[] {
  const { history, subject, progress, view } = scene;
  const chosen = history.journeys.find(({ flight }) => scene.selects(flight.key));
  if (chosen !== undefined && progress.until === scene.time)
    return chosen.origin?.asker === chosen.flight.packet.to && chosen.origin.evidence?.type !== 'count'
      ? [chosen.origin]
      : [];
  const { selection } = scene.options;
  const named = view.subject === undefined && selection?.type === 'server' ? [selection.id] : (subject.servers ?? []);
  const recent = named.length === 0 && view.subject !== undefined ? LAST_EVENT : LINGER;
  return toldDecisions(scene).filter((decision) => {
    const { server, at, question, answer, evidence, isRoutine } = decision;
    if (isRoutine || (named.length > 0 && !named.includes(server))) return false;
    if (evidence?.type === 'committed' && !scene.shows('logs')) return false;
    // What a server decided before the step's event is told only as the reason for that event.
    const isReason = named.length > 0 && question.type !== 'stand';
    if (progress.until !== null && progress.until >= at && progress.until - at <= recent)
      return subject.claim === undefined && (isReason || at >= (subject.since ?? at));
    // On the way only news is told: an entry that lands or a vote that flies speaks for itself.
    const isNews = answer === 'no' || question.type === 'overwrite' || question.type === 'stand';
    return (
      isNews &&
      at > progress.since &&
      evidence?.type !== 'count' &&
      (progress.until === null || progress.until - at > LINGER)
    );
  });
}

interface Obstacles {
  /** What else stands on the stage. */
  readonly taken: readonly Box[];
  /** Struck-out entries. They lie between the rows, where a verdict would stand. */
  readonly deleted: readonly Box[];
}

export function verdictMarks(scene: StageScene, obstacles: Obstacles): Mark[] {
  const { frame, options, view, texts } = scene;
  if (!scene.shows('verdicts') || view.isQuestion || scene.detail !== 'all') return [];
  const violation = options.broken ? violationLocationOf(options.broken, { ...frame, time: scene.time }) : null;
  if (violation !== null) {
    const { servers, index } = violation;
    const cells = index === 0 ? [] : servers.map((server) => ({ server, index }));
    return [
      ...cardMarks(scene, 'violation', servers[0], violationSummaryOf(violation, texts.verdicts), obstacles, 1),
      ...outlineMarks(scene, 'violation', cells, 'broken', 1),
    ];
  }
  const decisions = decisionsToTell(scene);
  return decisions.flatMap((decision, i) => {
    const { at, server, question } = decision;
    const shown = scene.emphasis.counts * scene.during(at, Math.min(at + LINGER + 1, decisions[i + 1]?.at ?? Infinity));
    if (shown === 0 || (decision.evidence?.type === 'count' && question.type !== 'adopt')) return [];
    const key = `verdict ${server} ${at}`;
    const summary = decisionSummaryOf(decision, texts.verdicts);
    const compared = question.type === 'overwrite' || question.type === 'commit' ? [] : decisionEvidenceCells(decision);
    return [
      ...cardMarks(scene, key, server, summary, obstacles, shown),
      ...outlineMarks(scene, key, compared, 'compared', shown),
    ];
  });
}

function cardMarks(
  scene: StageScene,
  key: string,
  server: number,
  summary: DecisionSummary,
  { taken, deleted }: Obstacles,
  opacity: number,
): Mark[] {
  const { layout } = scene;
  const seat = layout.seats[server - 1];
  const isRows = layout.arrangement === 'rows';
  const anchor = isRows ? { x: seat.log.x + 60, y: seat.log.y + layout.cell.height + 10 } : seat;
  const font = layout.isNarrow || layout.rowPitch < 64 ? 12 : 14;
  // A verdict gives up its reason rather than its row.
  const otherRows = [seat.y - layout.rowPitch - layout.size.height, seat.y + layout.rowPitch].map((y) => ({
    ...layout.size,
    x: 0,
    y,
  }));
  const isInRow = isRows && deleted.length > 0 && summary.look !== 'broken';
  const card = placeOnce(
    layout,
    JSON.stringify([server, summary.look, summary.title, summary.reason]),
    [...taken, ...deleted, ...(isInRow ? otherRows : [])],
    (space) => placeDecisionCard(summary, space, anchor, font),
  );
  if (card === null) return [];
  // From afar a line would cross other servers, and the outlined entries say where it broke.
  const isAfar = isRows && summary.look === 'broken' && Math.abs(card.box.y - seat.y) > layout.rowPitch;
  const subject = isAfar ? undefined : subjectOf(scene, server, card.box);
  return [
    {
      type: 'card',
      key,
      layer: summary.look === 'broken' ? LAYER.alarms : LAYER.notes,
      x: card.box.x,
      y: card.box.y,
      card,
      subject,
      opacity,
    },
  ];
}

/** What a verdict points at: its server, or in rows the edge of its log, so that the line crosses no word. */
function subjectOf(scene: StageScene, server: number, card: Box) {
  const { seats, r, cell, arrangement } = scene.layout;
  const { x, y, log } = seats[server - 1];
  const width = scene.endOf(server).x - log.x;
  if (arrangement === 'rows' && width > cell.width / 2)
    return {
      ...nearestPointInBox({ ...log, width, height: cell.height }, { x: card.x + 10, y: card.y + card.height / 2 }),
      r: 0,
    };
  return { x, y, r: r * TIMER_RING_RADIUS_RATIO + (termBeside(r) === null || card.y < y ? 0 : 10) };
}

export function outlineMarks(
  scene: StageScene,
  key: string,
  cells: readonly LogCellPosition[],
  look: BoxMark['look'],
  opacity: number,
): Mark[] {
  const { cell, columns } = scene.layout;
  if (columns === 0) return [];
  const size = { height: cell.height + 5, r: 5 };
  // An entry in a snapshot has no cell of its own.
  const own = cells.filter(({ server, index }) => index === 0 || index > scene.frame.servers[server - 1].base);
  return own.map(({ server, index }) => ({
    type: 'box',
    key: `${key} outline ${server} ${index}`,
    layer: LAYER.signals,
    ...scene.slotOfIndex(server, index),
    ...size,
    width: scene.columns.width(index) + 5,
    look,
    opacity: opacity * scene.columns.opacity(index),
  }));
}
