/** One instant of a run, as everything that draws marks needs it: the cluster, its layout and the clock of effects. */
import type { Command, Entry, LogIndex, Operation, ServerId } from '../../engine/cluster-model';
import type { Violation } from '../../engine/invariants/safety-property';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { type ServerClocks, serverClocksAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { StepSubject } from '../../engine/trace/step-subject';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { configurationEntryLabel, logCommandLabel } from '../logs/entry-labels';
import { votersBeforeEntry } from '../logs/log-table-layout';
import { estimateTextWidth, type Point, type Size } from '../shared/geometry';
import type { StageTexts } from '../stage/stage-types';
import { type RecentHistory, recentHistory, type ServerEvent } from './recent-history';
import { type ClockOptions, type Memory, type SceneProgress, StageClock } from './stage-clock';
import type { StageMoment, StagePart, StageView } from './stage-view';
import { type LayoutNeeds, MAX_COLUMNS, type TeachingLayout, teachingLayout } from './teaching-layout';

export interface StageOptions extends ClockOptions {
  readonly size: Size;
  readonly texts: StageTexts;
  /** The violation that the run has reached by now. */
  readonly broken?: Violation<string> | null;
  /** The run plays too fast for anybody to read a verdict. */
  readonly isFast?: boolean;
}

/** How long a verdict, a refused entry or a lost message stays. */
export const LINGER: Microseconds = 15 * MILLISECOND;
/** The opacity of what the sentence is not about. It can still be read. */
export const RECEDED = 0.66;

type Memories = Map<string, { readonly texts: StageTexts; readonly memory: Memory }>;

const memories = new WeakMap<RecentHistory, Memories>();

/** What has been computed for a view of a history. */
function memoryOf(history: RecentHistory, view: StageView, options: StageOptions): Memory {
  const settings: Memories = memories.get(history) ?? new Map();
  const setting = settingOf(view, options);
  const known = settings.get(setting);
  if (known?.texts === options.texts) return known.memory;
  if (settings.size > 20) settings.clear();
  const memory: Memory = new Map();
  memories.set(history, settings.set(setting, { texts: options.texts, memory }));
  return memory;
}

const lastSettings = new WeakMap<StageView, { readonly options: StageOptions; readonly setting: string }>();

/** A view and its options as a text. The frames of a step share both objects. */
function settingOf(view: StageView, options: StageOptions): string {
  const last = lastSettings.get(view);
  if (last?.options === options) return last.setting;
  const { size, isFast, reducedMotion, broken } = options;
  const setting = JSON.stringify([view, size, isFast, reducedMotion, broken?.at]);
  lastSettings.set(view, { options, setting });
  return setting;
}

export class StageScene {
  readonly frame: Frame;
  readonly kit: ProtocolKit;
  readonly history: RecentHistory;
  readonly layout: TeachingLayout;
  readonly view: StageView;
  readonly subject: StepSubject;
  readonly options: StageOptions;
  readonly texts: StageTexts;
  readonly progress: Pick<SceneProgress, 'since' | 'until'>;
  /** The clients that are drawn. */
  readonly clients: readonly number[];
  readonly clock: StageClock;
  private readonly trace: Trace;

  constructor(moment: StageMoment, progress: SceneProgress, options: StageOptions) {
    const { trace, time, view } = moment;
    this.trace = trace;
    this.kit = trace.kit;
    this.history = recentHistory(trace, time);
    this.frame = this.history.frame;
    this.view = view;
    this.subject = view.subject ?? {};
    this.options = options;
    this.texts = options.texts;
    this.progress = progress;
    const memory = memoryOf(this.history, view, options);
    this.clock = new StageClock(time, this.frame.time, progress, options, memory);
    [this.clients, this.layout] = this.clock.remember('layout', () => {
      const requests = trace.run.actions.flatMap(({ action }) => (action.type === 'clientRequest' ? action : []));
      const isActive = ({ id, interval, serial }: Frame['clients'][number]) =>
        interval > 0 || serial > 0 || requests.some(({ client }) => client === id) || (id === 1 && view.expectsClient);
      const clients = this.shows('client') ? this.frame.clients.filter(isActive).map(({ id }) => id) : [];
      const operations = requests.map(({ operation }) => operation) as Operation[];
      return [clients, teachingLayout(this.needs(clients.length, operations))] as const;
    });
    const { frame, layout } = this;
    const willFit = view.words !== undefined || (view.entries ?? Infinity) < frame.firstIndex + layout.columns;
    const spare = layout.arrangement === 'rows' && layout.columns > 3 && !willFit ? 1 : 0;
    this.clock.setFirstColumn(Math.max(frame.firstIndex, this.longestLog + spare + 1 - layout.columns));
  }

  private needs(clients: number, operations: readonly Operation[]): LayoutNeeds {
    const { view, texts, frame, trace } = this;
    const widest = (all: readonly string[], font: number) =>
      Math.ceil(Math.max(0, ...all.map((text) => estimateTextWidth(text, font))));
    const given = trace.keyframes[0].hosts.flatMap((host) => {
      const commands: string[] = [];
      let entry: Entry | null = trace.kit.viewOf(host, trace.keyframes[0], 0).log;
      for (; entry?.previous && commands.length < 20; entry = entry.previous) commands.push(this.labelOf(entry));
      return commands;
    });
    const hasLoad = frame.clients.some(({ interval }) => interval > 0);
    const commands = [...given, ...operations.slice(-20).map((one) => this.requestLabel(one)), hasLoad ? 'x←99' : ''];
    const values = operations.slice(-20).flatMap((one) => ('value' in one ? this.valueLabel(one.key, one.value) : []));
    const hasValues = this.shows('values') && (operations.length > 0 || hasLoad);
    const notes = view.notes?.map((note) => note?.replace(/\d+/g, '000') ?? '') ?? [];
    const follows = this.shows('logs') ? texts.verdicts.follows(9) : '';
    const states = this.shows('roles') ? [...texts.usualStates, texts.voted(9), follows] : [];
    const wanted = (view.entries ?? Infinity) + 2 - frame.firstIndex;
    return {
      ...this.options.size,
      arrangement: view.arrangement,
      servers: frame.servers.length,
      clients,
      columns: this.shows('logs') ? (wanted <= MAX_COLUMNS ? wanted : null) : 0,
      hasIndexes: view.words === undefined,
      hasTallies: this.shows('tallies'),
      command: widest(commands, 14),
      state: widest([...states, ...notes], 13),
      value: hasValues ? widest([...values, 'x = 99'], 15) : 0,
      hasBadges: texts.letters.leader !== '' && view.notes === undefined && !view.isQuestion,
    };
  }

  /** The columns that the longest log fills; see `lengthOf`. */
  get longestLog(): number {
    return this.clock.remember('longest', () => Math.max(...this.frame.servers.map((server) => this.lengthOf(server))));
  }

  /** The column at the left edge of the logs. It has a fraction while they slide. */
  get firstColumn(): number {
    return this.clock.read('firstColumn');
  }

  /** The timers and disks of the servers, now or at the last tick. */
  timersAt(instant: 'time' | 'tick'): ServerClocks[] {
    return serverClocksAt(this.trace, this.frame, this.clock.read(instant));
  }

  shows(part: StagePart): boolean {
    return this.view.without?.includes(part) !== true;
  }

  /** A server's recent events of one type, oldest first. */
  events<Type extends ServerEvent['type']>(type: Type, id: ServerId) {
    return (this.history.events[id - 1]?.filter((event) => event.type === type) ?? []) as ServerEvent<Type>[];
  }

  isNamed(id: ServerId): boolean {
    const { servers = [], cells = [], claim } = this.subject;
    if (claim !== undefined || servers.length + cells.length === 0) return true;
    return servers.includes(id) || cells.some((range) => range.servers.includes(id));
  }

  namesCell(id: ServerId, index: LogIndex): boolean {
    return (
      this.subject.cells?.some(({ servers, from, to }) => servers.includes(id) && from <= index && index <= to) === true
    );
  }

  selects(message: number): boolean {
    return this.clock.read('selectedMessage') === message;
  }

  nameOf(id: ServerId): string {
    const { name } = this.frame.servers[id - 1];
    return name === `S${id}` ? this.texts.server(id) : name;
  }

  /** Texts call the servers S1, S2, …, unless they know the names of the run already. */
  withNames(text: string): string {
    if (this.frame.servers.some(({ id }) => this.texts.server(id) !== `S${id}`)) return text;
    return text.replace(/\bS([1-9])\b/g, (usual, id) => this.frame.servers[id - 1]?.name ?? usual);
  }

  /** Its column, from 1; null if it is left out. */
  columnOf(entry: Entry): number | null {
    if (this.view.words === undefined) return entry.index;
    return wordOf(entry.command) === null ? null : wordsUpTo(entry);
  }

  /** The number of columns that a log fills. It has a fraction while an entry lands. */
  lengthOf({ id, log }: ServerView): number {
    if (this.view.words !== undefined) {
      const landing = this.events('append', id).findLast(({ to }) => to === log.index);
      return wordsUpTo(log) - (landing && wordOf(log.command) !== null ? 1 - this.clock.glide(landing.at) : 0);
    }
    const pending = (count: number, at: Microseconds) => count * (1 - this.clock.glide(at));
    const gained = this.events('append', id).reduce((sum, { from, to, at }) => sum + pending(to - from + 1, at), 0);
    const lost = this.events('truncate', id).reduce((sum, { entries, at }) => sum + pending(entries.length, at), 0);
    return log.index - gained + lost;
  }

  /** The centre of a column in a server's log. Columns out of sight are at the edge. */
  slot(id: ServerId, column: number): Point {
    const { seats, pitch, cell, columns } = this.layout;
    const { log } = seats[id - 1];
    const offset = clamp(column - this.firstColumn, -0.4, columns - (this.layout.arrangement === 'ring' ? 1 : 0.6));
    return { x: log.x + offset * pitch + cell.width / 2, y: log.y + cell.height / 2 };
  }

  /** The opacity of a column: those that slide out of sight fade. */
  visibility(column: number): number {
    const offset = column - this.firstColumn;
    return clamp(1 + offset * 2.5) * clamp(this.layout.columns - offset);
  }

  labelOf(entry: Entry): string {
    const { command } = entry;
    if (command.type === 'configuration')
      return configurationEntryLabel(command.configuration, votersBeforeEntry(entry, this.frame.firstVoters));
    return command.type === 'client'
      ? this.requestLabel(command.operation)
      : logCommandLabel(command, this.texts.verdicts.noop);
  }

  requestLabel(operation: Operation): string {
    const { words } = this.view;
    if (words !== undefined && operation.type === 'put') return wordLabel(words, operation.value);
    return logCommandLabel({ type: 'client', client: 0, serial: 0, oldest: 0, operation }, '');
  }

  valueLabel(key: string, value: string): string {
    const { words } = this.view;
    return words === undefined ? `${key} = ${value}` : wordLabel(words, value);
  }
}

const wordLabel = (words: Readonly<Record<string, string>>, value: string): string =>
  Object.hasOwn(words, value) ? words[value] : value;

const wordOf = (command: Command): string | null =>
  command.type === 'client' && command.operation.type === 'put' ? command.operation.value : null;

function wordsUpTo(last: Entry): number {
  let count = 0;
  for (let entry: Entry | null = last; entry !== null; entry = entry.previous)
    if (wordOf(entry.command) !== null) count++;
  return count;
}
