/** Draws a tally toward a majority, as a strip with a seat for each voter and text that says what it counts. */
import { sort } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { grantedVotersIn, type VoteTallyRow } from '../../../engine/trace/decision-evidence';
import type { Statement, Words } from '../../marks/label';
import { LAYER, type StripMark, type StripSeat } from '../../marks/mark-types';
import { MIN_FONT } from '../../marks/sizes';
import type { StageScene } from '../scene/stage-scene';

export interface Count {
  readonly key: string;
  /** The server that's counting. Absent if a step asks for the tally to illustrate its caption. */
  readonly owner?: ServerId;
  readonly term: number;
  /** What's being counted, such as "votes" or "entry 7". */
  readonly title: string;
  /** Tells screen readers what's being counted, given the servers that count. */
  readonly says: (ids: readonly ServerId[]) => string;
  /** Tells screen readers why a majority isn't enough. */
  readonly caveat?: string;
  /** Which half of a joint configuration this is, if each half is a tally of its own. */
  readonly half?: number;
  /** The title to use when the count isn't next to its server. */
  readonly longTitle?: string;
  /** A word such as "confirmed" that follows the short title when the count may be lower than what the logs show. */
  readonly basis?: string;
  /** The tally's row, or one row for each half of a joint configuration. */
  readonly rows: readonly VoteTallyRow[];
  /** Replaces the usual "2 of 5". */
  readonly share?: string;
  /** Replaces the usual remark about whether the count is a majority. */
  readonly remark?: string;
  readonly isElection?: boolean;
  /** Whether it matters who the voters are, in which case even an empty seat shows its name. */
  readonly isByName?: boolean;
  /** The servers that voted for another winner of the same term. */
  readonly twice?: readonly ServerId[];
  /** The servers that are drawn as part of an imagined majority, whatever they really did. */
  readonly supposed?: readonly ServerId[];
  /** The servers that store the entry, although the leader has no acknowledgment from them. */
  readonly unheard?: readonly ServerId[];
  readonly opacity: number;
}

/** With more voters than this, a count in a line of text is shown as text only, without seats. */
const MAX_SEATS_IN_LINE = 5;

export const isMajority = (row: VoteTallyRow) => grantedVotersIn(row).length >= row.majority;

function voteOf(
  { twice = [], supposed = [], unheard = [] }: Count,
  { voters, votes }: VoteTallyRow,
  id: ServerId,
): StripSeat['vote'] {
  if (supposed.includes(id)) return 'supposed';
  if (unheard.includes(id)) return 'unheard';
  const vote = votes[voters.indexOf(id)];
  return vote === 'granted' ? (twice.includes(id) ? 'twice' : 'yes') : vote === 'refused' ? 'no' : 'open';
}

export const stripOf = ({ key, term, isElection = false }: Count, half: number) =>
  ({ type: 'strip', key: half === 0 ? key : `${key} new`, layer: LAYER.notes, term, isElection, opacity: 1 }) as const;

export const shareOf = ({ texts }: StageScene, { share }: Count, row: VoteTallyRow): string =>
  share ?? texts.verdicts.ofAll(grantedVotersIn(row).length, row.voters.length);

/** The smallest seat that has room for a whole name, and the smallest that has room for one character. */
const MIN_RADIUS_FOR = { name: MIN_FONT, character: MIN_FONT / 2 + 1 };
const ORDER_OF_SEATS: readonly StripSeat['vote'][] = ['yes', 'twice', 'supposed', 'unheard', 'open', 'no'];

export function seatOf(scene: StageScene, count: Count, row: VoteTallyRow, id: ServerId, r: number) {
  const vote = voteOf(count, row, id);
  const name = vote === 'open' && !count.isByName ? '' : scene.nameOf(id);
  if (r >= MIN_RADIUS_FOR.name && name.length <= 2) return { id, vote, name };
  return { id, vote, name: r > MIN_RADIUS_FOR.character ? initialOf(scene, row, name) : '' };
}

/** A character that tells the voters apart: the first, as in Oslo and Lima, the last, as in S1, or any other. */
function initialOf(scene: StageScene, { voters }: VoteTallyRow, name: string): string {
  const names = voters.map((id) => [...scene.nameOf(id)]);
  const places = [...(names.every((one) => /\d$/.test(one.join(''))) ? [-1] : [0, -1]), ...(names[0] ?? []).keys()];
  const place = places.find((i) => new Set(names.map((one) => one.at(i))).size === voters.length);
  return place === undefined ? '' : ([...name].at(place) ?? '');
}

/** The length of a strip, in radii of its seats. */
export const lengthOfStrip = (seats: number): number => seats * (2 + 2 / 12) + 1 / 2.5;

/** A strip of seats with radius `r`. They fill from the left, toward the line that marks a majority. */
export function stripInLine(scene: StageScene, count: Count, half: number, r: number): StripMark {
  const row = count.rows[half];
  const padding = r / 12;
  const [step, gap] = [2 * (r + padding), r / 2.5];
  const width = lengthOfStrip(row.voters.length) * r;
  const seats = sort(
    row.voters.map((id) => ({ ...seatOf(scene, count, row, id, r), y: 0 })),
    ({ vote }) => ORDER_OF_SEATS.indexOf(vote),
    ({ id }) => Number(id !== count.owner),
  ).map((seat, i) => ({ ...seat, x: (i + 0.5) * step + (i < row.majority ? 0 : gap) - width / 2 }));
  const line = row.majority * step + gap / 2 - width / 2;
  return { ...stripOf(count, half), x: 0, y: 0, r, seats, line, width, height: 2 * r + padding };
}

/** A count as statements for a label, either next to its server in a ring or below the picture. */
export function countStatements(scene: StageScene, count: Count, rank = 0): Statement[] {
  const { verdicts } = scene.texts;
  const { rows, basis, opacity, owner } = count;
  const title = basis === undefined ? count.title : `${count.title} ${basis}`;
  const statements = rows.map((row, half): Statement => {
    const { voters } = row;
    const strip = stripInLine(scene, count, half, scene.layout.sizes.seat);
    const share = shareOf(scene, count, row);
    const text = verdicts.withReason(rows.length > 1 ? verdicts.halves[half] : title, share);
    const words: Words = { key: `${strip.key} words`, text, look: isMajority(row) ? 'strong' : 'plain' };
    return { parts: voters.length > MAX_SEATS_IN_LINE ? [words] : [strip, words], brief: share, rank, opacity };
  });
  const isJudged = owner === undefined || (scene.look.stressesTallies && isMajority(rows[0]));
  const remark = count.remark ?? (isJudged && rows.length === 1 ? verdicts.majority(isMajority(rows[0])) : '');
  return [
    ...statements,
    { parts: [{ key: `${count.key} remark`, text: remark, look: 'quiet' }], rank: rank - 1.5, opacity },
  ];
}
