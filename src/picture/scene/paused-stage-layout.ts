/** What the ring shows while paused: a verdict, the time left on timers, and messages that cover neither. */
import type { ServerId } from '../../engine/cluster-model';
import { type DecisionView, grantedVotersIn } from '../../engine/trace/decision-evidence';
import type { Frame } from '../../engine/trace/frame-types';
import type { StepSubject } from '../../engine/trace/step-subject';
import type { DecisionCardTexts } from '../../i18n/en/core/decision-cards';
import {
  type DecisionCardLayout,
  type DecisionSummary,
  decisionSummaryOf,
  placeDecisionCard,
  violationSummaryOf,
} from './decision-card-layout';
import { decisionToShow, type StageSelectionTarget, type ViolationLocation } from './decision-to-show';
import { type Box, distance, interpolatePoint, polarPoint } from './geometry';
import { boxAround, boxesApproximatingCircle, LabelPlacer, nearestPointInBox } from './label-placer';
import {
  clientMarkSize,
  type LatestClientExchange,
  latestClientExchange,
  type PlacedClient,
} from './latest-client-exchange';
import {
  type MessageSprite,
  type MessageSpriteOptions,
  messageSprites,
  type StageLinkGeometry,
} from './message-sprites';
import { spreadMessages } from './spread-messages';
import type { StageLayout } from './stage-layout';
import { placeStageNote, requestNoteText, type StageNote } from './stage-notes';
import { ISOLATION_RING_RADIUS_RATIO, roleBadgePosition } from './svg-paths';
import { diskIconPosition, firstToTimeOut, timerOuterRadius } from './timer-rings';
import type { PlacedVoteTally } from './vote-tally-layout';

export interface PausedStageOptions extends MessageSpriteOptions {
  readonly texts: DecisionCardTexts;
  readonly selection: StageSelectionTarget | null;
  /** What the sentence names; null if there is no sentence. */
  readonly named: StepSubject | null;
  readonly violation: ViolationLocation | null;
  /** False for beginners who have not met Raft's terms yet. */
  readonly showsVerdicts: boolean;
  readonly showsTimers: boolean;
  /** The ballot strip of each server; index 0 is S1. */
  readonly ballots: readonly (PlacedVoteTally | null)[];
  /** The labels and whatever else is written on the stage. */
  readonly written: readonly Box[];
}

export interface PausedStageLayout {
  readonly frame: Frame;
  readonly decision: DecisionView | null;
  readonly violation: ViolationLocation | null;
  readonly verdict: DecisionSummary | null;
  readonly card: DecisionCardLayout | null;
  /** The server that the card points at; 0 if there is none. */
  readonly subject: ServerId;
  readonly client: PlacedClient | null;
  readonly notes: readonly StageNote[];
  readonly marks: readonly MessageSprite[];
}

export function layoutPausedStage(
  frame: Frame,
  links: StageLinkGeometry,
  options: PausedStageOptions,
): PausedStageLayout {
  const { layout } = links;
  const { texts, selection, ballots, named, showsVerdicts, showsTimers } = options;
  const violation = showsVerdicts ? options.violation : null;
  const space = new LabelPlacer(layout.size);
  space.take(
    ...serverBoxes(frame, links, named),
    ...ballots.flatMap((ballot) => ballot?.box ?? []),
    ...options.written,
  );
  for (const { from, to } of links.walls.rails) space.avoidLine(from, to, 14);
  for (const { cross, state, glyph, x, y } of messageSprites(frame, links, options)) {
    if (state !== 'wake') space.avoid(boxAround({ x, y }, glyph.length * 1.5));
    if (cross !== null) space.take(boxAround(cross, state === 'lost' ? glyph.height : 16));
  }
  for (const [i, place] of layout.places.entries()) {
    if (violation?.servers.includes(i + 1))
      space.avoid(...boxesApproximatingCircle(place, layout.r * ISOLATION_RING_RADIUS_RATIO));
  }
  const decision =
    showsVerdicts && violation === null ? decisionToShow(frame, selection, named && (named.servers ?? [])) : null;
  const verdict = violation ? violationSummaryOf(violation, texts) : decision && decisionSummaryOf(decision, texts);
  const subject = violation?.election?.voters[0] ?? violation?.servers[0] ?? decision?.server ?? 0;
  const anchor = layout.places[subject - 1];
  const joined = frame.servers.flatMap(({ id, votedFor }) =>
    votedFor !== null && ballots[votedFor - 1] ? [[id, votedFor]] : [],
  );
  const doubled = violation?.election?.voters.flatMap((voter) => violation.servers.map((id) => [voter, id])) ?? [];
  for (const ends of [...joined, ...doubled, [subject, decision?.asker ?? 0]]) {
    const [from, to] = ends.map((id) => layout.places[id - 1]);
    if (from && to) space.avoidLine(from, to, 20);
  }
  // The card omits the count if the server's own ballot strip already shows it.
  const isOnServer =
    decision?.question.type === 'win' ||
    String(verdict?.count?.rows.map(grantedVotersIn)) === String(ballots[subject - 1]?.rows.map(grantedVotersIn));
  const count = ballots[subject - 1] && isOnServer ? null : (verdict?.count ?? null);
  const card =
    verdict && anchor
      ? placeDecisionCard({ ...verdict, count }, space, anchor, layout.font.role, layout.font.least)
      : null;
  const traffic = showsVerdicts ? shownClientTraffic(frame, decision, options) : null;
  const client = traffic && placeClient(traffic, layout, space);
  const marks = spreadMessages(frame, links, options, space);
  const notes = showsVerdicts && showsTimers ? timerNotes(frame, links, space, texts) : [];
  const selected = selection?.type === 'message' ? marks.find(({ key }) => key === selection.key) : undefined;
  if (showsVerdicts && selected !== undefined) {
    const text = requestNoteText(selected.message, texts);
    const note = { text, look: 'message', font: layout.font.line, pointsAt: selected } as const;
    notes.push(...placeStageNote(space, note, selected, 160));
  }
  return { frame, decision, violation, verdict, card, subject, client, notes, marks };
}

function serverBoxes({ servers }: Frame, { layout }: StageLinkGeometry, named: StepSubject | null): Box[] {
  const { r, places } = layout;
  return places.flatMap((place, i) => {
    const server = servers[i];
    const boxes = boxesApproximatingCircle(
      place,
      server?.isolated ? r * ISOLATION_RING_RADIUS_RATIO : timerOuterRadius(r),
    );
    if (server !== undefined && (server.role !== 'follower' || server.status !== 'up')) {
      const badge = roleBadgePosition(r, server.role !== 'leader' && server.status !== 'crashed');
      boxes.push(boxAround({ x: place.x + badge.x, y: place.y + badge.y }, 2 * badge.r));
    }
    if (server !== undefined && (server.writing !== null || (named?.disk && named.servers?.includes(server.id)))) {
      const disk = diskIconPosition(r);
      boxes.push(boxAround({ x: place.x + disk.x, y: place.y + disk.y }, 2 * disk.size));
    }
    return boxes;
  });
}

/** The room for the arrow between a client and a timer, in pixels. */
const CLIENT_ARROW = 24;

/** An older request, or a reply, is shown only in a step about the client. */
const MAX_REQUEST_AGE_US = 15_000;

function shownClientTraffic(frame: Frame, decision: DecisionView | null, { named, texts }: PausedStageOptions) {
  if (decision?.question.type === 'redirect') return latestClientExchange(frame, texts, { server: decision.server });
  if (named === null) return latestClientExchange(frame, texts, { since: frame.time - MAX_REQUEST_AGE_US });
  return named.client ? latestClientExchange(frame, texts) : null;
}

/** Near the server that it asks or hears from, outside of the ring if possible. Null if there is no room. */
function placeClient(
  traffic: LatestClientExchange,
  { places, r, font }: StageLayout,
  space: LabelPlacer,
): PlacedClient | null {
  const server = places[traffic.server - 1];
  if (server === undefined) return null;
  const reach = timerOuterRadius(r) + CLIENT_ARROW;
  const { box, isFree } = space
    .without(...boxesApproximatingCircle(server, reach))
    .near(clientMarkSize(traffic, font.line), polarPoint(server, r / 3, server.angle), reach + 2 * r);
  if (!isFree) return null;
  const a = nearestPointInBox(box, server);
  const b = interpolatePoint(server, a, (timerOuterRadius(r) + 2) / distance(server, a));
  space.take(box);
  space.avoidLine(a, b, 12);
  return { ...traffic, font: font.line, box, way: { a, control: interpolatePoint(a, b), b } };
}

/** The milliseconds that are left, where the timers end. */
function timerNotes(
  { servers }: Frame,
  { layout }: StageLinkGeometry,
  space: LabelPlacer,
  texts: DecisionCardTexts,
): StageNote[] {
  const { r, places, font } = layout;
  const first = firstToTimeOut(servers);
  return servers.flatMap(({ id, timer, membership }) => {
    const place = places[id - 1];
    if (timer?.kind !== 'election' || place === undefined || membership !== 'voter') return [];
    const text = texts.timeLeft(Math.round(timer.remaining / 1000));
    const note = { text, look: id === first ? 'strong' : 'plain', font: Math.max(font.least, font.line - 1) } as const;
    // Keep it close to the timer: further away it could be mistaken for a neighbour's.
    return placeStageNote(space, note, polarPoint(place, r * 0.4, -Math.PI / 2), timerOuterRadius(r) + 8);
  });
}
