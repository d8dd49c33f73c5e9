/** The cluster state, animation progress, and labels for one moment of a run, before layout. */

import type { Entry, LogIndex, Operation, ServerId } from '../../../engine/cluster-model';
import type { Violation } from '../../../engine/invariants/safety-property';
import { MILLISECOND, type Microseconds } from '../../../engine/sim';
import { actionsOfType } from '../../../engine/trace/actions-of-type';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import { type ServerClocks, serverClocksAt } from '../../../engine/trace/frame-at';
import { EVENT_HIGHLIGHT_DURATION, type Frame, type ServerView } from '../../../engine/trace/frame-types';
import type { ProtocolKit } from '../../../engine/trace/protocol-kit';
import type { StepSubject } from '../../../engine/trace/step-subject';
import type { Trace } from '../../../engine/trace/trace-types';
import { configurationEntryLabel, logCommandLabel, shortTerm } from '../../logs/entry-labels';
import { configurationBefore, entryAtIndex, entryStorageStatus } from '../../logs/log-lookup';
import { originalOf } from '../../logs/retries';
import { fitNames } from '../../marks/fit-text';
import { hueIn } from '../../primitives/canvas-styles';
import type { Size } from '../../primitives/geometry';
import { type Look, lookOf } from '../looks';
import type { StageTexts } from '../stage-types';
import type { StageMoment, StagePart, StageView } from '../stage-view';
import type { StageSelectionTarget } from './decision-to-show';
import { CHANGE_STAYS, type Detail, effectAt, type SceneProgress } from './effects';
import { historyAt, type RecentHistory, recentHistory, type ServerEvent } from './recent-history';
import { remember } from './remember';
import { historyKnownTo } from './veil';

export interface StageOptions {
  readonly size: Size;
  readonly texts: StageTexts;
  readonly selection?: StageSelectionTarget | null;
  readonly reducedMotion?: boolean;
  /** The violation that the run has reached by now. */
  readonly broken?: Violation<string> | null;
  /** The level of detail that can be followed at the current playback speed. Defaults to `all`. */
  readonly detail?: Detail;
  /**
   * Whether the marks are for a screen reader. If so, overlapping marks are kept, and safety violations are announced
   * even if the view hides them, except during a question.
   */
  readonly isSpoken?: boolean;
  /** A prefix to show before each key. It's set only when several Raft groups are drawn side by side. */
  readonly keyPrefix?: string;
}

/** Entries that a server recently deleted, and their opacity as they fade out. */
export interface Deletion {
  readonly at: Microseconds;
  readonly entries: readonly Entry[];
  readonly opacity: number;
}

/** How long a deleted entry stays visible beside a caption: slightly less than the time that frames keep events. */
const DELETED_WITH_CAPTION: Microseconds = EVENT_HIGHLIGHT_DURATION - 10 * MILLISECOND;

/** The parts of the picture that the state diagram doesn't show. */
const NOT_AMONG_ROLES: readonly StagePart[] = ['logs', 'values', 'messages', 'tallies', 'client'];

let wordings = 0;

/** A cache key for a view at a given size and with given texts. */
export const sceneId = (view: StageView, { size, texts, isSpoken, keyPrefix }: StageOptions): string =>
  JSON.stringify([view, size, isSpoken, keyPrefix, remember(texts, 'number', () => wordings++)]);

export const isReading = ({ type }: Operation): boolean => type === 'get' || type === 'read';

export class StageInstant {
  readonly id: string;
  readonly trace: Trace;
  readonly groups: readonly Trace[];
  readonly time: Microseconds;
  /** The cluster's state as of the last transition. */
  readonly frame: Frame;
  readonly network: Frame['network'];
  readonly kit: ProtocolKit;
  readonly history: RecentHistory;
  readonly view: StageView;
  readonly look: Look;
  /** The time since which changes stay labeled, if any do. */
  readonly playedFrom: Microseconds | undefined;
  readonly isVeiled: boolean;
  /** Whether the trace is reconstructed from a real cluster's log files, which leave most things unknown. */
  readonly isFromLogFiles: boolean;
  readonly subject: StepSubject;
  readonly options: StageOptions;
  readonly detail: Detail;
  readonly texts: StageTexts;
  readonly progress: SceneProgress;

  /** @param network overrides the frame's network, for blending across a network change */
  constructor(moment: StageMoment, progress: SceneProgress, options: StageOptions, network?: Frame['network']) {
    const { trace, time, view, groups = [] } = moment;
    this.id = `${sceneId(view, options)} ${network === undefined}`;
    this.trace = trace;
    this.groups = groups;
    this.time = time;
    this.kit = trace.kit;
    this.isFromLogFiles = trace.source.origin?.format === 'logs';
    const history = recentHistory(trace, time);
    this.look = lookOf(view, options.isSpoken);
    this.playedFrom = this.look.comesToRest ? view.playedFrom : undefined;
    // Once the reader takes control of a question's cluster, nothing is hidden.
    this.isVeiled = view.isVeiled === true && !this.look.offersDetails;
    this.history = this.isVeiled ? historyKnownTo(history, view.you) : history;
    this.frame = this.history.frame;
    this.network = network ?? this.frame.network;
    this.view = view;
    this.subject = view.subject ?? {};
    this.options = options;
    this.detail = options.detail ?? 'all';
    this.texts = options.texts;
    this.progress = progress;
  }

  /**
   * This same moment, also showing everything that the other steps on the same run show. Used to reserve layout space.
   */
  fullest(): StageInstant {
    const { trace, time, groups, view, subject } = this;
    const { room, without, you } = view;
    if (room === undefined || !this.look.fitsScene) return this;
    const full: StageView = {
      ...view,
      without: without?.filter((part) => !room.parts.includes(part)),
      subject: { ...subject, ...room.subject },
      you: you ?? room.you,
      isVeiled: false,
    };
    return new StageInstant({ trace, time, groups, view: full }, this.progress, this.options, this.network);
  }

  /** The term number to color a mark by. A lesson that never shows terms uses a single color. */
  hueOf(term: number): number {
    const hue = hueIn(this.kit, term);
    if (this.shows('terms')) return hue;
    if (!this.view.keepsHues) return 1;
    return this.kit.hasRoles ? hue : Math.max(1, hue);
  }

  /**
   * When a server's rejection at time `at` becomes outdated, because the server accepts the same kind of request or the
   * candidate asks again. Infinity if neither has happened.
   */
  endOfRefusal(server: ServerId, at: Microseconds): Microseconds {
    const own = this.history.decisions.filter((one) => one.server === server);
    const refusal = own.find((one) => one.at === at && one.answer === 'no');
    if (refusal === undefined) return Infinity;
    const reverses = ({ question, answer, isRoutine, asker }: DecisionView) =>
      answer === 'yes' && question.type === refusal.question.type && (!isRoutine || asker === refusal.asker);
    const retry = this.history.journeys.find(
      ({ origin }) => origin?.question.type === 'stand' && origin.server === refusal.asker && origin.at > at,
    );
    return Math.min(own.find((one) => one.at > at && reverses(one))?.at ?? Infinity, retry?.flight.sentAt ?? Infinity);
  }

  /** The decisions, except those that sent a message which the step leaves out. */
  toldDecisions(): readonly DecisionView[] {
    const { history, subject } = this;
    if (subject.untold === undefined) return history.decisions;
    const hidden = history.journeys.filter(({ flight }) => subject.untold?.includes(flight.key));
    return history.decisions.filter((decision) => !hidden.some(({ origin }) => origin === decision));
  }

  /** The progress, from 0 to 1, of the animation for an event that happened at `at`. */
  effect(at: Microseconds): number {
    const isAtOnce = this.options.reducedMotion || this.detail !== 'all';
    return isAtOnce ? Number(Math.floor(at) <= this.time) : effectAt(at, this.time, this.progress);
  }

  /** The opacity of a mark that appears at `from` and disappears at `to`. */
  during(from: Microseconds, to: Microseconds): number {
    return Math.max(0, this.effect(from) - this.effect(to));
  }

  /** The progress of each server's timers and disk writes, which keep advancing between simulator events. */
  clocks(): ServerClocks[] {
    return serverClocksAt(this.trace, this.frame, this.time);
  }

  shows(part: StagePart): boolean {
    const { without, arrangement } = this.view;
    // Log files don't say which entries are committed.
    if (part === 'commit' && this.isFromLogFiles) return false;
    return without?.includes(part) !== true && (arrangement !== 'roles' || !NOT_AMONG_ROLES.includes(part));
  }

  /** Whether messages may leave arrows in this kind of picture. Only Raft's kit says enough about its messages. */
  allowsArrows(): boolean {
    const isAlone = this.options.keyPrefix === undefined;
    return this.kit.hasRoles && !this.isFromLogFiles && isAlone && this.shows('arrows') && this.shows('messages');
  }

  /** A server's recent events of one type, oldest first. */
  events<Type extends ServerEvent['type']>(type: Type, id: ServerId) {
    return (this.history.events[id - 1]?.filter((event) => event.type === type) ?? []) as ServerEvent<Type>[];
  }

  deletionAt(id: ServerId): Deletion | null {
    if (this.subject.lost?.server === id)
      return { at: this.view.playedFrom ?? 0, entries: [this.subject.lost.entry], opacity: 1 };
    const { deletedAt } = this.view;
    const then = deletedAt === undefined || deletedAt > this.time ? null : historyAt(this.trace, deletedAt);
    const explained = then?.events[id - 1]?.findLast((one) => one.type === 'truncate');
    const event = this.events('truncate', id).at(-1) ?? explained;
    const entries = event?.entries.filter((entry) => !this.isLeftOut(entry)) ?? [];
    if (event === undefined || entries.length === 0 || event.at <= (this.playedFrom ?? -1)) return null;
    const stays = this.playedFrom === undefined && !this.look.deletionsLinger ? CHANGE_STAYS : DELETED_WITH_CAPTION;
    const opacity = explained ? 1 : 1 - this.effect(event.at + stays);
    return opacity === 0 ? null : { at: event.at, entries, opacity };
  }

  hasDeletion(): boolean {
    return this.frame.servers.some(({ id }) => this.deletionAt(id));
  }

  selects(message: number): boolean {
    const { selection } = this.options;
    return selection?.type === 'message' && selection.key === message;
  }

  nameOf(id: ServerId): string {
    const { name } = this.frame.servers[id - 1];
    return name === `S${id}` ? this.texts.server(id) : name;
  }

  /** A server's name, shortened to fit a width. */
  nameIn(id: ServerId, width: number, font: number): string {
    return fitNames(
      this.frame.servers.map((server) => this.nameOf(server.id)),
      width,
      font,
    )[id - 1];
  }

  /** An entry's 1-based column, or null if the entry is hidden. */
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

  /** The number of columns that a log fills. It's fractional while entries are being added or deleted. */
  lengthOf({ id, log, stored }: ServerView): number {
    const pending = (count: number, at: Microseconds) => count * (1 - this.effect(at));
    let length = this.columnAt(log, log.index);
    for (const { from, to, at } of this.events('append', id))
      length -= pending(this.columnAt(log, to) - this.columnAt(log, from - 1), at);
    // In protocols other than Raft, which set `stored`, the entries that replace deleted ones appear at once.
    for (const { entries, at } of this.events('truncate', id))
      length += pending(
        stored === null ? entries.length : Math.max(0, ...entries.map(({ index }) => index - log.index)),
        at,
      );
    return length;
  }

  /** Whether serial numbers go above the cells, where the indexes leave room for them, instead of after each command. */
  hasSerialsAbove(): boolean {
    return !this.shows('keys') && this.shows('indexes');
  }

  /** The long and short labels above an entry: its term, or its serial number if the step is about those. */
  headOf(holder: ServerView, entry: Entry): { readonly termText: string; readonly termNumber: string } {
    const { command } = entry;
    if (this.subject.serials && this.hasSerialsAbove() && command.type === 'client') {
      const hasOthers = actionsOfType(this.trace.run, 'clientRequest').some(({ action }) => action.client > 1);
      const { client } = this.texts.verdicts;
      const textWith = (word: string) => `${hasOthers ? `${word}${command.client} ` : ''}#${command.serial}`;
      return { termText: textWith(`${client} `), termNumber: textWith([...client][0] ?? '') };
    }
    const { note } = entryStorageStatus(holder, entry);
    if (!this.shows('terms') || !this.shows('indexes') || !/\d/.test(note)) return { termText: '', termNumber: '' };
    return { termText: holder.stored === null ? this.texts.chip(entry.term) : note, termNumber: note };
  }

  /** The ways to label an entry's term, longest first. */
  termLabelsOf(holder: ServerView, entry: Entry): string[] {
    const { termText, termNumber } = this.headOf(holder, entry);
    return termText === termNumber || this.subject.serials ? [termNumber] : [termText, shortTerm(termNumber)];
  }

  labelOf(entry: Entry): string {
    const { command } = entry;
    if (command.type === 'client')
      return this.requestLabel(command.operation, this.hasSerialsAbove() ? undefined : command.serial);
    if (command.type !== 'configuration') return logCommandLabel(command, this.texts.verdicts.noop);
    const before = configurationBefore(entry, this.frame.firstVoters);
    return configurationEntryLabel(command.configuration, before, this.texts.verdicts.change);
  }

  /** An entry's label, followed by a shorter version for narrow cells if there is one. */
  labelsOf(entry: Entry): string[] {
    const { command } = entry;
    const label = this.labelOf(entry);
    if (command.type === 'configuration') {
      const before = configurationBefore(entry, this.frame.firstVoters);
      const { joint, newOnly } = this.texts.verdicts.shortChange;
      if (command.configuration.next !== null) return [label, joint];
      return [label, before?.next ? newOnly : configurationEntryLabel(command.configuration, before)];
    }
    if (this.look.namesRetries && originalOf(entry)) return this.texts.verdicts.retry(label);
    // In a narrow cell, a request's serial number is shown in place of its command.
    return [label, ...(/ (#\d+)$/.exec(label)?.slice(1) ?? [])];
  }

  /** @param serial the serial number that the client assigned to the request */
  requestLabel(operation: Operation, serial?: number): string {
    const number = this.subject.serials && serial ? ` #${serial}` : '';
    if (!this.shows('keys') && operation.type === 'put') return this.wordOf(operation.value) + number;
    if (!this.shows('keys') && isReading(operation)) return this.texts.verdicts.clientReads;
    if (!this.shows('keys') && operation.type === 'inc') return `+1${number}`;
    if (!this.shows('keys') && operation.type === 'append') return `+${this.wordOf(operation.value)}${number}`;
    if (!this.shows('keys') && operation.type === 'cas')
      return `${this.wordOf(operation.expected ?? '∅')}→${this.wordOf(operation.value)}${number}`;
    const worded = 'value' in operation ? { ...operation, value: this.wordOf(operation.value) } : operation;
    const label = logCommandLabel({ type: 'client', client: 0, serial: 0, oldest: 0, operation: worded }, '');
    return `${this.options.keyPrefix ?? ''}${label}${number}`;
  }

  valueLabel(key: string, value: string): string {
    return this.shows('keys') ? `${this.options.keyPrefix ?? ''}${key} = ${this.wordOf(value)}` : this.wordOf(value);
  }

  wordOf(value: string): string {
    const { words = {} } = this.view;
    return Object.hasOwn(words, value) ? words[value] : value;
  }
}
