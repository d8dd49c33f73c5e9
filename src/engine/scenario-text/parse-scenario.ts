/** Reads a scenario's text, line by line. */
import { defaultRaftOptions, type RaftOptions } from '../raft';
import { RUN_LIMITS } from '../share/run-limits';
import { closestSpelling } from '../spelling-suggestions';
import { inEnglish } from './chinese-lines';
import { DEFAULT_FIGURE_OPTIONS, FIGURE_LINE, withFigureOptions } from './figure-options';
import { refuseLine } from './line-examples';
import { isInstruction, isTimingLine, namesAfter, parseInstruction } from './parse-instruction';
import { checkedFirstIndex, isTableLine, parseTable } from './parse-table';
import { PLAIN_VIEW, VIEW_LINE, withViewLine } from './parse-view';
import { RULE_NAMES, ruleNamed, squeezed } from './rule-names';
import { atLine, attempt, excerpt, refuse, SCENARIO_LIMITS, type ScenarioResult, withinLimit } from './scenario-errors';
import type { ParsedScenario, QuestionOption, Sentence } from './scenario-types';
import { parseSentence } from './sentences';
import { type SourceLine, withoutCsvMarks } from './table-layout';
import { normalize, QUOTED, splitOutsideQuotes, unquote } from './words';

/** What `with` switches on. */
export const SCENARIO_OPTIONS = {
  'no-op': 'noop',
  'pre-vote': 'preVote',
  'check-quorum': 'checkQuorum',
  'conflict-hint': 'conflictHint',
} as const satisfies Record<string, keyof RaftOptions>;

const BUTTON = new RegExp(`^(?:button|按钮) ?(${QUOTED}) ?: ?(.+)$`, 'i');

/** A spreadsheet leaves nothing but the name of a server whose log is empty. */
const BARE_NAME = /^\p{L}\d?(?:[\s,]+\(?(?:leader|follower|down|empty|[-–_∅])\)?)*[\s,]*$/iu;

/** In front of a name or a word, and so no empty log and no entry. */
const BULLET = /^(?:[•·◦▪■●○‣▸►➢] ?|(?:[-–—+*]|\d[.)]) (?=[\p{L}(*`])(?!t\d|term))/iu;

const withoutComment = (text: string) => splitOutsideQuotes(text, /\/\/| # /)[0].trim();

const COUNT =
  /^(?:(?:number of )?(?:servers|nodes|replicas|peers)|cluster(?: size| of)?|节点数量?)\s?[:=]?\s?(\d+)$|^n ?= ?(\d+)$|^(?:cluster of )?(\d+) (?:servers|nodes|replicas|peers)$/i;

export const linesOf = (text: string): string[] => text.split(/\r\n|[\n\r\u2028\u2029]/);

/** Never throws. */
export const parseScenario = (text: string): ScenarioResult<ParsedScenario> => attempt(() => readScenario(text));

export function readScenario(text: string): ParsedScenario {
  const lines = linesOf(text.slice(0, SCENARIO_LIMITS.characters + 1).trimEnd());
  atLine(lines.length, () => withinLimit('characters', text.length));
  atLine(SCENARIO_LIMITS.lines + 1, () => withinLimit('lines', lines.length));
  const outline = new Outline();
  for (const [i, line] of lines.entries()) atLine(i + 1, () => outline.add(i + 1, line.trim()));
  return outline.finish();
}

interface DraftStep {
  readonly line: number;
  readonly sentence: Sentence;
  readonly options: QuestionOption[] | null;
  readonly lines: SourceLine[];
  readonly views: SourceLine[];
}

/** Sorts the lines by kind. Instructions are read last, when the servers have names. */
class Outline {
  private title: string | null = null;
  private firstIndex: number | null = null;
  private options: RaftOptions = { ...defaultRaftOptions(), noop: false };
  private count: number | null = null;
  private figure = DEFAULT_FIGURE_OPTIONS;
  private hasBegun = false;
  private readonly rows: SourceLine[] = [];
  private readonly tableLines: number[] = [];
  private readonly timing: SourceLine[] = [];
  private readonly views: SourceLine[] = [];
  private readonly setup: SourceLine[] = [];
  private readonly steps: DraftStep[] = [];
  private readonly buttons: (SourceLine & { readonly label: string })[] = [];

  add(line: number, typed: string): void {
    const option = /^[-*] ?\[([ xX]?)\](.*)$/.exec(typed);
    if (typed === '' || /^(?:\/\/|```|~~~)/.test(typed)) return;
    if (/^[#＃](?!\t| 1 2 3[ \d]*$)/.test(typed)) {
      this.title ??= typed.replace(/^[#＃]+/, '').trim();
    } else if (/^[>＞?？]/.test(typed)) {
      const options = /^[?？]/.test(typed) ? [] : null;
      this.steps.push({ line, sentence: parseSentence(typed.slice(1)), options, lines: [], views: [] });
    } else if (option !== null) {
      const options = this.steps.at(-1)?.options ?? refuse({ type: 'strayOption' });
      options.push({ ...parseSentence(option[2]), correct: /x/i.test(option[1]) });
    } else {
      this.addStatement({ line, text: withoutCsvMarks(withoutComment(normalize(typed)).replace(BULLET, '')) });
    }
  }

  private addStatement({ line, text: typed }: SourceLine): void {
    const text = this.isRowThatIsDown(typed) ? typed : inEnglish(typed);
    const button = BUTTON.exec(typed);
    const figure = FIGURE_LINE.exec(text);
    if (button !== null) {
      this.buttons.push({ line, label: unquote(button[1]), text: button[2] });
    } else if (figure !== null) {
      this.figure = withFigureOptions(this.figure, figure[1]);
    } else if (isTimingLine(text) && !this.hasBegun && this.steps.length === 0) {
      this.timing.push({ line, text: typed });
    } else if (isInstruction(text)) {
      this.hasBegun = true;
      // What happens after a question is the next step, even without a sentence.
      if (this.steps.at(-1)?.options) {
        this.steps.push({ line, sentence: parseSentence(''), options: null, lines: [], views: [] });
      }
      (this.steps.at(-1)?.lines ?? this.setup).push({ line, text: typed });
    } else if (VIEW_LINE.test(text)) {
      (this.steps.at(-1)?.views ?? this.views).push({ line, text });
    } else if (text !== '') {
      this.addSetting({ line, text });
      if (this.hasBegun) refuse({ type: 'lateSetup' });
    }
  }

  /** `丙 1 1 宕机` is a row. `节点 3 宕机` is one unless that server has a row already. */
  private isRowThatIsDown(text: string): boolean {
    if (this.hasBegun || !/(?:宕机|崩溃)$/.test(text) || !isTableLine(text)) return false;
    const name = `${text.slice(0, -2).trim()}:`;
    return !this.rows.some((row) => row.text.includes(name));
  }

  private addSetting({ line, text }: SourceLine): void {
    const switched = /^with(out)?\s(.+)$/i.exec(text);
    if (switched !== null) {
      for (const name of switched[2].split(/[\s,]+/).filter((word) => !/^(?:and)?$/.test(word))) {
        this.options = switched[1] ? withoutRule(this.options, name) : withOption(this.options, name);
      }
      return;
    }
    this.tableLines.push(line);
    const first = /^first (?:entry|index):? (\d+)$/i.exec(text);
    const servers = COUNT.exec(text);
    if (first !== null) {
      this.firstIndex = checkedFirstIndex(Number(first[1]));
    } else if (servers !== null) {
      const count = Number(servers[1] ?? servers[2] ?? servers[3]);
      if (count !== 1 && (count < RUN_LIMITS.serversLeast || count > RUN_LIMITS.serversMost))
        refuse({ type: 'serverCount', count });
      this.count = count;
    } else {
      this.rows.push(isTableLine(text) || BARE_NAME.test(text) ? { line, text } : refuseLine(text));
    }
  }

  finish(): ParsedScenario {
    const { title, options, figure } = this;
    const { table, notes } = parseTable(this.rows, this.firstIndex, this.count);
    const headings = notes.filter(({ type }) => type === 'heading').map(({ line }) => line);
    const tableLines = this.tableLines.filter((line) => !headings.includes(line));
    let names: readonly string[] = table.rows.map(({ name }) => name);
    const read = ({ line, text }: SourceLine) =>
      atLine(line, () => {
        names = namesAfter(text, names);
        return { line, instruction: parseInstruction(text, names) };
      });
    let latest: ParsedScenario['view'] = PLAIN_VIEW;
    const viewAfter = (lines: readonly SourceLine[]) => {
      for (const { line, text } of lines) latest = atLine(line, () => withViewLine(latest, text, names));
      return latest;
    };
    const timing = this.timing.map(read);
    const setup = this.setup.map(read);
    const view = viewAfter(this.views);
    const steps = this.steps.map(({ lines, views, ...step }) => {
      if (step.options !== null && step.options.length < 2) atLine(step.line, () => refuse({ type: 'fewOptions' }));
      return { ...step, instructions: lines.map(read), view: viewAfter(views) };
    });
    // A server that only a button adds is no part of the run yet.
    const ofRun = names;
    const buttons = this.buttons.map((button) => ({
      line: read(button).line,
      label: button.label,
      action: button.text,
    }));
    return { title, table, notes, tableLines, names: ofRun, options, timing, view, setup, steps, buttons, figure };
  }
}

const optionNamed = (name: string) =>
  Object.entries(SCENARIO_OPTIONS).find(([known]) => squeezed(known) === squeezed(name))?.[1];

function withOption(options: RaftOptions, name: string): RaftOptions {
  const option = optionNamed(name);
  if (option !== undefined) return { ...options, [option]: true };
  const text = excerpt(name);
  return refuse({ type: 'unknownOption', text, hint: closestSpelling(text, Object.keys(SCENARIO_OPTIONS)) });
}

function withoutRule(options: RaftOptions, name: string): RaftOptions {
  const option = optionNamed(name);
  if (option !== undefined) return { ...options, [option]: false };
  const text = excerpt(name);
  const rule =
    ruleNamed(name) ??
    refuse({ type: 'unknownRule', text, hint: closestSpelling(text, Object.entries(RULE_NAMES).flat()) });
  return { ...options, off: [...new Set([...options.off, rule])] };
}
