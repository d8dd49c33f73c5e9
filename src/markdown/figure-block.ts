/**
 * Turns a fenced block into HTML for the Markdown plugins: a static picture and the sentences. `figure.js` makes it
 * interactive.
 */
import { drawLesson, lessonIn } from '../draw';
import { compileLesson, eachError, notesOfPoints } from '../engine/scenario-text';
import { forAudience } from '../engine/share/for-audience';
import { stepsOfFigure, wordsOf } from '../figure/figure-content';
import { figureTextsIn } from '../i18n/figure-texts';
import type { PluginOptions } from './plugin-options';

export const FENCE_LANGUAGE = 'raft';

export interface FencedBlock {
  readonly text: string;
  /** The path of the Markdown file, if the tool provides it. */
  readonly file: string | undefined;
  /** The 1-based line number of the opening fence, as the tool counts it. */
  readonly line: number;
}

/** An element in remark's HTML tree. */
export interface HtmlElement {
  readonly type: 'element';
  readonly tagName: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly children: readonly (HtmlElement | { readonly type: 'text'; readonly value: string })[];
}

const element = (tagName: string, properties: HtmlElement['properties'], ...children: HtmlElement['children']) =>
  ({ type: 'element', tagName, properties, children }) as const;

/** Finds the fence in the file itself, because tools cut off front matter or split a deck before they count lines. */
function fenceLineOf({ text, file, line }: FencedBlock): number {
  const fs = globalThis.process?.getBuiltinModule?.('node:fs');
  if (file === undefined || !fs?.existsSync(file)) return line;
  const lines = fs.readFileSync(file, 'utf8').split('\n');
  const own = text.split('\n');
  const isFence = (fence: string, i: number) =>
    i >= line - 1 && fence.includes(FENCE_LANGUAGE) && own.every((one, j) => lines[i + 1 + j]?.includes(one.trim()));
  return lines.findIndex(isFence) + 1 || line;
}

/** Whether a text is in Chinese. Japanese and Korean use Han characters too, so their own scripts rule it out. */
const isChinese = (text: string) => /\p{sc=Han}/u.test(text) && !/[\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}]/u.test(text);

/**
 * Builds the figure for a block. `clicks` is how many clicks a presenter needs to reach the last step. If the scenario
 * is invalid, throws an error that gives the file and line.
 */
export function figureOfBlock(block: FencedBlock, options: PluginOptions = {}) {
  const typed = block.text.trimEnd();
  const { text } = forAudience({ text: typed });
  const { language = isChinese(text) ? 'zh' : 'en' } = options;
  const texts = figureTextsIn(language);
  const compiled = compileLesson(typed);
  if (!compiled.ok) {
    const fence = fenceLineOf(block);
    const reasons = eachError(compiled.error).map(
      (error) => `${block.file ?? 'Markdown'}:${fence + error.line}: ${texts.errors.problem(error)}`,
    );
    throw Object.assign(new Error(reasons.join('\n')), { line: fence + compiled.error.line });
  }
  for (const note of notesOfPoints(compiled.value)) {
    const line = fenceLineOf(block) + note.line;
    console.warn(`Raftarium: ${block.file ?? 'Markdown'}: ${texts.errors.point({ ...note, line })}`);
  }
  const [{ figure, title }] = compiled.value.scenes;
  const all = stepsOfFigure(compiled.value);
  const poster = figure.play === 'live' ? undefined : all.find(({ isPoster }) => isPoster);
  const steps = figure.play === 'still' || figure.play === 'live' ? [poster ?? all[all.length - 1]] : all;
  const svg = drawLesson(lessonIn(text, { language }), { step: (poster ?? steps[0]).number, language });
  // An <img> is used, because feeds and Vue's templates drop the styles of an inline SVG.
  const still = element('img', {
    src: `data:image/svg+xml,${encodeURIComponent(svg)}`,
    alt: title ?? texts.stage.name,
  });
  const sentences = steps.map((step) => wordsOf(step)).filter((words) => words !== '');
  return {
    element: element(
      'raftarium-figure',
      { text, ...(options.language && { lang: language }), ...(options.base && { base: options.base }) },
      still,
      ...sentences.map((value) => element('p', {}, { type: 'text', value })),
    ) as HtmlElement,
    clicks: figure.play === 'steps' ? steps.length - 1 : 0,
  };
}
