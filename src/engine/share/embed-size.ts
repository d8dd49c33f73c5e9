/** The size of an embed whose author has chosen none. */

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
/** The question and its answers need room, too, and more of it in a narrower column. */
const CHALLENGE: EmbedSize = { width: 640, height: 560, least: (height) => `max(${height}px,970px - 60vw)` };
/** One large picture, with its sentence and question. */
const TOUR: EmbedSize = { width: 640, height: 580, least: (height) => `max(${Math.min(height, 580)}px,776px - 50vw)` };

export function defaultEmbedSize({ challenge, story }: { challenge?: unknown; story?: unknown }): EmbedSize {
  if (typeof challenge === 'string') return CHALLENGE;
  return typeof story === 'string' && /^tour|^own$/.test(story) ? TOUR : CLUSTER;
}
