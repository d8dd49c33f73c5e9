/** What the log stage shows while paused: a verdict, notes, and messages placed so that they cover neither. */
import type { ServerId } from '../../../engine/cluster-model';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import type { Frame, ServerView } from '../../../engine/trace/frame-types';
import type { StepSubject } from '../../../engine/trace/step-subject';
import type { DecisionCardTexts } from '../../../i18n/en/core/decision-cards';
import {
  type DecisionCardLayout,
  type DecisionSummary,
  decisionSummaryOf,
  placeDecisionCard,
  violationSummaryOf,
} from '../decision-card-layout';
import {
  decisionEvidenceCells,
  rejectedAppendCells,
  type StageSelectionTarget,
  type ViolationLocation,
} from '../decision-to-show';
import type { Box, Point } from '../geometry';
import { boxAround, boxesApproximatingCircle, centerOf, LabelPlacer, nearestPointInBox } from '../label-placer';
import type { PlacedClient } from '../latest-client-exchange';
import { placeStageNote, requestNoteText, type StageNote } from '../stage-notes';
import type { PlacedVoteTally } from '../vote-tally-layout';
import { deletedEntryCells } from './log-grid';
import {
  type LogStageLayout,
  type LogStageMessage,
  logStageGrid,
  logStageMessages,
  logStageRowMiddle,
  nextIndexMarkerBox,
  partitionLineY,
  rowsBeforePartitionLines,
} from './log-stage-layout';
import { entryAtIndex, lastMatchingIndex } from './log-table-layout';

export interface PausedLogStageOptions {
  readonly texts: DecisionCardTexts;
  readonly named: StepSubject;
  readonly selection: StageSelectionTarget | null;
  readonly decision: DecisionView | null;
  readonly violation: ViolationLocation | null;
  /** The ballot strip of each server; index 0 is S1. */
  readonly ballots: readonly (PlacedVoteTally | null)[];
  readonly client: PlacedClient | null;
  /** The leader whose nextIndex is drawn, or null. */
  readonly leader: ServerView | null;
  readonly reducedMotion: boolean;
}

export interface PausedLogStageLayout {
  readonly verdict: DecisionSummary | null;
  readonly card: DecisionCardLayout | null;
  /** Where the card points: at a cell or a server. */
  readonly pointsAt: Point | null;
  readonly notes: readonly StageNote[];
  readonly flights: readonly LogStageMessage[];
}

export function layoutPausedLogStage(
  frame: Frame,
  layout: LogStageLayout,
  options: PausedLogStageOptions,
): PausedLogStageLayout {
  const { texts, decision, violation, selection } = options;
  const space = new LabelPlacer(layout.size);
  space.take(...fixedBoxes(frame, layout, options));
  for (const after of rowsBeforePartitionLines(frame)) {
    const y = partitionLineY(layout, after);
    space.avoidLine({ x: 0, y }, { x: layout.size.width, y }, 10);
  }
  // Keep notes out of the gutter, where the messages travel.
  space.avoid({ x: 0, y: 0, width: layout.heads, height: logStageRowMiddle(layout, frame.servers.length) });
  const verdict = violation ? violationSummaryOf(violation, texts) : decision && decisionSummaryOf(decision, texts);
  const subject = subjectOf(layout, options);
  const card = verdict && subject && placeDecisionCard(verdict, space, centerOf(subject), layout.font);
  const flights = logStageMessages(layout, frame, options.reducedMotion, space);
  const notes = serverNotes(frame, layout, options, space);
  const selected = selection?.type === 'message' ? flights.find(({ view }) => view.key === selection.key) : undefined;
  if (selected !== undefined) {
    const text = requestNoteText(selected.view, texts);
    const note = { text, look: 'message', font: layout.font - 1, pointsAt: selected.at } as const;
    notes.push(...placeStageNote(space, note, selected.at, layout.size.height));
  }
  return { verdict, card, pointsAt: card && subject && pointerEnd(layout, card.box, subject), notes, flights };
}

/** Where the card's connector ends. From another row it aims at the right side, so that it runs between columns. */
function pointerEnd({ cell }: LogStageLayout, card: Box, subject: Box): Point {
  const nearest = nearestPointInBox(subject, centerOf(card));
  const isFar = Math.abs(nearestPointInBox(card, nearest).y - nearest.y) > cell.height;
  return isFar ? { x: subject.x + subject.width + 2, y: centerOf(subject).y } : nearest;
}

const headOf = (layout: LogStageLayout, id: ServerId): Point => ({ x: layout.heads, y: logStageRowMiddle(layout, id) });

/** The decider's part of the evidence, or else the decider itself. */
function subjectOf(layout: LogStageLayout, { decision, violation }: PausedLogStageOptions): Box | null {
  const server = violation?.servers.at(-1) ?? decision?.server;
  if (server === undefined) return null;
  const index =
    violation?.index ?? (decision && decisionEvidenceCells(decision).find((cell) => cell.server === server)?.index);
  return logStageGrid(layout).cell(server, index ?? 0) ?? boxAround(headOf(layout, server), 2 * layout.r);
}

function fixedBoxes(
  frame: Frame,
  layout: LogStageLayout,
  { decision, ballots, leader, client, named }: PausedLogStageOptions,
): Box[] {
  const grid = logStageGrid(layout);
  const { from, to, r, chips, left, size, top } = layout;
  const columns = Array.from({ length: to - from + 1 }, (_, i) => from + i);
  const ofServers = frame.servers.flatMap(({ id, log }) => {
    const head = headOf(layout, id);
    const ballot = ballots[id - 1];
    const next = leader === null || leader.id === id ? 0 : (leader.nextIndex?.[id] ?? 0);
    return [
      ...boxesApproximatingCircle(head, r),
      ...(chips === null ? [] : [boxAround({ x: chips, y: head.y }, 60, 20)]),
      ...(named.disk && named.servers?.includes(id) ? [{ ...head, width: 1.2 * r, height: 1.2 * r }] : []),
      ...(ballot ? [ballot.box] : []),
      ...(next > 0 ? [nextIndexMarkerBox(layout, id, next)] : []),
      ...columns.flatMap((index) => (entryAtIndex(log, index) && grid.cell(id, index)) ?? []),
    ];
  });
  return [
    { x: left, y: top - 22, width: size.width - left, height: 18 },
    ...ofServers,
    ...rejectedAppendCells(frame).flatMap(({ server, index }) => grid.cell(server, index) ?? []),
    ...deletedEntryCells(frame, grid, true).map(({ box }) => box),
    ...(decision === null ? [] : comparisonBoxes(layout, decision)),
    ...(client === null ? [] : [client.box]),
  ];
}

/** The outline of the asker's entry, and the line that leads to it. */
function comparisonBoxes(layout: LogStageLayout, { server, asker, evidence }: DecisionView): Box[] {
  if (asker === null || (evidence?.type !== 'slot' && evidence?.type !== 'lastEntries')) return [];
  const [own, theirs] = [server, asker].map((id) => logStageGrid(layout).cell(id, evidence.theirs.index));
  if (own === null || theirs === null) return [];
  return [own, { x: own.x, y: Math.min(own.y, theirs.y), width: 18, height: Math.abs(own.y - theirs.y) + own.height }];
}

/** The commitIndex that a server would have if it knew the commitIndexes of all others. */
export function committableIndex({ servers }: Frame, { log }: ServerView): number {
  return Math.max(...servers.map((other) => Math.min(other.commitIndex, lastMatchingIndex(other.log, log))));
}

function serverNotes(
  frame: Frame,
  layout: LogStageLayout,
  options: PausedLogStageOptions,
  space: LabelPlacer,
): StageNote[] {
  const { texts, named, leader, selection } = options;
  const plain = (text: string) => ({ text, look: 'plain', font: Math.max(12, layout.font - 2) }) as const;
  const subjects = [...(selection?.type === 'server' ? [selection.id] : []), ...(named.servers ?? [])];
  const notes = frame.servers.flatMap((server) => {
    const { id, status, commitIndex, base, log, writing } = server;
    const end = logStageGrid(layout).cell(id, log.index);
    if (end === null || status !== 'up' || !subjects.includes(id)) return [];
    const beside = { x: end.x + end.width, y: centerOf(end).y };
    if (named.disk) return placeStageNote(space, plain(writing === null ? texts.onDisk : texts.writing), beside, 30);
    // A restart resets commitIndex, so entries that are committed are drawn as uncommitted again.
    const isUnaware =
      options.decision === null &&
      options.violation === null &&
      commitIndex === base &&
      committableIndex(frame, server) > base;
    return isUnaware ? placeStageNote(space, plain(texts.unaware), beside, 30) : [];
  });
  const followers = frame.servers.map(({ id }) => id).filter((id) => id !== leader?.id);
  const labelled = subjects.find((id) => followers.includes(id)) ?? followers.at(-1) ?? 0;
  const next = leader?.nextIndex?.[labelled];
  if (next === undefined) return notes;
  return [
    ...notes,
    ...placeStageNote(space, plain(texts.next(labelled)), centerOf(nextIndexMarkerBox(layout, labelled, next)), 16),
  ];
}
