/** What a step claims, drawn from the cluster's state, and the sides of a partition. */
import { isQuorum, type ServerId } from '../../engine/cluster-model';
import { relationOf } from '../../engine/trace/decision-evidence';
import type { ServerView } from '../../engine/trace/frame-types';
import type { StepClaim, StepSubject } from '../../engine/trace/step-subject';
import { entryAtIndex } from '../logs/log-lookup';
import type { Box, Point } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { type Label, logBoxes, placeLabels } from './free-space';
import { LAYER, type Mark } from './marks';
import { configurationsByPartitionSide, currentLeader } from './membership-status';
import { runsOf, wallsOf } from './network-marks';
import { beyond, crosses, holdsMajority, partitionGroups, partitionVoterCountsOf } from './partition-walls';
import type { StageScene } from './stage-scene';
import { outlineMarks } from './verdict-marks';

/** Servers that belong together, and why. */
interface Group {
  readonly servers: readonly ServerId[];
  readonly lines: readonly string[];
  /** The server that counts them. The words stand beside it. */
  readonly owner?: ServerId;
}

function holdersOf(scene: StageScene, { server, index }: { server: ServerId; index: number }): Group {
  const { frame, texts } = scene;
  const { log, configuration } = frame.servers[server - 1];
  const entry = entryAtIndex(log, index);
  const term = entry?.term;
  const name = entry !== null && !scene.shows('indexes') ? scene.labelOf(entry) : texts.verdicts.entries(index, index);
  const servers = frame.servers
    .filter((other) => term !== undefined && entryAtIndex(other.log, index)?.term === term)
    .map(({ id }) => id);
  const isMajority = isQuorum(configuration, servers);
  const count = texts.verdicts.share(servers.length, configuration.voters.length, isMajority);
  return { servers, lines: [texts.verdicts.hold(name), count] };
}

function votersOf({ frame, texts }: StageScene, candidate: ServerId): Group {
  const { votes, configuration, majority } = frame.servers[candidate - 1];
  const servers = frame.servers.filter(({ id }) => votes?.[id - 1] === 'granted').map(({ id }) => id);
  const count = texts.verdicts.share(servers.length, configuration.voters.length, servers.length >= majority);
  return { servers, lines: [texts.verdicts.votedFor(candidate), count] };
}

/** Each half of the configuration that a server goes by, or that was in force at the entry which is counted. */
function membersOf(scene: StageScene, id: ServerId, { count, of }: Extract<StepClaim, { type: 'members' }>): Group[] {
  const { servers } = scene.frame;
  const words = scene.texts.verdicts;
  const { configuration, log, votes, matchIndex } = servers[id - 1];
  const command = typeof count === 'number' ? entryAtIndex(log, count)?.command : undefined;
  const { voters, next } = command?.type === 'configuration' ? command.configuration : configuration;
  const counts = (other: ServerId) =>
    typeof count === 'number'
      ? (matchIndex?.[other] ?? 0) >= count
      : count === 'votes'
        ? votes?.[other - 1] === 'granted'
        : servers[other - 1].status !== 'crashed';
  return (next === null ? [voters] : [voters, next]).map((half, i) => {
    const title = next !== null ? words.halves[i] : words.membersOf(of.length > 1 ? id : null);
    const agreed = half.filter(counts);
    const needed = Math.floor(half.length / 2) + 1;
    const state =
      count === undefined
        ? [words.majorityIs(needed, half.length)]
        : [words.counted(count, agreed), words.share(agreed.length, half.length, agreed.length >= needed)];
    return { servers: half, lines: [title, ...state], owner: id };
  });
}

/** A point just past the longest of some logs, in the row of a server; in a ring, that server. */
function beside(scene: StageScene, id: ServerId, among: readonly ServerId[] = [id]): Point {
  const { layout, frame } = scene;
  if (layout.arrangement === 'ring') return layout.seats[id - 1];
  const { x, y } = scene.endOf(id, Math.max(...among.map((other) => frame.servers[other - 1].log.index)));
  return { x: x + 70, y };
}

/** @param depth 0 for the first group; the second lies around it */
function bandMarks(scene: StageScene, { servers }: Group, depth: number): Mark[] {
  const { layout, frame } = scene;
  const rim = layout.r * TIMER_RING_RADIUS_RATIO;
  const look = depth === 0 ? 'first-group' : 'second-group';
  const shared = { type: 'box', layer: LAYER.bands, look, opacity: 1 } as const;
  if (layout.arrangement === 'ring') {
    const r = rim + 7 + depth * 9;
    return servers.map((id) => {
      const { x, y } = layout.seats[id - 1];
      return { ...shared, key: `band ${look} ${id}`, x, y, width: 2 * r, height: 2 * r, r };
    });
  }
  const longest = Math.max(...frame.servers.map(({ log }) => log.index));
  const margin = (layout.isNarrow ? 2 : 4) + depth * (layout.isNarrow ? 3 : 6);
  const left = layout.seats[0].x - rim - margin;
  const right = scene.endOf(1, longest).x + margin + 2;
  const half = Math.min(layout.rowPitch / 2 - 1, Math.max(rim, layout.cell.height / 2) + margin);
  return runsOf(servers).map(([first, last]) => {
    // The numbers of the columns stand right above the first row.
    const top = layout.seats[first - 1].y - (first === 1 ? Math.min(half, rim + 4 + depth * 2) : half);
    const bottom = layout.seats[last - 1].y + half;
    const box = { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top, r: 12 };
    return { ...shared, key: `band ${look} ${first} ${last}`, ...box };
  });
}

function groupMarks(
  scene: StageScene,
  groups: readonly Group[],
  namesOverlap = true,
): { marks: Mark[]; labels: Label[] } {
  const all = scene.frame.servers.map(({ id }) => id);
  const both = groups.length < 2 ? [] : groups[0].servers.filter((id) => groups[1].servers.includes(id));
  const labels = groups.flatMap(({ servers, lines, owner }, i): Label[] => {
    const only = servers.filter((id) => !both.includes(id));
    const own = only.find((id) => id === owner) ?? only[0] ?? servers[0];
    const look = i === 0 ? 'first-group' : 'second-group';
    return own === undefined ? [] : [{ key: `claim ${i}`, lines, look, near: beside(scene, own, all) }];
  });
  if (both.length > 0 && namesOverlap) {
    const lines = [scene.texts.verdicts.inBoth(both)];
    labels.unshift({ key: 'claim', lines, look: 'strong', near: beside(scene, both[0], all) });
  }
  return { marks: groups.flatMap((group, i) => bandMarks(scene, group, i)).reverse(), labels };
}

/** The last entries of some logs, and which is more up to date (§5.4.1). */
function comparisonMarks(scene: StageScene, own: ServerView, others: readonly ServerView[]) {
  const { verdicts } = scene.texts;
  const compare = (unit: 'term' | 'entry', a: number, b: number) =>
    verdicts.comparison(own.id, unit, `${a} ${relationOf(a, b)} ${b}`);
  const cells = [own, ...others].map(({ id, log }) => ({ server: id, index: log.index }));
  const labels = others.map(
    ({ id, log }): Label => ({
      key: `claim ${id}`,
      lines: [
        own.log.term === log.term
          ? compare('entry', own.log.index, log.index)
          : compare('term', own.log.term, log.term),
      ],
      look: 'strong',
      near: beside(scene, id),
    }),
  );
  return { marks: outlineMarks(scene, 'claim', cells, 'compared', 1), labels };
}

function drawClaim(scene: StageScene, claim: StepClaim): { marks: Mark[]; labels: Label[] } {
  const { servers } = scene.frame;
  switch (claim.type) {
    case 'copies':
      return groupMarks(scene, [holdersOf(scene, claim)]);
    case 'overlap':
      return groupMarks(
        scene,
        claim.of.map((side) => ('index' in side ? holdersOf(scene, side) : votersOf(scene, side.candidate))),
      );
    case 'members':
      return groupMarks(
        scene,
        claim.of.flatMap((id) => membersOf(scene, id, claim)),
        false,
      );
    case 'lastEntries':
      return comparisonMarks(
        scene,
        servers[claim.server - 1],
        claim.others.map((id) => servers[id - 1]),
      );
  }
}

/** The two bands of a leader's joint configuration. Its tally counts them, and each server says where it belongs. */
function jointMarks(scene: StageScene): Mark[] {
  const { voters = [], next = null } = currentLeader(scene.frame.servers)?.configuration ?? {};
  if (next === null || scene.view.isQuestion) return [];
  return [next, voters].flatMap((servers, i) => bandMarks(scene, { servers, lines: [] }, 1 - i));
}

/** The same for two steps that claim the same. Members change from step to step, so each counts them anew. */
export const claimKey = ({ claim, since }: StepSubject = {}): string =>
  JSON.stringify({ ...claim, since: claim?.type === 'members' ? since : undefined });

export function claimMarks(scene: StageScene, taken: readonly Box[]): { marks: Mark[]; boxes: Box[] } {
  const { claim } = scene.subject;
  const opacity = scene.progress.claimed;
  if (claim === undefined) return { marks: jointMarks(scene), boxes: [] };
  if (opacity === 0) return { marks: [], boxes: [] };
  const { marks, labels } = drawClaim(scene, claim);
  const { layout, frame } = scene;
  const logs = logBoxes(
    layout,
    frame.servers.map((server) => scene.columns.left(Math.ceil(scene.lengthOf(server)) + 1)),
  );
  // Narrow rows have room for labels only on the bands.
  const bands = marks.flatMap((mark) => {
    if (mark.type !== 'box') return [];
    if (layout.arrangement === 'ring') return boxAround(mark, 2 * mark.r);
    return layout.isNarrow ? [] : boxAround(mark, mark.width, mark.height * 0.85);
  });
  const placed = placeLabels(layout, labels, [...taken, ...logs, ...bands], scene.texts.verdicts.withReason);
  const all = [...marks, ...placed.marks].map((mark) => ({
    ...mark,
    key: `${mark.key} of ${claimKey(scene.subject)}`,
    opacity: mark.opacity * opacity,
  }));
  return { marks: all, boxes: placed.boxes };
}

/** Says of each side of a partition how many running servers it has, and whether they are a majority. */
export function sideLabels(scene: StageScene, taken: readonly Box[]): { marks: Mark[]; boxes: Box[] } {
  const { frame, layout, texts, view } = scene;
  const groups = partitionGroups(frame.network);
  if (groups.length < 2 || view.isQuestion || layout.isNarrow || !(scene.shows('verdicts') || scene.shows('tallies')))
    return { marks: [], boxes: [] };
  // Two groups that overlap are enough to take in.
  if (scene.subject.claim?.type === 'overlap' || scene.subject.claim?.type === 'members')
    return { marks: [], boxes: [] };
  const configurations = configurationsByPartitionSide(frame);
  const { rails } = wallsOf(scene);
  const walls = beyond(
    layout,
    rails.filter(({ from, to }) => layout.arrangement === 'ring' || from.y === to.y),
  );
  const labels = groups.map((group, i): Label => {
    const running = group.filter((id) => frame.servers[id - 1].status !== 'crashed');
    const shares = partitionVoterCountsOf(configurations[i], running);
    const name = (holdsMajority(configurations[i], running) ? texts.majoritySide : texts.minoritySide)(shares);
    const seats = group.map((id) => layout.seats[id - 1]);
    const mean = (axis: 'x' | 'y') => seats.reduce((sum, seat) => sum + seat[axis], 0) / seats.length;
    const outwards = (axis: 'x' | 'y') => mean(axis) + (mean(axis) - layout.center[axis]) * 0.8;
    const isApart = layout.arrangement === 'rows' && runsOf(group).length > 1;
    // In rows it stands at the wall below its first servers, or else at the wall above them.
    const [[first, last]] = runsOf(group);
    const edge =
      last < layout.seats.length
        ? layout.seats[last - 1].y + layout.rowPitch * 0.36
        : layout.seats[first - 1].y - layout.rowPitch * 0.3;
    const near =
      layout.arrangement === 'rows' ? { x: layout.size.width, y: edge } : { x: outwards('x'), y: outwards('y') };
    return {
      key: `side ${group}`,
      lines: isApart ? [name, group.map((id) => scene.nameOf(id)).join(' ')] : [name],
      look: 'quiet',
      near,
      // Across a wall it would name the other side.
      mayStandAt: (point) => seats.some((seat) => !walls.some(({ from, to }) => crosses(from, to, point, seat))),
    };
  });
  return placeLabels(layout, labels, taken, texts.verdicts.withReason);
}
