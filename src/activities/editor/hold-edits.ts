/** Finds the lines of a step on which the suffix `held for` makes a message wait. */
import type { ServerId } from '../../engine/cluster-model';
import { compileLesson, linesOf } from '../../engine/scenario-text';
import { isSetting } from '../../engine/scenario-text/excerpt';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import type { StepLines } from './step-lines';
import { linesThatCanHold, withSuffixes } from './story-edits';

/** How many messages wait for a server at the end of the step that begins at `line`. None if the text has an error. */
function heldAtEnd(text: string, line: number, server: ServerId): number {
  const lesson = compileLesson(text);
  for (const { run, steps } of lesson.ok ? lesson.value.scenes : []) {
    const step = steps.find((one) => one.line === line);
    if (step === undefined) continue;
    return frameAt(createTrace(run), step.at).messages.filter(({ phase, to }) => phase === 'held' && to === server)
      .length;
  }
  return 0;
}

/** Tries the suffix on each line, since a later line may release or lose the message, or fail without it. */
export function linesThatHold(text: string, { step, scene, next, last }: StepLines, server: ServerId, name: string) {
  const candidates = step ? [...new Set(linesThatCanHold(step, server))] : [];
  if (!step || candidates.length === 0) return [];
  const end = next && (step.prediction || step.invites || step.goal) ? scene?.[1] : last;
  const played = linesOf(text)
    .slice(0, end)
    .map((one, i) => (!scene || i + 1 >= scene[0] || isSetting(one) ? one : ''))
    .join('\n');
  const chosen: number[] = [];
  let most = heldAtEnd(played, step.line, server);
  for (const line of candidates) {
    const held = heldAtEnd(withSuffixes(played, [...chosen, line], { heldFor: name }), step.line, server);
    if (held > most) chosen.push(line);
    most = Math.max(most, held);
  }
  return chosen;
}
