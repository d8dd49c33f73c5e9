/** What a phone shows of each rule's thumbnail. Its card has room for about two servers. */
import type { Arrangement, StagePart } from '../../../picture/stage/stage-view';

interface CloseUp {
  /** The size of the stage. A smaller one brings the marks closer together, while their text keeps its size. */
  readonly size: readonly [width: number, height: number];
  /** The servers to lay out, if not the thumbnail's. */
  readonly servers?: readonly number[];
  readonly arrangement?: Arrangement;
  readonly without?: readonly StagePart[];
  /** The keys of the marks to draw. */
  readonly only?: RegExp;
}

const WHOLE = [640, 360] as const;
const PAIR = [260, 180] as const;
const ROWS = /^(server|cell)/;

/** By the key of the course part that introduces the rule. */
export const CLOSE_UPS: Readonly<Record<string, CloseUp>> = {
  'tour/raft': { size: WHOLE, only: /^(claim|shared)/ },
  'tour/ready': { size: [1000, 520], only: /^tally/ },
  'tour/what-if': { size: [190, 200], servers: [2, 3], without: ['logs'] },
  'tour/lacks': { size: PAIR, servers: [2, 3], arrangement: 'rows', without: ['terms'], only: ROWS },
  'tour/five': { size: [190, 260], servers: [2, 5], only: /^server/ },
  'tour/kept': { size: [220, 200], servers: [4, 5], arrangement: 'rows' },
  'tour-2/append': { size: PAIR },
  'tour-2/repair': { size: PAIR },
  'tour-2/longest': { size: PAIR },
  'tour-2/on-majority': { size: [300, 140], servers: [1, 3], only: ROWS },
  'tour-2/completeness': { size: [360, 200], servers: [3, 4], only: ROWS },
  'tour-2/disk': { size: WHOLE },
  'tour-3/no-answer': { size: [360, 180], only: /^(cell|named|skipped)/ },
  'tour-3/read': { size: [200, 130], servers: [1, 2], arrangement: 'rows', without: ['client'] },
  'tour-3/grows': { size: PAIR, without: ['values'] },
  'tour-3/swap': { size: [380, 200], servers: [2, 3], only: ROWS },
};
