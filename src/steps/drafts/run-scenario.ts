/** Turns a run into the text of a scenario, with a draft title and draft captions. */
import { compileLesson } from '../../engine/scenario-text/compile/compile-scenario';
import { type WrittenScenario, writeScenario } from '../../engine/scenario-text/from-run/write-scenario';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import type { AnyRun, Microseconds, Run } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import { captionOfStep, type Stretch } from './run-steps';
import { draftTitle } from './run-title';
import { captionLine, noteLines } from './text-lines';
import { whyNoSteps } from './why-no-steps';

export type ScenarioOfRun =
  /**
   * `warning` says why the scenario ends before the time that was asked for. `drafts` has the title and the captions
   * that don't come from bookmarks, as the text spells them.
   */
  | { readonly ok: true; readonly text: string; readonly warning: string | null; readonly drafts: readonly string[] }
  | { readonly ok: false; readonly reason: keyof DraftTexts['refusals']; readonly message: string };

const refusal = (reason: keyof DraftTexts['refusals'], texts: DraftTexts): ScenarioOfRun => ({
  ok: false,
  reason,
  message: texts.refusals[reason],
});

export function scenarioOfRun(run: AnyRun, until: Microseconds, texts: DraftTexts): ScenarioOfRun {
  const reason = whyNoSteps(run);
  const written = reason === null ? writeScenario(run as Run, until, spellingOf(texts.language)) : null;
  return written === null ? refusal(reason ?? 'noTable', texts) : captionedScenario(written, run, texts);
}

/**
 * What each step's draft is about, by scene. That's the compiled step, so that a draft can't claim what only the run
 * shows. A step without lines has only its picture, so its draft tells what the run did to get there.
 */
export const stretchesOf = ({ scenes, lesson }: WrittenScenario, original: AnyRun): Stretch[][] =>
  lesson.scenes.map(({ run, steps, unaskedLosses: untold }, i) =>
    steps.map(({ from, at }, k) => {
      const { step, lines } = scenes[i].steps[k];
      return lines.length > 0 ? { run, from, at, untold } : { run: original, from: step.from, at: step.at };
    }),
  );

export function captionedScenario(written: WrittenScenario, run: AnyRun, texts: DraftTexts): ScenarioOfRun {
  const spelling = spellingOf(texts.language);
  const stretches = stretchesOf(written, run);
  const captions = written.scenes.map(({ steps }, i) =>
    steps.map(({ step }, k) => captionLine(captionOfStep(step, stretches[i][k], texts))),
  );
  const paragraphs = written.scenes.flatMap(({ reason, header, steps }, i) => {
    const start = [
      ...(i > 0 ? [spelling.scene] : []),
      ...(i > 0 && reason ? [`// ${texts.tables[reason]}`] : []),
      ...header,
    ];
    const captioned = steps.map(({ step, lines }, k) => [
      captions[i][k],
      ...lines,
      ...noteLines(step.bookmark?.notes ?? '', spelling),
    ]);
    return [start, ...captioned];
  });
  const warning = written.end && texts.ends[written.end.reason];
  if (warning) paragraphs.push([`// ${warning}`]);
  const title = draftTitle(stretches.flat(), written.lesson.scenes[0].table.rows.length, texts);
  const text = `# ${title}\n${paragraphs.map((lines) => lines.join('\n')).join('\n\n')}\n`;
  const compiled = compileLesson(text);
  const drafts = written.scenes.flatMap(({ steps }, i) =>
    steps.flatMap(({ step: { bookmark } }, k) => (bookmark?.caption || bookmark?.name ? [] : captions[i][k].slice(2))),
  );
  if (compiled.ok) return { ok: true, text, warning, drafts: [title, ...drafts] };
  return refusal('limit' in compiled.error && run.bookmarks ? 'longBookmarks' : 'unreadable', texts);
}
