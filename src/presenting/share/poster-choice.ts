/** The step that a figure opens on, which is also the one that stands for an animation. */
import { parseLesson } from '../../engine/scenario-text';
import { posterChoicesOf } from '../../engine/scenario-text/poster-line';
import type { PostPart } from '../post/post-steps';

export interface PosterChoice {
  /** The step's ID in the whole story. Null means no poster, and undefined leaves it to the text. */
  readonly id: string | null | undefined;
  readonly onChange: (id: string | null) => void;
}

/** The steps that a figure may open on, with their IDs. */
export function posterStepsOf(text: string) {
  const parsed = parseLesson(text);
  const lines = parsed.ok ? parsed.value.scenes.flatMap(({ steps }) => steps.map(({ line }) => line)) : [];
  return posterChoicesOf(text).map((step) => ({ step, id: step.name ?? String(lines.indexOf(step.line) + 1) }));
}

/** The ID of the step at this line, unless the text has a poster already. */
export function suggestedPosterOf(text: string, line: number | null | undefined): string | undefined {
  const steps = posterStepsOf(text);
  return steps.some(({ step }) => step.isPoster) ? undefined : steps.find(({ step }) => step.line === line)?.id;
}

/** Makes the chosen step the part's poster. A step in another part changes nothing. */
export function withChosenPoster(part: PostPart, id: PosterChoice['id']): PostPart {
  const poster = part.steps.find(({ origin }) => origin && origin.stepId === id);
  if (poster === undefined && id !== null) return part;
  return { ...part, steps: part.steps.map((step) => ({ ...step, isPoster: step === poster || undefined })) };
}
