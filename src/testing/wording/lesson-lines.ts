/** Looks up the English wording of tours and puzzles. Compiling a tour instead would take about a second. */
import { readFileSync } from 'node:fs';
import { puzzleTexts } from '../../i18n/en/board/puzzles';
import { readyLectureTexts } from '../../i18n/en/teaching/ready-lecture';

const sourceOf = (key: string) => readFileSync(`src/content/tours/${key.split('/')[0]}.en.raft`, 'utf8');

/** The section of a tour that contains the step `TOUR/STEP`. */
function sectionOf(key: string, boundary: RegExp): string {
  const sections = sourceOf(key).split(boundary);
  const section = sections.find((text) => text.split(/\r?\n/).includes(`name ${key.split('/')[1]}`));
  if (section === undefined) throw new Error(`There is no step ${key}.`);
  return section;
}

function textAfter(keyword: string, source: string): string {
  const line = source.split(/\r?\n/).find((text) => text.startsWith(`${keyword} `));
  if (line === undefined) throw new Error(`There is no “${keyword}” line in:\n${source}`);
  return line.slice(keyword.length + 1);
}

const asShown = (text: string, word = 'tea') => text.replaceAll('**', '').replaceAll('{word}', () => word);

/** A step's first line with this keyword, as written. */
export const lineOf = (key: string, keyword: string) => textAfter(keyword, sectionOf(key, /^(?=> )/m));

/** A step's caption, as shown to a reader who typed `word`. */
export const captionOf = (key: string, word?: string) => asShown(lineOf(key, '>'), word);

/** The caption of a slide in the first lecture's default edition. */
export const slideCaptionOf = (id: string) => asShown(readyLectureTexts['45-minutes'].script[id]![0]);

/** The title of a tour, or of the part that contains a step. */
export const titleOf = (key: string) =>
  key.includes('/') ? textAfter('##', sectionOf(key, /^(?=## )/m)) : textAfter('#', sourceOf(key));

export const puzzleTitleOf = (id: keyof typeof puzzleTexts) => textAfter('#', puzzleTexts[id]);
export const puzzleGoalOf = (id: keyof typeof puzzleTexts) => asShown(textAfter('>', puzzleTexts[id]));

/** A `turn` question, its correct option, its first wrong option, and the caption after that wrong choice. */
export function turnOf(key: string) {
  const afterColon = (keyword: string) => asShown(lineOf(key, keyword).replace(/^.*?: /, ''));
  return {
    question: afterColon('turn'),
    right: asShown(lineOf(key, '- [x]')),
    wrong: asShown(lineOf(key, '- [ ]')),
    harm: afterColon('if'),
  };
}

/** The texts of the step `CHAPTER/STEP` in a frozen chapter. */
export function frozenTextsOf(key: string): { say: string; tryIt: string; question: string; options: string[] } {
  const [chapter, stepId] = key.split('/');
  const { steps } = JSON.parse(readFileSync(`src/upgrade/chapters/${chapter}.en.json`, 'utf8'));
  return steps.find(({ id }: { id: string }) => id === stepId);
}
