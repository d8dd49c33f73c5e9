/** The default size of an embed. */
import { clamp } from '../utils';

interface EmbedSize {
  /** In pixels. */
  readonly width: number;
  readonly height: number;
  /**
   * The minimum height as a CSS value, for an embed of this height. On a phone, an embed that shrank in proportion
   * would be too small, and would scroll inside its frame.
   */
  least(height: number): string;
}

/** A figure's picture of five servers, with the action buttons and the controls below it. */
const CLUSTER_HEIGHT = 470;
/** The height that each server after the fifth adds. */
const ROW_HEIGHT = 48;
/** On a phone, the caption goes below the picture, where it takes up to five lines. */
const CAPTION_HEIGHT = 130;

const clusterHeight = (servers: number) => CLUSTER_HEIGHT + ROW_HEIGHT * (clamp(servers, 5, 9) - 5);

/** An author who asks for less than the default height gets only as much as the cluster needs to fit. */
const leastForCluster = (height: number) =>
  height < CLUSTER_HEIGHT
    ? `max(${Math.min(height, 302)}px,494px - 30vw)`
    : `clamp(${CLUSTER_HEIGHT}px,1760px - 200vw,${Math.min(height, clusterHeight(9)) + CAPTION_HEIGHT}px)`;

/** A challenge also needs room for its question and answers, especially in a narrow column. */
const CHALLENGE: EmbedSize = { width: 640, height: 560, least: (height) => `max(${height}px,970px - 60vw)` };
/** A tour or lesson shows one large picture, with a caption and a question. */
const TOUR: EmbedSize = { width: 640, height: 580, least: (height) => `max(${Math.min(height, 580)}px,776px - 50vw)` };

interface SizedContent {
  readonly challenge?: unknown;
  readonly story?: unknown;
  /** The number of servers, if it's known. */
  readonly servers?: unknown;
}

export function defaultEmbedSize({ challenge, story, servers }: SizedContent): EmbedSize {
  if (typeof challenge === 'string') return CHALLENGE;
  if (typeof story === 'string' && /^tour|^own$/.test(story)) return TOUR;
  return { width: 640, height: clusterHeight(Number(servers) || 5), least: leastForCluster };
}
