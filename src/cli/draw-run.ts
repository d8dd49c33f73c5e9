/** Draws a link or a saved run for `raftarium draw`. */

import { type DrawOptions, SEQUENCE_TEXTS } from '../draw';
import { hasImpossibleStart } from '../engine/log-questions/impossible-start';
import { loadAllProtocols, protocolKitOf } from '../engine/protocols/kit-registry';
import { type Lesson, lessonOfRun } from '../engine/scenario-text';
import { upgradedTextOf } from '../engine/scenario-text/tables/print-table';
import { timeInName } from '../engine/share/link-time-format';
import { linkFragmentOf } from '../engine/share/parse-run-text';
import { type AnyRun, MILLISECOND, type Microseconds, type Run, runOfRaftGroup, SECOND } from '../engine/sim';
import { rulesOffUntil } from '../engine/trace/rules-off';
import { createTrace } from '../engine/trace/trace-operations';
import { extendOrThrow } from '../engine/trace/within-budget';
import { drawSequence } from '../figure/draw-sequence';
import { drawStills } from '../figure/draw-stills';
import { storyOfRun } from '../figure/lesson-sequence';
import { DRAFTS } from '../i18n/draft-texts';
import { dialogTexts as englishDialogs } from '../i18n/en/sandbox/dialogs';
import { figureTextsIn } from '../i18n/figure-texts';
import { dialogTexts as chineseDialogs } from '../i18n/zh/sandbox/dialogs';
import { planSequence, sequenceAt } from '../picture/sequence/build-sequence';
import { mermaidText } from '../picture/sequence/mermaid-text';
import { SequenceReader } from '../picture/sequence/sequence-reader';
import { raftGroupLetter } from '../picture/stage/group-columns';
import { scenarioOfRun } from '../steps/drafts/run-scenario';
import { latestViolationOf, violationsOf } from '../steps/safety-status';
import { pictureOfRun } from '../steps/step-stage';
import { caveatOf } from '../steps/step-warning';
import { runInInput, USER_CODE_ERROR } from './trace';

export interface RunToDraw {
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** The letter of the Raft group, if the run has several. */
  readonly group?: string;
  /** The scenario that the run was compiled from, if no time was asked for. It's drawn by its steps instead. */
  readonly lesson: Lesson | null;
  /** The text of the scenario that the link stands for, if it's a link to a scenario rather than to a moment. */
  readonly source?: string;
}

/**
 * Without a time, a run is drawn until a second after its last action. Throws if the text isn't a run.
 *
 * @param lengthMs 0 to use the time in the link or the file's name
 */
export async function readRunToDraw(
  { text, name }: { readonly text: string; readonly name: string },
  lengthMs: number,
): Promise<RunToDraw> {
  await loadAllProtocols();
  const link = new URLSearchParams(linkFragmentOf(text) ?? '');
  if (link.get('protocol') === 'own') throw new RangeError(USER_CODE_ERROR);
  const read = runInInput({ text, name });
  const { run } = read;
  if (run.protocol === 'own') throw new RangeError(USER_CODE_ERROR);
  const asked = lengthMs * MILLISECOND || read.time || timeInName(name);
  const time = asked || (run.actions.at(-1)?.at ?? 0) + SECOND;
  const lesson = asked ? null : lessonOfRun(run);
  const source = link.has('example') || lesson ? upgradedTextOf(run) : undefined;
  const { groups = 1 } = run.config;
  if (groups === 1) return { run, time, lesson, source };
  const group = Number(link.get('g') ?? 1);
  if (!Number.isInteger(group) || group < 1 || group > groups) throw new RangeError(`g must be from 1 to ${groups}`);
  return { run: runOfRaftGroup(run as Run, group), time, lesson, group: raftGroupLetter(group) };
}

export async function drawRun(
  { run, time, group }: RunToDraw,
  { format, language = 'en', theme = 'auto', width }: DrawOptions & { readonly format: 'cluster' | 'svg' | 'mermaid' },
): Promise<string> {
  const trace = createTrace(run, await protocolKitOf(run).loadMonitor());
  extendOrThrow(trace, time);
  const violations = violationsOf(trace);
  const { rulesOff, switches } = language === 'zh' ? chineseDialogs : englishDialogs;
  const off = rulesOffUntil(run, time).map((id) => switches[id]?.name ?? id);
  const texts = figureTextsIn(language).stage;
  const broken = latestViolationOf(violations, time);
  const warning =
    off.length === 0 ? caveatOf({ hasImpossibleStart: hasImpossibleStart(run) }, texts, broken) : rulesOff(off);
  if (format === 'cluster') {
    const still = { trace, time, view: pictureOfRun(run), broken, warning };
    return drawStills([still], { texts, theme, width }).svg;
  }
  const reader = new SequenceReader(trace, SEQUENCE_TEXTS[language], undefined, storyOfRun(run));
  const sequence = sequenceAt({ ...planSequence(reader, time, undefined, violations), group }, time);
  return format === 'mermaid' ? mermaidText(sequence, warning) : drawSequence(sequence, { theme, width }, warning).svg;
}

const IFRAME_ADVICE = {
  en: ' You can embed the run in an iframe instead, as docs/guides/embed.md describes.',
  zh: '可以改用 iframe 嵌入，详见 docs/guides/embed.md。',
};

/** Throws a RangeError that says why if the run can't become a scenario. */
export function scenarioToPrint({ run, time, group, source }: RunToDraw, language: 'en' | 'zh') {
  if (source !== undefined) return { text: source, warning: null };
  const texts = DRAFTS[language];
  const made = group === undefined ? scenarioOfRun(run, time, texts) : null;
  if (made?.ok) return made;
  throw new RangeError((made?.message ?? texts.refusals.groups) + IFRAME_ADVICE[language]);
}
