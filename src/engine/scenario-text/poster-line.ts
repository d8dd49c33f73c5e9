import { asksQuestion, linesOf, parseLesson } from './parse/parse-lesson';
import type { ParsedStep } from './scenario-types';
import { POSTER_LINE } from './syntax/line-kinds';
import { spellingOf } from './syntax/line-spelling';

/** The steps that a figure may open on, which end with its first question. */
export function posterChoicesOf(text: string): readonly ParsedStep[] {
  const parsed = parseLesson(text);
  const steps = parsed.ok ? parsed.value.scenes.flatMap((scene) => scene.steps) : [];
  return steps.slice(0, steps.findIndex(asksQuestion) + 1 || undefined).filter(({ isSkipped }) => !isSkipped);
}

/** Moves the `poster` line to the end of this step's actions, or removes it. */
export function withPoster(text: string, step: ParsedStep | undefined): string {
  if (step?.isPoster) return text;
  const lines = linesOf(text);
  const own = step ? [step, ...step.instructions, ...(step.points ?? [])].map(({ line }) => line) : [];
  const last = Math.max(0, ...own);
  // A changed step's mark has to stay right below its caption.
  const after = last + Number(last === step?.line && /^\s*\/\/ ⚠/.test(lines[last] ?? ''));
  const { poster } = spellingOf(/\p{sc=Han}/u.test(lines[last - 1] ?? '') ? 'zh' : 'en');
  return lines
    .flatMap((line, i) => [...(POSTER_LINE.test(line) ? [] : [line]), ...(i + 1 === after ? [poster] : [])])
    .join('\n');
}
