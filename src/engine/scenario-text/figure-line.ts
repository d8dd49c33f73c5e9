import { DEFAULT_FIGURE_OPTIONS, FIGURE_LINE, type FigureOptions } from './parse/figure-options';
import { normalize } from './syntax/typography';

/** Replaces the text's `figure` line with these options, below the title. Omits the line if they're all defaults. */
export function withFigureLine(text: string, { arrangement, play, sandbox, speed, without }: FigureOptions): string {
  const words = [
    arrangement !== (play === 'live' ? 'ring' : DEFAULT_FIGURE_OPTIONS.arrangement) && arrangement,
    play !== DEFAULT_FIGURE_OPTIONS.play && play,
    sandbox && 'sandbox',
    speed !== undefined && `speed ${speed}`,
    without.length > 0 && `without ${without.join(' ')}`,
  ].filter(Boolean);
  const lines = text.split('\n').filter((line) => !FIGURE_LINE.test(normalize(line.trim())));
  if (words.length > 0) lines.splice(lines[0]?.startsWith('#') ? 1 : 0, 0, `figure ${words.join(', ')}`);
  return lines.join('\n');
}
