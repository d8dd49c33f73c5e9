/** A figure's text with other options, and the code that puts it into a page. */
import {
  DEFAULT_FIGURE_OPTIONS,
  FIGURE_LINE,
  type FigureOptions,
} from '../../engine/scenario-text/parse/figure-options';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { forAudience } from '../../engine/share/for-audience';

/** The text with one `figure` line that says these options, below its title; without one for the defaults. */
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

export const FIGURE_CODE_KINDS = ['HTML', 'Markdown', 'React'] as const;
export type FigureCodeKind = (typeof FIGURE_CODE_KINDS)[number];

interface FigureCodeParts {
  readonly text: string;
  /** The folder of `figure.js`; empty if it's next to the post. */
  readonly base: string;
  readonly language: string;
  /** Whether it links to the sandbox. */
  readonly sandbox: boolean;
}

export function figureCode(kind: FigureCodeKind, { text: typed, base, language, sandbox }: FigureCodeParts): string {
  const text = forAudience({ text: typed }).text.trim();
  const script = `<script src="${base}figure.js"></script>`;
  if (kind === 'Markdown') {
    const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
    return `${script}\n\n${fence}raft\n${text}\n${fence}\n`;
  }
  const lang = language === 'en' ? '' : ` lang="${language}"`;
  if (kind === 'HTML') {
    const escaped = text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
    return `${script}\n\n<raftarium-figure${lang}><pre>\n${escaped}\n</pre></raftarium-figure>\n`;
  }
  const props = `${lang}${sandbox && base !== '' ? ` base="${base}"` : ''}`;
  return `import { Figure } from 'raftarium/react';\n\n<Figure${props}>{\`\n${text.replace(/[\\`$]/g, '\\$&')}\n\`}</Figure>\n`;
}
