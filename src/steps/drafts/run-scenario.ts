/** Turns a run into the text of a scenario, with draft captions. */
import { writeScenario } from '../../engine/scenario-text/from-run/write-scenario';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { markdownOf } from '../../engine/scenario-text/syntax/sentences';
import type { AnyRun, Microseconds, Run } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import { plainSentence } from '../step';
import { captionOfStep, whyNoSteps } from './run-steps';

export type ScenarioOfRun =
  /** `warning` says why the scenario ends before the time that was asked for. */
  | { readonly ok: true; readonly text: string; readonly warning: string | null }
  | { readonly ok: false; readonly reason: keyof DraftTexts['refusals']; readonly message: string };

/** A caption's line. Its text stays text, whatever Markdown or line breaks it has. */
export const captionLine = (caption: string): string =>
  `> ${markdownOf(plainSentence(caption.replace(/\s+/g, ' ').trim()))}`.trimEnd();

export function scenarioOfRun(run: AnyRun, until: Microseconds, texts: DraftTexts): ScenarioOfRun {
  const spelling = spellingOf(texts.language);
  const refusal = whyNoSteps(run);
  const written = refusal === null ? writeScenario(run as Run, until, spelling) : null;
  if (written === null)
    return { ok: false, reason: refusal ?? 'noTable', message: texts.refusals[refusal ?? 'noTable'] };
  const paragraphs = written.scenes.flatMap(({ reason, header, steps }, i) => {
    const compiled = written.lesson.scenes[i];
    const start = [
      ...(i > 0 ? [spelling.scene] : []),
      ...(i > 0 && reason ? [`// ${texts.tables[reason]}`] : []),
      ...header,
    ];
    // Each draft is made from the compiled step, which matches the run's, so it can't claim what only the run shows.
    const captioned = steps.map(({ step, lines }, k) => [
      captionLine(captionOfStep(step, { run: compiled.run, ...compiled.steps[k] }, texts)),
      ...lines,
      ...(step.bookmark?.notes.split(/[\n\r\u2028\u2029]/) ?? []).filter((note) => note.trim()).map(spelling.note),
    ]);
    return [start, ...captioned];
  });
  const warning = written.end && texts.ends[written.end.reason];
  if (warning) paragraphs.push([`// ${warning}`]);
  return { ok: true, text: `${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`, warning };
}
