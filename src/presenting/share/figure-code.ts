/** Generates the code that embeds a figure in a page. */

import { compileLesson, linesOf } from '../../engine/scenario-text';
import { POINT_LINE } from '../../engine/scenario-text/parse/parse-point';
import { inEnglish } from '../../engine/scenario-text/syntax/chinese-lines';
import { normalize } from '../../engine/scenario-text/syntax/typography';
import { forAudience } from '../../engine/share/for-audience';
import { BLOCK_MARKER } from '../../engine/share/note-lines';
import { escapeSymbols } from '../../engine/share/text-encoding';
import { stageHeightOfSteps, stepsOfFigure, wordsOf } from '../../figure/figure-content';
import { BLOG_TOOLS, type BlogTool, type BlogToolName } from './blog-tools';

export type FigureCodeKind = BlogToolName | 'React';
export const FIGURE_CODE_KINDS = [...Object.keys(BLOG_TOOLS), 'React'] as readonly FigureCodeKind[];

interface FigureCodeParts {
  readonly text: string;
  /** The URL of the folder that holds `figure.js`, or empty for the blog tool's default folder. */
  readonly base: string;
  readonly language: string;
  readonly sandbox: boolean;
  /** The room to reserve while the script loads, in pixels. */
  readonly height: number;
  /** A comment to put above the scenario. If the script doesn't load, readers see this and the scenario as text. */
  readonly notice?: string;
}

const templateLiteralOf = (text: string) => `{\`\n${text.replace(/[\\`$]/g, '\\$&')}\n\`}`;

export function figureCode(kind: FigureCodeKind, parts: FigureCodeParts): string {
  const { base, language, sandbox, height, notice } = parts;
  const text = forAudience({ text: parts.text }).text.trim();
  const lang = language === 'en' ? '' : ` lang="${language}"`;
  if (kind === 'React') {
    const props = `${lang}${sandbox && base !== '' ? ` base="${base}"` : ''}`;
    return `import { Figure } from 'raftarium/react';\n\n<Figure${props}>${templateLiteralOf(text)}</Figure>\n`;
  }
  const tool = BLOG_TOOLS[kind];
  const block = blockOf(notice ? withNotice(text, notice) : text, tool, lang, height);
  return tool.loader ? `${tool.loader(base || (tool.base ?? ''))}\n\n${block}\n` : `${block}\n`;
}

/** Puts the notice first, or below `// raft`, which works only as the first line. */
function withNotice(text: string, notice: string): string {
  const [first] = text.split(/[\r\n]/);
  return BLOCK_MARKER.test(first)
    ? `${first}\n${withNotice(text.slice(first.length).trim(), notice)}`
    : `// ${notice}\n${text}`;
}

/**
 * Uses a `<pre>` because Markdown leaves it alone, even with blank lines, but wraps a custom element in a paragraph.
 */
function blockOf(text: string, { syntax }: BlogTool, lang: string, height: number): string {
  if (syntax === 'mdx')
    return `<pre className="raft"${lang} style={{ height: ${height}, overflow: 'auto' }}>${templateLiteralOf(text)}</pre>`;
  const escaped = escapeSymbols(text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'));
  const content = syntax === 'template' || syntax === 'shortcode' ? escaped.replaceAll('{', '&#123;') : escaped;
  if (syntax === 'shortcode') return `{{< raft${lang} height="${height}" >}}\n${content}\n{{< /raft >}}`;
  return `<pre class="raft"${lang}${syntax === 'vue' ? ' v-pre' : ''} style="height: ${height}px; overflow: auto">
${content}
</pre>`;
}

/** Typical heights in a blog post, in pixels. They can be approximate because the picture resizes to fit. */
const HEIGHTS = { liveControls: 180, siteButtons: 46, buttons: 60, line: 26 };
const CHARACTERS_PER_LINE = 45;

/** The height that suits this scenario's figure, or 0 if the scenario has a mistake. */
export function estimateFigureHeight(text: string): number {
  const lesson = compileLesson(text);
  if (!lesson.ok) return 0;
  const steps = stepsOfFigure(lesson.value);
  const stage = stageHeightOfSteps(steps);
  if (steps[0].scene.figure.play === 'live')
    return stage + HEIGHTS.liveControls + (steps[0].run.config.sites ? HEIGHTS.siteButtons : 0);
  const linesIn = (words: string) =>
    words.split('\n').reduce((sum, line) => sum + Math.ceil(line.length / CHARACTERS_PER_LINE), 0);
  return stage + HEIGHTS.buttons + HEIGHTS.line * Math.max(...steps.map((step) => linesIn(wordsOf(step))));
}

/**
 * The author's lines that the last release's `figure.js` can't read, each with a pattern that finds it in English.
 * `poster` isn't listed, because Share writes that line itself.
 */
const NEWER_LINES = {
  'point at': POINT_LINE,
  'sent only to': /, sent only to /i,
  'not sent': /, not sent\b/i,
  'held for': /, held for /i,
  arrows: /^(?:show|hide|figure)\b.*\barrows\b/i,
  'servers A B C': /^(?:servers|节点)[ :]+\p{L}[^:]*$/iu,
};

export function newerLinesIn(text: string): string[] {
  const lines = linesOf(forAudience({ text }).text).map((line) => inEnglish(normalize(line)));
  return Object.entries(NEWER_LINES).flatMap(([name, pattern]) =>
    lines.some((line) => !/^[>?#-]/.test(line) && pattern.test(line)) ? name : [],
  );
}
