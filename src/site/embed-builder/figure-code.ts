/** Rewrites a figure's options, and generates the code that embeds it in a page. */

import { compileLesson } from '../../engine/scenario-text';
import {
  DEFAULT_FIGURE_OPTIONS,
  FIGURE_LINE,
  type FigureOptions,
} from '../../engine/scenario-text/parse/figure-options';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { forAudience } from '../../engine/share/for-audience';
import { stageHeightOfSteps, stepsOfFigure, wordsOf } from '../../figure/figure-content';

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

export const FIGURE_CODE_KINDS = ['HTML / Markdown', 'React'] as const;
export type FigureCodeKind = (typeof FIGURE_CODE_KINDS)[number];

interface FigureCodeParts {
  readonly text: string;
  /** The folder of `figure.js`; empty if it's next to the post. */
  readonly base: string;
  readonly language: string;
  /** Whether the figure links to the sandbox. */
  readonly sandbox: boolean;
  /** The room to reserve while the script loads, in pixels. */
  readonly height: number;
}

export function figureCode(kind: FigureCodeKind, parts: FigureCodeParts): string {
  const { base, language, sandbox, height } = parts;
  const text = forAudience({ text: parts.text }).text.trim();
  const lang = language === 'en' ? '' : ` lang="${language}"`;
  if (kind === 'React') {
    const props = `${lang}${sandbox && base !== '' ? ` base="${base}"` : ''}`;
    return `import { Figure } from 'raftarium/react';\n\n<Figure${props}>{\`\n${text.replace(/[\\`$]/g, '\\$&')}\n\`}</Figure>\n`;
  }
  // Markdown leaves a `<pre>` alone, even with blank lines in it, but wraps a custom element in a paragraph.
  return `<script src="${base}figure.js" defer></script>

<pre class="raft"${lang} style="height: ${height}px; overflow: auto">
${text.replaceAll('&', '&amp;').replaceAll('<', '&lt;')}
</pre>
`;
}

/** Typical heights in a blog post, in pixels. They can be approximate because the picture resizes to fit. */
const HEIGHTS = { liveControls: 180, buttons: 60, line: 26 };
const CHARACTERS_PER_LINE = 45;

/** The height that suits this scenario's figure, or 0 if the scenario has a mistake. */
export function estimateFigureHeight(text: string): number {
  const lesson = compileLesson(text);
  if (!lesson.ok) return 0;
  const steps = stepsOfFigure(lesson.value);
  const stage = stageHeightOfSteps(steps);
  if (steps[0].scene.figure.play === 'live') return stage + HEIGHTS.liveControls;
  const linesIn = (words: string) =>
    words.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / CHARACTERS_PER_LINE), 0);
  return stage + HEIGHTS.buttons + HEIGHTS.line * Math.max(...steps.map((step) => linesIn(wordsOf(step))));
}
