/** The default size of an embed. */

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

const CLUSTER: EmbedSize = {
  width: 640,
  height: 302,
  least: (height) => `max(${Math.min(height, 302)}px,494px - 30vw)`,
};
/** A challenge also needs room for its question and answers, especially in a narrow column. */
const CHALLENGE: EmbedSize = { width: 640, height: 560, least: (height) => `max(${height}px,970px - 60vw)` };
/** A tour or lesson shows one large picture, with a caption and a question. */
const TOUR: EmbedSize = { width: 640, height: 580, least: (height) => `max(${Math.min(height, 580)}px,776px - 50vw)` };

export function defaultEmbedSize({ challenge, story }: { challenge?: unknown; story?: unknown }): EmbedSize {
  if (typeof challenge === 'string') return CHALLENGE;
  return typeof story === 'string' && /^tour|^own$/.test(story) ? TOUR : CLUSTER;
}
