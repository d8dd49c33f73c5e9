/** Refuses an edit that would take the picture away, because its text can't be parsed or is too large to play. */
import { linesOf, parseLesson, SCENARIO_LIMITS, type ScenarioError } from '../../engine/scenario-text';
import type { DraftTexts } from '../../i18n';
import { previewOf, type ScenarioPreview } from './preview';
import { draftAt, type StoryEdit } from './story-edits';

/** The text with the caption that a new or joined step is about to get. */
function withDraft({ text, scope = text, drafted }: StoryEdit, texts: DraftTexts): string {
  const draft = drafted && draftAt(scope, drafted.line, texts);
  if (!drafted || !draft) return text;
  const lines = linesOf(text);
  // A joined step may keep its author's caption, so the longer of the two counts.
  return lines[drafted.line - 1].length > draft.length ? text : lines.with(drafted.line - 1, `> ${draft}`).join('\n');
}

export const isOverEvents = (error: ScenarioError | null) => error?.type === 'limit' && error.limit === 'events';

export function refusalOf(edit: StoryEdit, { lesson }: ScenarioPreview, texts: DraftTexts): ScenarioError | null {
  const { text, scope = text } = edit;
  const read = parseLesson(withDraft(edit, texts));
  if (!read.ok) return read.error;
  // A long lesson is slow to compile, so its other scenes are played only if they could make a difference.
  const scene = previewOf(scope);
  const most = (lesson.events ?? 0) + (scene.preview?.lesson.events ?? 0);
  const { error } = most > SCENARIO_LIMITS.events ? previewOf(text) : scene;
  return isOverEvents(error) ? error : null;
}
