/**
 * Answers whether a cluster's logs are possible, who can be elected, and which entries are safe. Used by the package
 * and `raftarium ask`.
 */

import { STEP_IDS } from './content/step-ids';
import {
  answerLogQuestions,
  assumedTermsOf,
  type Happening,
  happeningsOf,
  hasCutLink,
  logsOfFrame,
  type NotApplicable,
  type Possibility,
  possibilityOf,
  possibilityOfStory,
  searchToEnd,
  tableOfFrame,
} from './engine/log-questions';
import { startingTableOf } from './engine/log-questions/impossible-start';
import { printMarkedRows } from './engine/log-questions/marked-rows';
import { type AnswerReport, reportOf } from './engine/log-questions/report';
import { detectProtocol } from './engine/protocols/detect-protocol';
import type { RaftOptions } from './engine/raft';
import {
  compileLesson,
  describeEach,
  isImpossibleRow,
  isRunText,
  type LogTable,
  notesOfLesson,
  parseScenario,
  printTable,
} from './engine/scenario-text';
import { runFromText } from './engine/share/parse-run-text';
import { type Microseconds, type Run, runOfRaftGroup } from './engine/sim';
import { frameAt } from './engine/trace/frame-at';
import type { Frame } from './engine/trace/frame-types';
import { createTrace } from './engine/trace/trace-operations';
import { checkBudget } from './engine/trace/within-budget';
import { answerTexts as englishAnswers } from './i18n/en/scenario-text/answers';
import { scenarioErrorTexts as englishErrors } from './i18n/en/scenario-text/scenario-errors';
import { answerTexts as chineseAnswers } from './i18n/zh/scenario-text/answers';
import { scenarioErrorTexts as chineseErrors } from './i18n/zh/scenario-text/scenario-errors';

export interface AskOptions {
  /** The language of the sentences. English by default. */
  readonly language?: 'en' | 'zh';
  /**
   * Asks about the cluster after this step of a scenario, counting from 1, or after its last line. By default, the
   * questions are about the scenario's table.
   */
  readonly step?: number | 'last';
}

/** What `raftarium ask --json` prints. */
export interface AskReport extends AnswerReport {
  /** Describes which table the answers are about. */
  readonly about: string;
  /** That table, in scenario syntax. Empty if one of its rows is impossible or its logs can't be listed. */
  readonly table: string;
  /** Notes on what was ignored, ambiguous or assumed. If a line can't be run, they include its error. */
  readonly notes: readonly string[];
  /**
   * The events up to the chosen step or time, or otherwise to the end of the first scene. Absent if the scene has only
   * a table or the scenario has an error.
   */
  readonly happened?: readonly Happening[];
}

export const ASK_TEXTS = {
  en: { ...englishAnswers, ...englishErrors },
  zh: { ...chineseAnswers, ...chineseErrors },
};

type Texts = typeof ASK_TEXTS.en;

/**
 * Answers three questions about a scenario or the moment in a link: can these logs happen, who can win the next
 * election, and which entries are safe? Throws a RangeError for invalid input, or if the questions don't apply and
 * there are no events to report. An impossible row is reported in the result instead, as is a line that can't be run if
 * the questions are about the scenario's table.
 */
export function ask(text: string, { language = 'en', step }: AskOptions = {}): AskReport {
  if (!Object.hasOwn(ASK_TEXTS, language)) throw new RangeError('language must be en or zh');
  const texts = ASK_TEXTS[language];
  if (!isRunText(text)) return askScenario(text, step, texts);
  if (step !== undefined) throw new RangeError('step is for the text of a scenario; a link has its own instant');
  return askRun(text, texts);
}

type Told = Pick<AskReport, 'about' | 'notes' | 'happened'>;

const NO_ANSWERS = { table: '', electable: [], servers: [], entries: [] };

/** Given the answer about a table, returns the answer for the story that leads to it, if that takes its place. */
type StoryAnswer = (own?: Possibility) => Possibility | null;

function judge(table: LogTable | NotApplicable, told: Told, texts: Texts, ofStory?: StoryAnswer): AskReport {
  if (typeof table === 'string') {
    const story = ofStory?.() ?? null;
    const why = story === null ? texts.notApplicable[table] : texts.possibility(story);
    if (!told.happened?.length) throw new RangeError(why);
    return { ...told, ...NO_ANSWERS, possible: { answer: story?.answer ?? 'unknown', why } };
  }
  const { notes } = told;
  const assumed = assumedTermsOf(table);
  const answers = searchToEnd(answerLogQuestions(table));
  return {
    ...told,
    table: printTable(table),
    notes: assumed.length === 0 ? notes : [...notes, texts.assumed(assumed)],
    ...reportOf({ ...answers, possible: ofStory?.(answers.possible) ?? answers.possible }, texts),
  };
}

/** Judges the cluster at a time after its run has left the starting table. */
function judgeRun(run: Run, time: Microseconds, start: LogTable | null, told: Told, texts: Texts): AskReport {
  const frame = frameAt(createTrace(run), time);
  const table = tableOfFrame(frame);
  const story: StoryAnswer = (own) =>
    table === 'ruleOff' ? null : possibilityOfStory(run, time, start && searchToEnd(possibilityOf(start)), own);
  const notes = typeof table === 'string' ? told.notes : [...told.notes, ...ignoredIn(frame, texts)];
  const logs = typeof table === 'string' ? logsOfFrame(frame) : table;
  const rows = typeof logs === 'string' ? '' : printMarkedRows(logs, frame, texts.rowMarks);
  return { ...judge(table, { ...told, notes }, texts, story), table: rows };
}

function askScenario(text: string, step: AskOptions['step'], texts: Texts): AskReport {
  const parsed = parseScenario(text);
  if (!parsed.ok && isImpossibleRow(parsed.error)) {
    const possible = { answer: 'no', why: texts.impossibleRow(texts.problem(parsed.error)) } as const;
    return { about: texts.about.table, notes: [], ...NO_ANSWERS, possible };
  }
  const compiled = compileLesson(text);
  if (!compiled.ok) {
    const error = describeEach(compiled.error, texts.error);
    if (!parsed.ok) throw new RangeError(error);
    const typed = typedTable(parsed.value.table, parsed.value.options);
    if (step !== undefined || typeof typed === 'string') throw new RangeError(error);
    return judge(typed, { about: texts.about.start, notes: [...parsed.value.notes.map(texts.note), error] }, texts);
  }
  const { scenes } = compiled.value;
  const steps = scenes.flatMap((scene) => scene.steps.flatMap(({ at, isSkipped }) => (isSkipped ? [] : { scene, at })));
  const whole = scenes[step === 'last' ? scenes.length - 1 : 0];
  const asked = typeof step === 'number' ? steps[step - 1] : { scene: whole, at: whole.end };
  if (asked === undefined) throw new RangeError(texts.noSuchStep(steps.length));
  const { scene, at } = asked;
  const { run, tableAt } = scene;
  const typed = typedTable(scene.table, run.config.options);
  const notes = notesOfLesson(compiled.value, STEP_IDS).map(texts.note);
  const told = { notes, ...(scene.end > 0 && { happened: happeningsOf(run, at) }) };
  const about = typeof step === 'number' ? texts.about.step(step) : texts.about.end;
  // Without answers about the starting table, the final logs are what the reader came for.
  if (at > tableAt && (step !== undefined || typeof typed === 'string')) {
    const later = { about, ...told, notes: [...notes, ...assumedAtStart(scene.table, run, texts)] };
    return judgeRun(run, at, typeof typed === 'string' ? null : typed, later, texts);
  }
  if (step !== undefined) return judge(typed, { about, ...told }, texts);
  const story = () => (scene.hasImpossibleStart ? null : possibilityOfStory(run, at, null));
  return judge(typed, { about: at > tableAt ? texts.about.start : texts.about.table, ...told }, texts, story);
}

function assumedAtStart(table: LogTable | null, run: Run, texts: Texts): string[] {
  const assumed = table ? assumedTermsOf(table, run.config.options.off.length > 0) : [];
  return assumed.length === 0 ? [] : [texts.assumedAtStart(assumed)];
}

/** Notes about what the answers ignore. */
function ignoredIn(frame: Frame, texts: Texts): string[] {
  return [...(hasCutLink(frame) ? [texts.cutsIgnored] : []), ...(frame.wiped.length > 0 ? [texts.wipesIgnored] : [])];
}

const typedTable = (table: LogTable, { off }: RaftOptions): LogTable | NotApplicable =>
  off.length > 0 ? 'ruleOff' : table.rows.length === 1 ? 'membersChange' : table;

function askRun(text: string, texts: Texts): AskReport {
  if (detectProtocol(text) !== null) throw new RangeError(texts.notApplicable.otherProtocol);
  const read = runFromText(text);
  if (!read.ok) throw new RangeError(read.error);
  const run = runOfRaftGroup(read.value.run, 1) as Run;
  const time = read.value.time ?? 0;
  checkBudget(run, time);
  const start = startingTableOf(run);
  const notes = run.text === undefined ? [] : assumedAtStart(start, run, texts);
  return judgeRun(run, time, start, { about: texts.about.instant, notes, happened: happeningsOf(run, time) }, texts);
}
