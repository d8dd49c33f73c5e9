/** Parses one scene of a lesson, line by line. */
import { defaultRaftOptions, type RaftOptions, type RuleSwitch } from '../../raft';
import { RUN_LIMITS } from '../../share/run-limits';
import { closestSpelling } from '../../spelling-suggestions';
import { memoizeLines } from '../../utils';
import { atLine, attempt, excerpt, refuse, withinLimit } from '../scenario-errors';
import type {
  NumberedInstruction,
  ParsedScenario,
  ParsedStep,
  PartTeaching,
  QuestionOption,
  ReadingNote,
  Sentence,
  StepDetails,
} from '../scenario-types';
import { inEnglish } from '../syntax/chinese-lines';
import { WORD_PLACEHOLDER } from '../syntax/lesson-words';
import {
  BULLETS,
  beginsStep,
  isLabelAsTyped,
  LIST_MARK,
  POSTER_LINE,
  type StepLine,
  stepLineOf,
} from '../syntax/line-kinds';
import { QUOTED } from '../syntax/quotes';
import { nearestRuleNames, ruleNamed, squeezed } from '../syntax/rule-names';
import { parseSentence } from '../syntax/sentences';
import { normalize, optionOf } from '../syntax/typography';
import { beginsWithVerb, narratesOutcome, refuseLine } from '../syntax/unknown-lines';
import {
  findServer,
  mapOutsideQuotes,
  type ServerNames,
  splitOutsideQuotes,
  unquote,
  withSites,
} from '../syntax/words';
import { leadersInNameOnly, withNamedLeader } from '../tables/named-leader';
import { nameWithRoleIn } from '../tables/parse-row';
import { checkedFirstIndex, isTableLine, parseTable, type ReadTable } from '../tables/parse-table';
import { type SourceLine, withoutCsvMarks, withSemicolonsAsCommas } from '../tables/table-layout';
import { DEFAULT_FIGURE_OPTIONS, FIGURE_LINE, withFigureOptions } from './figure-options';
import { isInstruction, namesAfter, parseInstruction, repetitionIn } from './parse-instruction';
import { POINT_LINE, parsePoint } from './parse-point';
import { namesInServersLine } from './parse-server-list';
import { parseSites, SITE_LINE } from './parse-sites';
import { detailsOf, KEY_STEP_LINE, SKIP_LINE, teachingWith } from './parse-step';
import { isTimingLine } from './parse-timing';
import { detourLineOf, serverOfTurn, turnLineOf } from './parse-turn';
import { PLAIN_VIEW, VIEW_LINE, withViewLine } from './parse-view';

/** The options that a `with` line can turn on. */
export const SCENARIO_OPTIONS = {
  'no-op': 'noop',
  'pre-vote': 'preVote',
  'check-quorum': 'checkQuorum',
  'conflict-hint': 'conflictHint',
  'retry-lookup': 'retryLookup',
  'sticky-leader': 'stickyLeader',
  'follower-reads': 'followerReads',
  'heartbeats-wait': 'heartbeatsWait',
  pipeline: 'pipeline',
} as const satisfies Record<string, keyof RaftOptions>;

/** Matches a line that turns a rule off mid-run, which is only allowed below a wrong option of a `turn` question. */
const RULE_OFF = /^without\s+(\S+)$/i;

const BUTTON = new RegExp(`^(?:button|按钮) ?(${QUOTED}) ?: ?(.+)$`, 'i');

/** Matches a row with only a name and perhaps a role, as a spreadsheet gives for a server with an empty log. */
const BARE_NAME = /^\p{L}\d?(?:[\s,]+\(?(?:leader|follower|down|empty|[-–_∅])\)?)*[\s,]*$/iu;

/** Matches the row of a server that's called “servers” or “节点”, if its log is empty. */
const ROW_OF_KEYWORD = /^[^\s:]+ ?: ?(?:[-–—_∅[(|]|(?:leader|follower|down|empty|领导者|跟随者|空)$)/i;

/** A list bullet. A dash or number counts only before a word, where it cannot be an empty log or an entry. */
const BULLET = new RegExp(`^(?:[${BULLETS}]\\s?|(?:[-–—+*]|\\d[.)]) (?=[\\p{L}(*\`])(?!t\\d|term))`, 'iu');

/**
 * Removes a list marker, but only before an instruction or a step annotation. A row may begin with a dash or number of
 * its own.
 */
function withoutListMark(line: string): string {
  const item = line.replace(LIST_MARK, '');
  return item !== line && (isInstruction(inEnglish(normalize(item))) || stepLineOf(line)) ? item : line;
}

export const withoutComment = memoizeLines((text) => splitOutsideQuotes(text, /\/\/| # /)[0].trim());

export const COUNT =
  /^(?:(?:number of )?(?:servers|nodes|replicas|peers)|cluster(?: size| of)?|(?:节点|服务器)数量?)\s?[:=]?\s?(\d+)$|^n ?= ?(\d+)$|^(?:cluster of )?(\d+) (?:servers|nodes|replicas|peers)$/i;

interface DraftStep {
  readonly line: number;
  readonly sentence: Sentence;
  readonly options: QuestionOption[] | null;
  readonly lines: SourceLine[];
  readonly views: SourceLine[];
  readonly details: SourceLine[];
  readonly points: SourceLine[];
  note?: string;
  hints?: readonly string[];
  next?: string;
  isSkipped?: true;
  isKey?: true;
  teaching?: PartTeaching;
  turn?: { readonly who: SourceLine; readonly detours: (DraftStep & { readonly option: number })[] };
  prediction?: { readonly question: Sentence; readonly options: QuestionOption[] };
}

/** Sorts a scene's lines by kind. Instructions are parsed last, once the servers' names are known. */
export class SceneReader {
  isEmpty = true;
  private readonly line: number;
  private readonly isSecondCase: boolean;
  private firstIndex: number | null = null;
  private options: RaftOptions = { ...defaultRaftOptions(), noop: false };
  private count: number | null = null;
  private names: readonly string[] | null = null;
  private figure = DEFAULT_FIGURE_OPTIONS;
  private hasBegun = false;
  private readonly rows: SourceLine[] = [];
  private readonly longNames: { readonly name: string; readonly words: string }[] = [];
  private readonly notes: ReadingNote[] = [];
  private readonly tableLines: number[] = [];
  private readonly stepLines = new Set<number>();
  private readonly siteLines: SourceLine[] = [];
  private readonly timing: SourceLine[] = [];
  private readonly views: SourceLine[] = [];
  private readonly setup: SourceLine[] = [];
  private readonly steps: DraftStep[] = [];
  private readonly buttons: (SourceLine & { readonly label: string })[] = [];

  constructor(line: number, isSecondCase = false) {
    this.line = line;
    this.isSecondCase = isSecondCase;
  }

  /** The step that lines are added to. */
  private get step(): DraftStep | undefined {
    const last = this.steps.at(-1);
    return last?.turn?.detours.at(-1) ?? last;
  }

  /** The numbers that the lines so far use as servers' names. */
  private get numbers(): readonly string[] {
    const listed = /^(?:servers|nodes|replicas|peers|节点|服务器)[ :]+\d+(?:(?:[ ,和]|and)+\d+)+[.。]?$/i;
    const ofRows = this.rows.flatMap(({ text }, i) =>
      i === 0 && listed.test(text) && this.rows.slice(1).every((row) => /^\d+ ?:/.test(row.text))
        ? (text.match(/\d+/g) ?? [])
        : (text.match(/(?<=^|[/;] ?)\d+(?= ?:(?:\s|$))/g) ?? []),
    );
    return [...(this.names ?? []).filter((name) => /^\d+$/.test(name)), ...ofRows];
  }

  /** @param word the value of the `{word}` placeholder in rows and instructions */
  add(line: number, source: string, word: string | null): void {
    const typed = this.beginsWithSite(source) ? source : withoutListMark(source);
    if (typed === '' || /^(?:\/\/|```|~~~)/.test(typed)) return;
    this.isEmpty = false;
    const { step } = this;
    const options = step?.prediction?.options ?? step?.options;
    // Outside a list of options, `[ ]` without a bullet is an empty log.
    const option = options || /^[-*] ?\[/.test(typed) ? optionOf(typed) : null;
    const { turn, prediction } = this.steps.at(-1) ?? {};
    const detour = turn && prediction && detourLineOf(typed, prediction.options);
    const detail = stepLineOf(source);
    this.stepLines.add(line);
    if (beginsStep(typed)) {
      this.beginStep(line, typed.slice(1), typed.startsWith('?') ? [] : null);
    } else if (detour) {
      turn.detours.push({ ...draftStep(line, detour.sentence, null), option: detour.option });
    } else if (SKIP_LINE.test(typed)) {
      (step ?? refuse({ type: 'strayDetail' })).isSkipped = true;
    } else if (POSTER_LINE.test(typed)) {
      (step ?? refuse({ type: 'strayDetail' })).details.push({ line, text: 'poster' });
    } else if (KEY_STEP_LINE.test(typed)) {
      (step ?? refuse({ type: 'strayDetail' })).isKey = true;
    } else if (option !== null) {
      (options ?? refuse({ type: 'strayOption' })).push({ ...parseSentence(option.text), correct: option.mark !== '' });
      if (/[×✗✘]/.test(option.mark)) this.notes.push({ type: 'cross', line, text: option.mark });
    } else if (
      options &&
      options.length < 2 &&
      LIST_MARK.test(typed) &&
      !isTableLine(normalize(typed).replace(BULLET, ''))
    ) {
      refuse({ type: 'fewOptions' });
    } else if (detail !== null && ((step && this.tableLines.length > 0) || !isTableLine(normalize(typed)))) {
      const text = this.withBareNames(withoutComment(normalize(typed)));
      addDetail(step ?? refuse({ type: 'strayDetail' }), detail, { line, text });
    } else {
      this.stepLines.delete(line);
      const text = normalize(word === null ? typed : typed.replaceAll(WORD_PLACEHOLDER, word));
      this.addStatement({ line, text: this.withBareNames(withoutCsvMarks(withoutComment(text).replace(BULLET, ''))) });
    }
  }

  /** The row `Lagging Follower: 1` is a follower named Lagging, but later lines may call it by both words. */
  private withBareNames(text: string): string {
    return this.longNames.reduce((line, { name, words }) => {
      const pattern = new RegExp(
        String.raw`(?<![^\s,|(:])${words.replace(/[^\p{L}\p{N} ]/gu, '.')}(?![^\s,|).])`,
        'giu',
      );
      return mapOutsideQuotes(line, (part) => part.replace(pattern, () => name));
    }, text);
  }

  private beginStep(line: number, sentence: string, options: DraftStep['options']): void {
    this.steps.push(draftStep(line, sentence, options));
  }

  private addStatement({ line, text: typed }: SourceLine): void {
    const { numbers } = this;
    // A server may be named 指向.
    if (POINT_LINE.test(typed) && (numbers.length > 0 || !/^指向[\d\s|,]*$/.test(typed))) {
      // A single picture needs no caption.
      if (this.step === undefined) this.beginStep(line, '', null);
      this.step?.points.push({ line, text: typed });
      this.stepLines.add(line);
      return;
    }
    const english = inEnglish(typed);
    if (this.isSiteLine(english)) {
      if (this.hasBegun) refuse({ type: 'lateSetup' });
      this.siteLines.push({ line, text: english });
      return;
    }
    const text = this.isRowThatIsDown(typed) || SITE_LINE.test(english) ? typed : english;
    // `wipe 2` could be a row, but not once the servers are listed, or a server or a site may be named by a number.
    const namesOne = this.count !== null || numbers.length + this.siteLines.length > 0;
    const lettered = namesOne ? text.replace(/(?<=^\w+ )\d/, 'S$&') : text;
    const button = BUTTON.exec(typed);
    const figure = FIGURE_LINE.exec(text);
    if (button !== null) {
      this.buttons.push({ line, label: unquote(button[1]), text: button[2] });
    } else if (figure !== null) {
      this.figure = withFigureOptions(this.figure, figure[1]);
    } else if ([text, lettered].some(isTimingLine) && !this.hasBegun && this.steps.length === 0) {
      this.timing.push({ line, text: typed });
    } else if ([text, lettered].some(isInstruction) || (this.step !== this.steps.at(-1) && RULE_OFF.test(text))) {
      this.hasBegun = true;
      // What happens after a question or a goal is the next step, even without a sentence.
      const last = this.steps.at(-1);
      if (last?.options || last?.details.some((one) => stepLineOf(one.text)?.keyword === 'goal'))
        this.beginStep(line, '', null);
      (this.step?.lines ?? this.setup).push({ line, text: typed });
      if (this.step) this.stepLines.add(line);
    } else if (VIEW_LINE.test(lettered)) {
      (this.step?.views ?? this.views).push({ line, text });
      if (this.step) this.stepLines.add(line);
    } else if (text !== '') {
      const [above] = this.tableLines.length === 0 ? this.setup : [];
      this.addSetting({ line, text });
      // A heading such as "Before the crash" can be mistaken for an instruction.
      if (above && this.tableLines.length > 0)
        atLine(above.line, () => refuse({ type: 'aboveTable', text: excerpt(above.text) }));
      if (this.hasBegun) refuse({ type: 'lateSetup' });
    }
  }

  /** A name such as “N. Virginia” starts like an item of a list. */
  private beginsWithSite(line: string): boolean {
    return this.siteLines.some(({ text }) => line.startsWith(`${SITE_LINE.exec(text)?.[1]} `));
  }

  /** A server may be named “site A” too, and its row is followed by a log instead of servers. */
  private isSiteLine(text: string): boolean {
    const list = SITE_LINE.exec(text)?.[2];
    if (list === undefined) return false;
    const isRowOfOther = ({ text: row }: SourceLine) => !SITE_LINE.test(inEnglish(row));
    const hasServers = this.count !== null || (this.rows.length > 0 && this.rows.every(isRowOfOther));
    const isNamed = /^\p{L}/u.test(list) || this.numbers.includes(list.split(/\D/)[0]);
    return /^S\d\b/i.test(list) || (hasServers && isNamed) || (list === '' && this.siteLines.length > 0);
  }

  /** `丙 1 1 宕机` is a crashed server's row. So is `节点 3 宕机`, unless that server already has a row. */
  private isRowThatIsDown(text: string): boolean {
    if (this.hasBegun || !/(?:宕机|崩溃)$/.test(text) || text.includes('秒') || !isTableLine(text)) return false;
    const who = text.slice(0, -2).trim();
    if (who.split(/[ ,和]+/).every((word) => this.numbers.includes(word))) return false;
    return ![...this.rows, ...this.siteLines].some((row) => row.text.includes(`${who}:`));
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
    // A table's heading or row may begin with the same word, so `listAmong` decides once it has all the rows.
    const mayBeRow = isTableLine(text.replace(':', ' ')) || ROW_OF_KEYWORD.test(text);
    const names = this.hasBegun || servers || mayBeRow ? null : namesInServersLine(text);
    if (first !== null) {
      this.firstIndex = checkedFirstIndex(Number(first[1]));
    } else if (servers !== null) {
      this.count = checkedCount(Number(servers[1] ?? servers[2] ?? servers[3]));
      if (this.count !== this.names?.length) this.names = null;
    } else if (names !== null) {
      this.count = checkedCount(names.length);
      this.names = checkedNames(names);
    } else {
      const isAction = !/[:\t]/.test(text) && (this.hasBegun || beginsWithVerb(text) || narratesOutcome(text));
      this.rows.push(!isAction && (isTableLine(text) || BARE_NAME.test(text)) ? { line, text } : refuseLine(text));
      const longName = nameWithRoleIn(text);
      if (longName !== null) this.longNames.push(longName);
    }
  }

  /** Whether `part` describes a different cluster, and therefore starts a new scene. */
  isEndedBy(part: SceneReader): boolean {
    const hasTable = part.tableLines.length >= RUN_LIMITS.serversLeast || attempt(() => part.readTable()).ok;
    if (this.tableLines.length === 0 || part.tableLines.length === 0 || !hasTable) return false;
    const isCountedTwice = this.count !== null && part.count !== null;
    const isOneTable = !isCountedTwice && attempt(() => this.readTable([...this.rows, ...part.rows])).ok;
    return this.hasBegun || this.steps.length > 0 || !isOneTable;
  }

  private readTable(lines = this.rows): ReadTable {
    const list = this.count === null ? listAmong(lines) : null;
    if (list !== null) {
      const rows = lines.filter(({ line }) => line !== list.line);
      return parseTable(withSemicolonsAsCommas(rows), this.firstIndex, list.names.length, list.names);
    }
    const lone = singularCountIn(lines);
    const rows = lines.filter(({ line }) => line !== lone?.line);
    return parseTable(withSemicolonsAsCommas(rows), this.firstIndex, this.count ?? lone?.count ?? null, this.names);
  }

  /** @param count how many servers to assume if the scene doesn't say */
  finish(count: number | null): Omit<ParsedScenario, 'title'> {
    const { line, options, figure } = this;
    const hasNoCluster = this.tableLines.length === 0;
    // A poll doesn't have to be about a cluster. Every step needs a run, so it gets servers that aren't drawn.
    const isPoll = !this.hasBegun && this.steps.some((step) => step.options);
    this.count ??= count;
    if (hasNoCluster)
      this.count ??= isPoll ? RUN_LIMITS.serversLeast : atLine(line, () => refuse({ type: 'serverCount', count: 0 }));
    const { table, notes: ofTable } = this.readTable();
    const notes = [...ofTable, ...this.notes];
    const headings = notes.filter(({ type }) => type === 'heading').map(({ line }) => line);
    const tableLines = this.tableLines.filter((line) => !headings.includes(line));
    const ofRows = table.rows.map(({ name }) => name);
    const sites = parseSites(this.siteLines, ofRows);
    let names = withSites(ofRows, sites);
    const read = ({ line, text }: SourceLine) =>
      atLine(line, () => {
        names = namesAfter(text, names);
        const rule = RULE_OFF.exec(inEnglish(text))?.[1];
        const instruction = rule ? { type: 'without' as const, rule: knownRule(rule) } : parseInstruction(text, names);
        const isBetween = instruction.type === 'link' && instruction.isBothWays;
        const sides = isBetween ? [instruction.from, instruction.to] : 'sides' in instruction && instruction.sides;
        if (sides && hasSeveralAnds(text, names)) {
          const [from, to] = sides.map((side) =>
            side.map((ref) => (ref === 'leader' ? ref : names[ref - 1])).join(' '),
          );
          notes.push({ type: 'twoSides', line, text: from, hint: to });
        }
        return { line, instruction };
      });
    const readRepeated = ({ line, text }: SourceLine) => {
      const { once, times } = atLine(line, () => repetitionIn(text, names));
      return Array<NumberedInstruction>(times).fill(read({ line, text: once }));
    };
    let latest: ParsedScenario['view'] = PLAIN_VIEW;
    const viewAfter = (lines: readonly SourceLine[]) => {
      for (const { line, text } of lines) latest = atLine(line, () => withViewLine(latest, text, names));
      return latest;
    };
    const timing = this.timing.map(read);
    const setup = this.setup.flatMap(readRepeated);
    const view = viewAfter(this.views);
    const stepOf = ({ lines, views, details, points, turn, ...step }: DraftStep): ParsedStep => {
      const choices = step.prediction?.options ?? step.options;
      if (choices !== null && choices.length < 2) atLine(step.line, () => refuse({ type: 'fewOptions' }));
      const instructions = lines.flatMap(readRepeated);
      const said: StepDetails = {};
      const detailLines: Record<string, number> = {};
      for (const { line, text } of details) {
        const detail = atLine(line, () => detailsOf(text, names));
        Object.assign(said, detail);
        for (const key of Object.keys(detail)) detailLines[key] = line;
      }
      const parsed = {
        ...step,
        ...said,
        ...(points.length > 0 && { points: points.map((one, i) => atLine(one.line, () => parsePoint(one, i, names))) }),
        detailLines,
        instructions,
        view: viewAfter(views),
        ...(step.options && showsTallies(views, names) && { showsTallies: true as const }),
        ...(hasNoCluster && { hasNoCluster }),
      };
      if (turn === undefined) return parsed;
      const detours = turn.detours.map((detour) => {
        const outcome = { ...stepOf(detour), option: detour.option };
        if (outcome.prediction) atLine(detour.line, () => refuse({ type: 'twoQuestions' }));
        // A wrong option's view lines do not carry over: the scene continues with the view of the question.
        latest = parsed.view;
        return outcome;
      });
      return { ...parsed, turn: { server: atLine(turn.who.line, () => serverOfTurn(turn.who.text, names)), detours } };
    };
    const steps = this.steps.map(stepOf);
    // Save the names before parsing buttons, because a server that only a button adds isn't part of the run.
    const ofRun = [...names];
    const buttons = this.buttons.map((button) => ({
      line: read(button).line,
      label: button.label,
      action: button.text,
    }));
    const played = [...setup, ...steps.flatMap(({ instructions }) => instructions)].map(
      ({ instruction }) => instruction,
    );
    const withLeader = withNamedLeader(table, played);
    for (const text of leadersInNameOnly(withLeader, played))
      notes.push({ type: 'namedLeader', line: this.rows.find((row) => row.text.includes(text))?.line ?? line, text });
    const scene = {
      line,
      table: withLeader,
      notes,
      tableLines,
      stepLines: [...this.stepLines],
      names: ofRun,
      ...(sites && { sites, siteLine: this.siteLines[sites.length - 1].line }),
      options,
      timing,
      view,
      setup,
      steps,
      buttons,
      figure,
    };
    return this.isSecondCase ? { ...scene, isSecondCase: true } : scene;
  }
}

const showsTallies = (views: readonly SourceLine[], names: ServerNames): boolean =>
  views
    .reduce<ParsedScenario['view']>((view, { text }) => withViewLine(view, text, names), PLAIN_VIEW)
    .shown.includes('tallies');

const hasSeveralAnds = (text: string, { sites = [] }: ServerNames): boolean =>
  sites.reduce((rest, { name }) => rest.replaceAll(name, 'S'), text).split(/ and |[和与]/i).length > 2;

const draftStep = (line: number, sentence: string, options: DraftStep['options']): DraftStep => ({
  line,
  sentence: parseSentence(sentence),
  options,
  lines: [],
  views: [],
  details: [],
  points: [],
});

function addDetail(step: DraftStep, { keyword, rest }: StepLine, source: SourceLine): void {
  const teaching = teachingWith(step.teaching, { keyword, rest });
  if (teaching !== null) step.teaching = teaching;
  else if (keyword === 'note') step.note = step.note === undefined ? rest : `${step.note}\n${rest}`;
  else if (keyword === 'hint') step.hints = [...(step.hints ?? []), rest];
  else if (isLabelAsTyped({ keyword, rest })) step.next = rest;
  else if (keyword !== 'predict' && keyword !== 'turn') step.details.push(source);
  else if (step.options || step.prediction) refuse({ type: 'twoQuestions' });
  else {
    const turn = keyword === 'turn' ? turnLineOf(rest) : null;
    step.prediction = { question: parseSentence(turn?.question ?? rest), options: [] };
    if (turn !== null) step.turn = { who: { line: source.line, text: turn.who }, detours: [] };
  }
}

function checkedCount(count: number): number {
  return count >= 1 && count <= RUN_LIMITS.serversMost ? count : refuse({ type: 'serverCount', count });
}

function checkedNames(names: readonly string[]): readonly string[] {
  for (const [i, name] of names.entries()) {
    withinLimit('name', name.length);
    if (findServer(names.slice(0, i), name) !== null) refuse({ type: 'namedTwice', server: name });
  }
  return names;
}

/** A line like `servers 1 2 3` lists the servers if every other row is named in it. Otherwise, it's a header or a row. */
function listAmong(rows: readonly SourceLine[]): { readonly line: number; readonly names: readonly string[] } | null {
  const [first, ...others] = rows;
  // `节点 7` is a count, and `节点 甲 2 1` is a row even if it's the only one.
  if (!first || /^(?:节点|服务器):? ?(?:\d+$|\D+ \d+(?: |$))/.test(first.text)) return null;
  const read = () => atLine(first.line, () => namesInServersLine(first.text));
  if (others.length > 0 && !attempt(read).ok) return null;
  const names = read();
  if (!names || !others.every(({ text }) => findServer(names, /^\S+?(?= ?:(?:\s|$))/.exec(text)?.[0] ?? '')))
    return null;
  return atLine(first.line, () => {
    checkedCount(names.length);
    return { line: first.line, names: checkedNames(names) };
  });
}

/**
 * Reads a lone `节点 7` as the number of servers, because Chinese has no plural. A lone `server 7` is rejected with the
 * hint `servers 7`. If there are other lines like them, both are rows.
 */
function singularCountIn(rows: readonly SourceLine[]): { readonly line: number; readonly count: number } | null {
  const [only, more] = rows.filter(({ text }) => /^(?:server |node |节点|服务器)/i.test(text));
  const [, english, count] = (!more && /^(?:(\w+) |(?:节点|服务器):? ?)(\d+)$/.exec(only?.text ?? '')) || [];
  if (count === undefined) return null;
  return atLine(only.line, () => {
    if (english) refuse({ type: 'unknownLine', text: excerpt(only.text), hint: `servers ${excerpt(count)}` });
    return { line: only.line, count: checkedCount(Number(count)) };
  });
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
  return { ...options, off: [...new Set([...options.off, knownRule(name)])] };
}

function knownRule(name: string): RuleSwitch {
  const text = excerpt(name);
  return ruleNamed(name) ?? refuse({ type: 'unknownRule', text, hint: nearestRuleNames(text).join(', ') || null });
}
