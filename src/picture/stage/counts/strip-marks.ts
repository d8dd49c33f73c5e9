/** The one mark that counts majorities: a strip with a seat for each voter, and words that say what it counts. */
import { extent, sort, sum } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { grantedVotersIn, type VoteTallyRow } from '../../../engine/trace/decision-evidence';
import type { ServerView } from '../../../engine/trace/frame-types';
import { faded } from '../../marks/blend-marks';
import { labelMarks, type Statement, type Words } from '../../marks/label';
import { LAYER, type Mark, type StripMark, type StripSeat } from '../../marks/mark-types';
import { MIN_FONT } from '../../marks/sizes';
import type { StageScene } from '../scene/stage-scene';

export interface Count {
  readonly key: string;
  /** The server that counts, if it is a tally and not the claim of a step. */
  readonly owner?: ServerId;
  readonly term: number;
  /** What it counts: "votes", "entry 7". */
  readonly title: string;
  /** The same where the count does not stand at its server. */
  readonly longTitle?: string;
  /** One for each half of a joint configuration. */
  readonly rows: readonly VoteTallyRow[];
  /** Replaces the usual "2 of 5". */
  readonly share?: string;
  /** Replaces the usual remark on whether that is a majority. */
  readonly remark?: string;
  readonly isElection?: boolean;
  /** Those that have voted for another winner, too. */
  readonly twice?: readonly ServerId[];
  readonly opacity: number;
}

/** With more voters, a count within a line of text has no seats, only words. */
const MAX_SEATS_IN_LINE = 5;

export const isMajority = (row: VoteTallyRow) => grantedVotersIn(row).length >= row.majority;

function voteOf({ twice = [] }: Count, { voters, votes }: VoteTallyRow, id: ServerId): StripSeat['vote'] {
  const vote = votes[voters.indexOf(id)];
  return vote === 'granted' ? (twice.includes(id) ? 'twice' : 'yes') : vote === 'refused' ? 'no' : 'open';
}

const stripOf = ({ key, term, isElection = false }: Count, half: number) =>
  ({ type: 'strip', key: half === 0 ? key : `${key} new`, layer: LAYER.notes, term, isElection, opacity: 1 }) as const;

export const shareOf = ({ texts }: StageScene, { share }: Count, row: VoteTallyRow): string =>
  share ?? texts.verdicts.ofAll(grantedVotersIn(row).length, row.voters.length);

/** A smaller seat has room only for the last character of a name, or for none. */
const MIN_RADIUS_FOR = { name: 14, character: MIN_FONT / 2 + 1 };
const ORDER_OF_SEATS: readonly StripSeat['vote'][] = ['yes', 'twice', 'open', 'no'];

/** Seats of radius `r` side by side. They fill from the left, towards the line that a majority reaches. */
export function stripInLine(scene: StageScene, count: Count, half: number, r: number): StripMark {
  const row = count.rows[half];
  const padding = r / 12;
  const [step, gap] = [2 * (r + padding), r / 2.5];
  const width = row.voters.length * step + gap;
  const nameOf = (id: ServerId) => {
    const name = scene.nameOf(id);
    if (r >= MIN_RADIUS_FOR.name && name.length <= 2) return name;
    return r > MIN_RADIUS_FOR.character ? ([...name].at(-1) ?? '') : '';
  };
  const seats = sort(
    row.voters.map((id) => ({ id, name: nameOf(id), y: 0, vote: voteOf(count, row, id) })),
    ({ vote }) => ORDER_OF_SEATS.indexOf(vote),
    ({ id }) => Number(id !== count.owner),
  ).map((seat, i) => ({ ...seat, x: (i + 0.5) * step + (i < row.majority ? 0 : gap) - width / 2 }));
  const line = row.majority * step + gap / 2 - width / 2;
  return { ...stripOf(count, half), x: 0, y: 0, r, seats, line, width, height: 2 * r + padding };
}

/** A count for a line of words: at its server in a ring, or below the picture. */
export function countStatements(scene: StageScene, count: Count, rank = 0, r = scene.layout.sizes.seat): Statement[] {
  const { verdicts } = scene.texts;
  const { rows, title, opacity, owner } = count;
  const statements = rows.map((row, half): Statement => {
    const { voters } = row;
    const strip = stripInLine(scene, count, half, r);
    const text = verdicts.withReason(rows.length > 1 ? verdicts.halves[half] : title, shareOf(scene, count, row));
    const words: Words = { key: `${strip.key} words`, text, look: isMajority(row) ? 'strong' : 'plain' };
    return { parts: voters.length > MAX_SEATS_IN_LINE ? [words] : [strip, words], rank, opacity };
  });
  const isJudged = owner === undefined || (scene.view.subject !== undefined && isMajority(rows[0]));
  const remark = count.remark ?? (isJudged && rows.length === 1 ? verdicts.majority(isMajority(rows[0])) : '');
  return [
    ...statements,
    { parts: [{ key: `${count.key} remark`, text: remark, look: 'quiet' }], rank: rank - 1.5, opacity },
  ];
}

/** A candidate that gives up has no votes to show, but the room of its strip closes gradually. */
function roomLeftBy(scene: StageScene, { id, role }: ServerView): number {
  const change = role === 'follower' ? scene.events('role', id).at(-1) : undefined;
  return change === undefined || change.from === 'leader' || change.from === role ? 0 : 1 - scene.effect(change.at);
}

/** In rows, each seat is on its server's row. The strips stand side by side, and share their room. */
export function stripsBesideRows(scene: StageScene, counts: readonly Count[]): Mark[] {
  const { layout, texts, kit } = scene;
  const place = layout.logs?.table?.strips;
  if (!place) return [];
  const { sizes, seats } = layout;
  const [top = 0, bottom = 0] = extent(scene.servers, ({ id }) => seats[id - 1].y);
  // Claims and tallies are never shown together, so each kind is laid out from the left on its own.
  const kin = (count: Count) => counts.filter(({ owner }) => (owner === undefined) === (count.owner === undefined));
  const presence = ({ opacity, rows }: Count) => Math.min(1, opacity * 3) * rows.length;
  return counts.flatMap((count) => {
    const others = kin(count);
    const { owner: id = 0 } = count;
    const vacated = (last: ServerId) => sum(scene.servers, (one) => (one.id <= last ? roomLeftBy(scene, one) : 0));
    const taken = sum(others, presence) + (id === 0 ? 0 : vacated(Infinity));
    const width = Math.min(sizes.strip, place.width / Math.max(1, taken));
    const r = Math.min(scene.view.subject === undefined ? sizes.seat + 2 : sizes.rowSeat, layout.r * 0.5, width * 0.35);
    const before = sum(others.slice(0, others.indexOf(count)), presence) + vacated(id);
    const left = place.left - scene.slack + width * before;
    // The key changes with the number of tallies, so that a tally fades to its new place and does not jump.
    const key = others.length > 1 && id > 0 ? `${count.key} @${others.length}` : count.key;
    const marks = count.rows.flatMap((row, half): Mark[] => {
      const agreed = grantedVotersIn(row).map((voter) => scene.nameOf(voter));
      const voters = row.voters.filter((id) => scene.isSeated(id));
      const [x, y] = [left + width * (half + 0.5), (top + bottom) / 2];
      const strip: StripMark = {
        ...stripOf({ ...count, key }, half),
        says: texts.verdicts.withReason(count.longTitle ?? count.title, agreed.join(' ')),
        layer: LAYER.ground,
        x,
        y,
        r,
        width: Math.min(2 * r + 8, width - 1),
        height: bottom - top + 2 * r + 8,
        seats: voters.map((id) => ({ id, name: '', x: 0, y: seats[id - 1].y - y, vote: voteOf(count, row, id) })),
      };
      const say = (name: string, text: string, look: Words['look'], rank: number): Statement => ({
        parts: [{ key: `${strip.key} ${name}`, text, look }],
        rank,
      });
      const words = (edge: number, grows: 'up' | 'down', statements: readonly Statement[]) => {
        const at = edge + (grows === 'up' ? -1 : 1) * (r + 5 + sizes.line / 2);
        // The remark on why a majority is not enough is wider than a small strip. The first strip has spare room at its
        // left.
        const extra = grows === 'down' && count.remark && before + half === 0 ? sizes.strip / 2 : 0;
        return labelMarks(
          { left: x - width / 2 - extra, right: x + width / 2, x, y: at, lines: place.lines, grows },
          statements,
          sizes,
        );
      };
      // If there are several tallies, each names its server.
      const owner = count.owner !== undefined && others.length > 1 ? scene.nameOf(count.owner) : '';
      const remark = count.remark ?? (kit.hasRoles ? texts.verdicts.majority(isMajority(row)) : '');
      const isNarrow = width < sizes.note * 4;
      return [
        strip,
        ...words(top, 'up', [
          say('half', count.rows.length > 1 ? texts.verdicts.halves[half] : '', 'plain', 2),
          say('title', isNarrow && owner !== '' ? '' : count.title, 'plain', 1),
          say('owner', owner, 'strong', isNarrow ? 3 : 0),
        ]),
        ...words(bottom, 'down', [
          say(
            'words',
            isNarrow ? `${grantedVotersIn(row).length}/${row.voters.length}` : shareOf(scene, count, row),
            'strong',
            1,
          ),
          say('remark', isNarrow ? '' : remark, 'quiet', 0),
        ]),
      ];
    });
    return faded(marks, count.opacity);
  });
}
