/** What the ring shows while paused: a verdict, the time left on timers, and messages that cover neither. */
import type { ServerId } from '../../engine/cluster-model';
import { type BallotRow, type DecisionView, grantedVotersIn } from '../../engine/trace/decision-evidence';
import type { Frame } from '../../engine/trace/frame';
import type { VerdictTexts } from '../../i18n/en/core/verdicts';
import { serverBallot } from './ballot-layout';
import { type DecisionCardLayout, decisionSummaryOf, placeDecisionCard, violationSummaryOf } from './decision-card';
import { boxAround, discBoxes, FreeSpace } from './free-space';
import { type Box, polarPoint } from './geometry';
import { type MessageSprite, type MessageSpriteOptions, messageSprites, type StageLinks } from './message-sprites';
import { type StageTarget, shownDecision, type ViolationLocation } from './shown-decision';
import { placeNote, requestNoteText, type StageNote } from './stage-notes';
import { badgePlace, TIMER_RING_RATIO, WALL_RING_RATIO } from './svg-paths';
import { firstToTimeOut, timerStrokeWidth } from './timer-rings';

export interface PausedStageOptions extends MessageSpriteOptions {
  readonly texts: VerdictTexts;
  readonly selection: StageTarget | null;
  /** The servers that the sentence names; null if there is no sentence. */
  readonly named: readonly ServerId[] | null;
  readonly breach: ViolationLocation | null;
  /** False for beginners who have not met Raft's terms yet. */
  readonly showsVerdicts: boolean;
  readonly showsTimers: boolean;
  /** The ballot strip of each server; index 0 is S1. */
  readonly ballots: readonly (readonly BallotRow[] | null)[];
  /** The labels and whatever else is written on the stage. */
  readonly written: readonly Box[];
}

export interface PausedStage {
  readonly frame: Frame;
  readonly decision: DecisionView | null;
  readonly breach: ViolationLocation | null;
  readonly card: DecisionCardLayout | null;
  /** The server that the card points at; 0 if there is none. */
  readonly subject: ServerId;
  readonly notes: readonly StageNote[];
  readonly marks: readonly MessageSprite[];
}

/** For more messages there is no room, wherever they stand. */
const SPREAD_MOST = 40;

export function layoutPausedStage(frame: Frame, links: StageLinks, options: PausedStageOptions): PausedStage {
  const { layout } = links;
  const { texts, selection, ballots, showsVerdicts, showsTimers } = options;
  const breach = showsVerdicts ? options.breach : null;
  const space = new FreeSpace(layout.size);
  space.take(...serverBoxes(frame, links, ballots), ...options.written);
  for (const { from, to } of links.walls.rails) space.avoidLine(from, to, 14);
  for (const { cross, state, glyph, x, y } of messageSprites(frame, links, options)) {
    if (state !== 'wake') space.avoid(boxAround({ x, y }, glyph.length * 1.5));
    if (cross !== null) space.take(boxAround(cross, state === 'lost' ? glyph.length : 16));
  }
  const decision = showsVerdicts && breach === null ? shownDecision(frame, selection, options.named) : null;
  const verdict = breach ? violationSummaryOf(breach, texts) : decision && decisionSummaryOf(decision, texts);
  const subject = breach?.election?.voters[0] ?? breach?.servers[0] ?? decision?.server ?? 0;
  const anchor = layout.places[subject - 1];
  const joined = frame.servers.flatMap(({ id, votedFor }) =>
    votedFor !== null && ballots[votedFor - 1] ? [[id, votedFor]] : [],
  );
  for (const ends of [...joined, [subject, decision?.asker ?? 0]]) {
    const [from, to] = ends.map((id) => layout.places[id - 1]);
    if (from && to) space.avoidLine(from, to, 20);
  }
  // Votes, and the copies that end a joint configuration, are in the server's own strip.
  const isOnServer =
    decision?.question.type === 'win' ||
    String(verdict?.count?.rows.map(grantedVotersIn)) === String(ballots[subject - 1]?.map(grantedVotersIn));
  const count = ballots[subject - 1] && isOnServer ? null : (verdict?.count ?? null);
  const card =
    verdict && anchor
      ? placeDecisionCard({ ...verdict, count }, space, anchor, layout.font.role, layout.font.least)
      : null;
  const marks = messageSprites(frame, links, frame.messages.length > SPREAD_MOST ? options : { ...options, space });
  const notes = showsVerdicts && showsTimers ? timerNotes(frame, links, space, texts) : [];
  const selected = selection?.type === 'message' ? marks.find(({ key }) => key === selection.key) : undefined;
  if (showsVerdicts && selected !== undefined) {
    const text = requestNoteText(selected.message, texts);
    const note = { text, look: 'message', font: layout.font.line, pointsAt: selected } as const;
    notes.push(...placeNote(space, note, selected, 160));
  }
  return { frame, decision, breach, card, subject, notes, marks };
}

function serverBoxes({ servers }: Frame, { layout }: StageLinks, ballots: PausedStageOptions['ballots']): Box[] {
  const { r, places } = layout;
  return places.flatMap((place, i) => {
    const server = servers[i];
    const boxes = discBoxes(
      place,
      server?.isolated ? r * WALL_RING_RATIO : r * TIMER_RING_RATIO + timerStrokeWidth(r) / 2,
    );
    if (server !== undefined && (server.role !== 'follower' || server.status !== 'up')) {
      const badge = badgePlace(r, server.role !== 'leader' && server.status !== 'crashed');
      boxes.push(boxAround({ x: place.x + badge.x, y: place.y + badge.y }, 2 * badge.r));
    }
    const rows = ballots[i];
    if (rows === null || rows === undefined) return boxes;
    const { box } = serverBallot(rows, r, layout.font.least);
    return [...boxes, { ...box, x: place.x + box.x, y: place.y + box.y }];
  });
}

/** The milliseconds that are left, where the timers end. */
function timerNotes({ servers }: Frame, { layout }: StageLinks, space: FreeSpace, texts: VerdictTexts): StageNote[] {
  const { r, places, font } = layout;
  const first = firstToTimeOut(servers);
  return servers.flatMap(({ id, timer, membership }) => {
    const place = places[id - 1];
    if (timer?.kind !== 'election' || place === undefined || membership !== 'voter') return [];
    const text = texts.timeLeft(Math.round(timer.remaining / 1000));
    const note = { text, look: id === first ? 'strong' : 'plain', font: Math.max(font.least, font.line - 1) } as const;
    return placeNote(space, note, polarPoint(place, r * TIMER_RING_RATIO, -Math.PI / 2), r * 1.3);
  });
}
