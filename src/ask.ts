/** The three questions about logs, for the package and `raftarium ask`. */
import {
  answerLogQuestions,
  assumedTermsOf,
  type Happening,
  happeningsOf,
  type NotApplicable,
  searchToEnd,
  tableOfFrame,
} from './engine/log-questions';
import { type AnswerReport, reportOf } from './engine/log-questions/report';
import { detectProtocol } from './engine/protocols/detect-protocol';
import {
  compileScenario,
  isImpossibleRow,
  isScenarioText,
  type LogTable,
  parseScenario,
  printTable,
} from './engine/scenario-text';
import { linkFragmentOf, runFromText } from './engine/share/parse-run-text';
import { runOfRaftGroup } from './engine/sim';
import { frameAt } from './engine/trace/frame-at';
import { createTrace } from './engine/trace/trace-operations';
import { answerTexts as englishAnswers } from './i18n/en/scenario-text/answers';
import { scenarioErrorTexts as englishErrors } from './i18n/en/scenario-text/scenario-errors';
import { answerTexts as chineseAnswers } from './i18n/zh/scenario-text/answers';
import { scenarioErrorTexts as chineseErrors } from './i18n/zh/scenario-text/scenario-errors';

export interface AskOptions {
  /** Of the sentences. English by default. */
  readonly language?: 'en' | 'zh';
  /** Asks about the cluster after this step of a scenario, from 1, or after its last line. By default, about its table. */
  readonly step?: number | 'last';
}

/** What `raftarium ask --json` prints. */
export interface AskReport extends AnswerReport {
  /** Which table is judged. */
  readonly about: string;
  /** That table, as a scenario's text. Empty if a row of it cannot happen. */
  readonly table: string;
  /** What was passed over, read in one of two ways, or assumed. */
  readonly notes: readonly string[];
  /** Of a scenario that gives times or waits: up to the step, or else to its end. */
  readonly happened?: readonly Happening[];
}

export const ASK_TEXTS = {
  en: { ...englishAnswers, ...englishErrors },
  zh: { ...chineseAnswers, ...chineseErrors },
};

type Texts = typeof ASK_TEXTS.en;

/**
 * Can these logs happen, who can win the next election, and which entries are safe? Judges a scenario's text, or the
 * instant of a link. Throws a RangeError if the text is invalid or the questions do not apply.
 */
export function ask(text: string, { language = 'en', step }: AskOptions = {}): AskReport {
  if (!Object.hasOwn(ASK_TEXTS, language)) throw new RangeError('language must be en or zh');
  const texts = ASK_TEXTS[language];
  const isRun = !isScenarioText(text) && (/^\s*\{/.test(text) || (linkFragmentOf(text) ?? '').includes('='));
  if (!isRun) return askScenario(text, step, texts);
  if (step !== undefined) throw new RangeError('step is for the text of a scenario; a link has its own instant');
  return judge(tableOfRun(text), texts.about.instant, [], texts);
}

function judge(table: LogTable | NotApplicable, about: string, notes: readonly string[], texts: Texts): AskReport {
  if (typeof table === 'string') throw new RangeError(texts.notApplicable[table]);
  const assumed = assumedTermsOf(table);
  return {
    about,
    table: printTable(table),
    notes: assumed.length === 0 ? notes : [...notes, texts.assumed(assumed)],
    ...reportOf(searchToEnd(answerLogQuestions(table)), texts),
  };
}

function askScenario(text: string, step: AskOptions['step'], texts: Texts): AskReport {
  const parsed = parseScenario(text);
  if (!parsed.ok && isImpossibleRow(parsed.error)) {
    const possible = { answer: 'no', why: texts.impossibleRow(texts.problem(parsed.error)) } as const;
    return { about: texts.about.table, table: '', notes: [], possible, electable: [], servers: [], entries: [] };
  }
  if (!parsed.ok) throw new RangeError(texts.error(parsed.error));
  const { table, options } = parsed.value;
  const notes = parsed.value.notes.map(texts.note);
  const typed = options.off.length > 0 ? 'ruleOff' : table.rows.length === 1 ? 'membersChange' : table;
  const compiled = compileScenario(text);
  if (!compiled.ok && step !== undefined) throw new RangeError(texts.error(compiled.error));
  if (!compiled.ok) return judge(typed, texts.about.start, [...notes, texts.error(compiled.error)], texts);

  const { run, steps, tableAt, end, isTimed } = compiled.value;
  const time = typeof step === 'number' ? steps[step - 1]?.at : end;
  if (time === undefined) throw new RangeError(texts.noSuchStep(steps.length));
  const happened = isTimed && { happened: happeningsOf(run, time) };
  if (step === undefined) {
    return { ...judge(typed, end > tableAt ? texts.about.start : texts.about.table, notes, texts), ...happened };
  }
  const later = time === tableAt ? typed : tableOfFrame(frameAt(createTrace(run), time));
  return { ...judge(later, step === 'last' ? texts.about.end : texts.about.step(step), notes, texts), ...happened };
}

function tableOfRun(text: string): LogTable | NotApplicable {
  if (detectProtocol(text) !== null) return 'otherProtocol';
  const read = runFromText(text);
  if (!read.ok) throw new RangeError(read.error);
  return tableOfFrame(frameAt(createTrace(runOfRaftGroup(read.value.run, 1)), read.value.time ?? 0));
}
