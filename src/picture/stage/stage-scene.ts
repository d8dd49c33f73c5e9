/** One instant of a run, as everything that draws marks needs it: the cluster, its layout and its effects. */

import type { Entry, LogIndex, Operation, ServerId } from '../../engine/cluster-model';
import type { Violation } from '../../engine/invariants/safety-property';
import type { Microseconds } from '../../engine/sim';
import { type ServerClocks, serverClocksAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { StepSubject } from '../../engine/trace/step-subject';
import type { Trace } from '../../engine/trace/trace-types';
import { configurationEntryLabel, logCommandLabel } from '../logs/entry-labels';
import { entryAtIndex, entryStorageStatus, votersBeforeEntry } from '../logs/log-lookup';
import { estimateTextWidth, type Point, type Size } from '../primitives/geometry';
import { sidesOfClients } from './client-places';
import type { StageSelectionTarget } from './decision-to-show';
import { type Detail, effectAt, type SceneProgress } from './effects';
import { type Emphasis, emphasisOf } from './emphasis';
import { LogColumns } from './log-columns';
import { type RecentHistory, recentHistory, type ServerEvent } from './recent-history';
import { remember } from './remember';
import { type LayoutNeeds, MAX_COLUMNS, MIN_RADIUS_FOR_VALUE, type StageLayout, stageLayout } from './stage-layout';
import type { StageTexts } from './stage-types';
import type { StageMoment, StagePart, StageView } from './stage-view';

export interface StageOptions {
  readonly size: Size;
  readonly texts: StageTexts;
  readonly selection?: StageSelectionTarget | null;
  readonly reducedMotion?: boolean;
  /** The violation that the run has reached by now. */
  readonly broken?: Violation<string> | null;
  /** What there is time to see at the speed of playback; all by default. */
  readonly detail?: Detail;
}

let wordings = 0;

/** Names a view in its size and wording, for what is remembered. */
export const sceneId = (view: StageView, { size, texts }: StageOptions): string =>
  JSON.stringify([view, size, remember(texts, 'number', () => wordings++)]);

export const isReading = ({ type }: Operation): boolean => type === 'get' || type === 'read';

export class StageScene {
  readonly id: string;
  readonly time: Microseconds;
  /** At the last transition. */
  readonly frame: Frame;
  readonly kit: ProtocolKit;
  readonly history: RecentHistory;
  readonly layout: StageLayout;
  readonly view: StageView;
  readonly subject: StepSubject;
  readonly emphasis: Emphasis;
  readonly options: StageOptions;
  readonly detail: Detail;
  readonly texts: StageTexts;
  readonly progress: SceneProgress;
  /** The clients that are drawn. */
  readonly clients: readonly number[];
  /** Whether the run writes a single key, whose value stands inside its server. */
  readonly hasOneValue: boolean;
  /** The columns that the longest log fills; see `lengthOf`. */
  readonly longestLog: number;
  readonly columns: LogColumns;
  private readonly trace: Trace;

  constructor({ trace, time, view }: StageMoment, progress: SceneProgress, options: StageOptions) {
    this.trace = trace;
    this.time = time;
    this.kit = trace.kit;
    this.history = recentHistory(trace, time);
    this.frame = this.history.frame;
    this.view = view;
    this.subject = view.subject ?? {};
    this.options = options;
    this.detail = options.detail ?? 'all';
    this.texts = options.texts;
    this.progress = progress;
    this.id = sceneId(view, options);
    const { clients, needs, layout } = remember(this.frame, `layout ${this.id}`, () => this.arrange());
    this.clients = clients;
    this.layout = layout;
    this.hasOneValue = needs.hasOneKey && layout.r >= MIN_RADIUS_FOR_VALUE;
    this.emphasis = emphasisOf(this);
    this.longestLog = Math.max(...this.frame.servers.map((server) => this.lengthOf(server)));
    this.columns = new LogColumns(this);
  }

  private arrange() {
    const { trace, view, frame } = this;
    const requests = trace.run.actions.flatMap(({ action }) => (action.type === 'clientRequest' ? action : []));
    const isActive = ({ id, interval, serial }: Frame['clients'][number]) =>
      interval > 0 || serial > 0 || requests.some(({ client }) => client === id) || (id === 1 && view.expectsClient);
    const clients = this.shows('client') ? frame.clients.filter(isActive).map(({ id }) => id) : [];
    const needs = this.needs(requests.slice(-20).map(({ operation }) => operation) as Operation[], clients);
    return { clients, needs, layout: stageLayout(needs) };
  }

  private needs(operations: readonly Operation[], clients: readonly number[]): LayoutNeeds {
    const { view, texts, frame, trace } = this;
    const widest = (all: readonly string[], font: number) =>
      Math.ceil(Math.max(0, ...all.map((text) => estimateTextWidth(text, font))));
    const given = remember(trace, 'given entries', () => givenEntries(trace));
    const hasLoad = frame.clients.some(({ interval }) => interval > 0);
    const commands = [...given.map((one) => this.labelOf(one)), ...operations.map((one) => this.requestLabel(one))];
    const all = [
      ...operations,
      ...given.flatMap(({ command }) => (command.type === 'client' ? command.operation : [])),
    ];
    const values = all.flatMap((one) => ('value' in one ? this.valueLabel(one.key, one.value) : []));
    const keys = new Set([...all.map(({ key }) => key), ...frame.servers.flatMap(({ values }) => [...values.keys()])]);
    // Groups that stand side by side look alike, whether they are written to or not.
    const hasValues = this.shows('values') && (keys.size > 0 || hasLoad || view.keyPrefix !== undefined);
    const notes = view.notes?.map((note) => note?.replace(/\d+/g, '000') ?? '') ?? [];
    const follows = this.shows('logs') ? texts.verdicts.follows(9) : '';
    const states = this.shows('roles')
      ? [...texts.usualStates, texts.voted(9), follows, frame.options.preVote ? texts.role.precandidate : '']
      : [];
    const changesMembers =
      this.shows('roles') && trace.run.actions.some(({ action }) => action.type === 'changeMembers');
    const added = trace.run.actions.filter(({ action }) => action.type === 'addServer');
    const wanted = (view.entries ?? Infinity) + (view.arrangement === 'rows' ? 2 : 1) - frame.firstIndex;
    return {
      ...this.options.size,
      arrangement: view.arrangement,
      servers: frame.servers.length,
      rows: Math.max(frame.servers.length, view.entries === undefined ? 0 : trace.run.config.servers + added.length),
      clients: clients.length,
      sides: view.subject === undefined ? null : sidesOfClients(trace.run, clients, frame.servers.length),
      columns: this.shows('logs') ? (wanted <= MAX_COLUMNS ? Math.max(1, wanted) : null) : 0,
      hasIndexes: this.shows('indexes'),
      hasTallies: this.shows('tallies'),
      hasNext: view.showsNext === true,
      hasOneKey:
        hasValues &&
        keys.size === 1 &&
        !hasLoad &&
        (!this.shows('keys') || widest(values, 12) < 2 * MIN_RADIUS_FOR_VALUE),
      command: widest([...commands, hasLoad ? 'x←99' : ''], 14),
      state: widest(
        [
          ...states,
          ...notes,
          view.showsNext ? 'matchIndex 00' : '',
          ...(changesMembers ? Object.values(texts.half) : []),
        ],
        13,
      ),
      value: hasValues ? widest([...values, 'x = 99'], 15) : 0,
      hasBadges: texts.letters.leader !== '' && view.notes === undefined && !view.isQuestion,
    };
  }

  /** How far the effect of something that happened at an instant has come, 0 to 1. */
  effect(at: Microseconds): number {
    const isAtOnce = this.options.reducedMotion || this.detail !== 'all';
    return isAtOnce ? Number(at <= this.time) : effectAt(at, this.time, this.progress);
  }

  /** The opacity of a mark that appears at one instant and goes at another. */
  during(from: Microseconds, to: Microseconds): number {
    return Math.max(0, this.effect(from) - this.effect(to));
  }

  /** The timers and disks of the servers, which move between transitions. */
  clocks(): ServerClocks[] {
    return serverClocksAt(this.trace, this.frame, this.time);
  }

  shows(part: StagePart): boolean {
    return this.view.without?.includes(part) !== true;
  }

  /** A server's recent events of one type, oldest first. */
  events<Type extends ServerEvent['type']>(type: Type, id: ServerId) {
    return (this.history.events[id - 1]?.filter((event) => event.type === type) ?? []) as ServerEvent<Type>[];
  }

  selects(message: number): boolean {
    const { selection } = this.options;
    return selection?.type === 'message' && selection.key === message;
  }

  nameOf(id: ServerId): string {
    const { name } = this.frame.servers[id - 1];
    return name === `S${id}` ? this.texts.server(id) : name;
  }

  /** Its column, from 1; null if it is left out. */
  columnOf(entry: Entry): number | null {
    return this.isLeftOut(entry) ? null : this.columnAt(entry, entry.index);
  }

  isLeftOut({ command, previous }: Entry): boolean {
    return command.type === 'noop' && previous !== null && !this.shows('indexes');
  }

  /** The column of an index, which may lie past the end of the log. */
  columnAt(log: Entry, index: LogIndex): number {
    if (this.shows('indexes')) return index;
    let column = index;
    for (let entry: Entry | null = log; entry !== null; entry = entry.previous)
      if (entry.index <= index && this.isLeftOut(entry)) column--;
    return column;
  }

  entryIn(log: Entry, column: number): Entry | null {
    if (this.shows('indexes')) return entryAtIndex(log, column);
    let at = this.columnAt(log, log.index);
    for (let entry = log; entry.previous !== null && at >= column; entry = entry.previous)
      if (!this.isLeftOut(entry) && at-- === column) return entry;
    return null;
  }

  /** The number of columns that a log fills. It has a fraction while an entry lands. */
  lengthOf({ id, log, stored }: ServerView): number {
    const pending = (count: number, at: Microseconds) => count * (1 - this.effect(at));
    let length = this.columnAt(log, log.index);
    for (const { from, to, at } of this.events('append', id))
      length -= pending(this.columnAt(log, to) - this.columnAt(log, from - 1), at);
    // In other protocols the entries that take their place are there at once.
    for (const { entries, at } of this.events('truncate', id))
      length += pending(
        stored === null ? entries.length : Math.max(0, ...entries.map(({ index }) => index - log.index)),
        at,
      );
    return length;
  }

  /** The centre of a column in a server's log. */
  slot(id: ServerId, column: number): Point {
    const { log } = this.layout.seats[id - 1];
    const x = log.x + this.columns.left(column) + this.columns.width(column) / 2;
    return { x, y: log.y + this.layout.cell.height / 2 };
  }

  /** The middle of a column's right edge; by default, the end of the server's log. */
  endOf(id: ServerId, column = this.lengthOf(this.frame.servers[id - 1])): Point {
    const { x, y } = this.slot(id, column);
    return { x: x + this.columns.width(column) / 2, y };
  }

  slotOfIndex(id: ServerId, index: LogIndex): Point {
    return this.slot(id, this.columnAt(this.frame.servers[id - 1].log, index));
  }

  /** What a cell says above its command, in full and as short as possible: its term, or who numbered a word. */
  headOf(holder: ServerView, entry: Entry): { readonly termText: string; readonly termNumber: string } {
    const { command } = entry;
    if (this.subject.serials && !this.shows('keys') && command.type === 'client') {
      const text = `${this.clients.length > 1 ? `${this.texts.verdicts.client} ${command.client} ` : ''}#${command.serial}`;
      return { termText: text, termNumber: text };
    }
    const { note } = entryStorageStatus(holder, entry);
    if (!this.shows('terms') || !this.shows('indexes') || !/\d/.test(note)) return { termText: '', termNumber: '' };
    return { termText: holder.stored === null ? this.texts.chip(entry.term) : note, termNumber: note };
  }

  labelOf(entry: Entry): string {
    const { command } = entry;
    if (command.type === 'client')
      return this.requestLabel(command.operation, this.shows('keys') ? command.serial : undefined);
    if (command.type !== 'configuration') return logCommandLabel(command, this.texts.verdicts.noop);
    const before = votersBeforeEntry(entry, this.frame.firstVoters);
    const label = configurationEntryLabel(command.configuration, before, this.texts.verdicts.change);
    // The layout asks before it knows its cells.
    const fits = estimateTextWidth(label, 12) <= (this.layout?.cell.width ?? Infinity) - 6;
    // The signs for a joint configuration are no shorter than its words.
    return fits || command.configuration.next !== null ? label : configurationEntryLabel(command.configuration, before);
  }

  /** @param serial the number that its client gave it */
  requestLabel(operation: Operation, serial?: number): string {
    const number = this.subject.serials && serial ? ` #${serial}` : '';
    if (!this.shows('keys') && operation.type === 'put') return this.wordOf(operation.value) + number;
    if (!this.shows('keys') && isReading(operation)) return this.texts.verdicts.clientReads;
    const worded = 'value' in operation ? { ...operation, value: this.wordOf(operation.value) } : operation;
    const label = logCommandLabel({ type: 'client', client: 0, serial: 0, oldest: 0, operation: worded }, '');
    return `${this.view.keyPrefix ?? ''}${label}${number}`;
  }

  valueLabel(key: string, value: string): string {
    return this.shows('keys') ? `${this.view.keyPrefix ?? ''}${key} = ${this.wordOf(value)}` : this.wordOf(value);
  }

  wordOf(value: string): string {
    const { words = {} } = this.view;
    return Object.hasOwn(words, value) ? words[value] : value;
  }
}

/** The last entries of the logs that a run begins with. */
function givenEntries({ kit, keyframes: [start] }: Trace): Entry[] {
  return start.hosts.flatMap((host) => {
    const entries: Entry[] = [];
    let entry: Entry = kit.viewOf(host, start, 0).log;
    for (; entry.previous !== null && entries.length < 20; entry = entry.previous) entries.push(entry);
    return entries;
  });
}
