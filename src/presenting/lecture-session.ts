/**
 * A running lecture, with its position, its overlays, and its sync with other windows. A reload restores the position
 * from the URL, and the rest from the history state or another window.
 */

import {
  type AnyRun,
  earliestDivergenceTime,
  MILLISECOND,
  type Microseconds,
  type Run,
  readersLastMove,
  runBefore,
  withBookmarks,
} from '../engine/sim';
import { isRecord } from '../engine/utils';
import { type Step, type StepPlayback, type StepPosition, showsStage } from '../steps/step';
import { createStepPlayer, type StepPlayer } from '../steps/step-player';
import { type AppStore, type LectureControls, type LinkCodec, seekSynchronously } from '../store';
import { storePlayback } from '../store/playback/store-playback';
import { type LectureAddress, parseLectureAddress, serializeLectureAddress } from './lecture-address';
import { type NextMove, slideAfterNext } from './next-move';
import {
  LECTURE_SYNC_PARSERS,
  type LectureOverlayState,
  type LectureTimer,
  MAX_PEN_STROKES,
  MAX_STROKE_POINTS,
  NO_LECTURE_OVERLAYS,
  type PenStroke,
  parseLectureOverlays,
  type SlidePoint,
} from './overlay-state';
import { type LecturePlan, type SlideStep, slideIndexAt } from './plan/lecture-plan';
import type { PollPhase } from './poll';
import type { StoreSync, WindowSync } from './sync';
import type { PollTally } from './sync/class-messages';
import { randomWindowId } from './sync/window-id';
import { nextConsequence, takesMoves } from './what-if/what-if';

/** The state shared by all windows besides the position. */
interface LectureOverlays {
  readonly show: LectureOverlayState;
  readonly ink: readonly PenStroke[];
  readonly laser: SlidePoint | null;
  readonly timer: LectureTimer;
  /** Set if another lecture has the class's phones. It's `wanted` once the presenter window has asked for them. */
  readonly phones: 'elsewhere' | 'wanted' | null;
}

export interface LectureState extends LectureOverlays {
  readonly place: StepPosition;
  /** Where the play head is relative to the step: -1 if before it, 0 if at it, and 1 if after it. */
  readonly side: -1 | 0 | 1;
  /** The active pointer tool of this window. */
  readonly tool: 'laser' | 'ink' | null;
  /** Whether the presenter has changed the simulation from what the lecture planned. */
  readonly improvised: boolean;
  /** Whether other windows are connected, and whether they're in sync with this one. */
  readonly others: 'none' | 'apart' | 'same';
  /** Whether this window is for the audience, and another one shows the presenter view. */
  readonly hasPresenter: boolean;
}

/** The minimum time between URL updates during playback and between laser pointer updates, in real milliseconds. */
const ADDRESS_INTERVAL = 500;
const LASER_INTERVAL = 30;

/**
 * How long to play each consequence of a presenter's change, in real time. It never plays slower than `SLOWEST_RATE`.
 */
const CONSEQUENCE_MS = 1500;
const SLOWEST_RATE = 0.02;

/** Browser services, which tests replace. */
export interface LectureEnvironment {
  readonly hidden: () => boolean;
  /** Milliseconds since 1970. */
  readonly clock: () => number;
  readonly token: () => string;
  readonly replaceState: (state: Record<string, unknown>, address: string) => void;
  /** The history state from before a reload. */
  readonly savedState: unknown;
  readonly openWindow: (address: string, name: string) => void;
  /** Whether this window decides when playback has reached a step. Used when it syncs with non-lecture windows. */
  readonly drivesPlayback?: () => boolean;
  /** Called when there is no further step in that direction. */
  readonly onEnd?: (direction: -1 | 1) => void;
  /** Opens another chapter or an edited lecture in this window, passing along the history state. */
  readonly openLecture?: (address: string, state: Record<string, unknown>, replace: boolean) => void;
  readonly openEditor?: () => void;
  readonly focusOther?: () => void;
  /** Adds a listener for leaving or reloading the page, and returns a function that removes it. */
  readonly onLeave: (listener: () => void) => () => void;
}

/** The services that are the same on the lecture page and in an embed. */
export const BROWSER_SERVICES: Pick<LectureEnvironment, 'hidden' | 'clock' | 'token' | 'onLeave'> = {
  hidden: () => document.hidden,
  clock: () => Date.now(),
  token: randomWindowId,
  onLeave: (listener) => {
    window.addEventListener('pagehide', listener);
    return () => window.removeEventListener('pagehide', listener);
  },
};

/**
 * The index of the step that playback is heading to, whose caption is shown early. Null if playback isn't heading to a
 * step, or is moving forward from a question, whose answer the caption would give away.
 */
export const announcedIndex = (steps: readonly SlideStep[], { index, goal }: StepPosition): number | null =>
  goal === null || (goal > index && steps[index].isQuestion) ? null : goal;

/** The index of the slide whose caption is showing. The counter, the notes, and the presenter's changes go with it. */
export const shownIndex = (steps: readonly SlideStep[], place: StepPosition): number =>
  announcedIndex(steps, place) ?? place.index;

export class LectureSession {
  readonly source: LectureAddress['source'];
  /** Exposed so that pictures can read the playback progress. Use `controls` to navigate. */
  readonly player: StepPlayer<SlideStep>;
  private readonly store: AppStore;
  private readonly playback: StepPlayback;
  private readonly address: LectureAddress;
  private readonly environment: LectureEnvironment;
  private readonly runs: ReturnType<typeof runTexts>;
  private readonly listeners = new Set<() => void>();
  private readonly endings: readonly (() => void)[];
  private planOnStage: LecturePlan;
  private current: LectureState;
  /** The name of the channel that syncs this lecture's windows, or null if this is the only window. */
  private channel: string | null;
  private sync: WindowSync | null = null;
  private following: StoreSync | null = null;
  private pollMove: (() => NextMove | null) | null = null;
  private addressedAt = Number.NEGATIVE_INFINITY;
  private laserAt = Number.NEGATIVE_INFINITY;
  private isOver = false;

  constructor(
    store: AppStore,
    plan: LecturePlan,
    address: LectureAddress,
    environment: LectureEnvironment,
    links: LinkCodec,
  ) {
    this.store = store;
    this.planOnStage = plan;
    this.source = address.source;
    this.address = address;
    this.environment = environment;
    this.channel = address.channel;
    this.runs = runTexts(links.encodeRun);
    const first = firstPlace(plan, address, links);
    this.playback = storePlayback(store, this.runs.isSame);
    this.player = createStepPlayer(this.playback, plan.steps, {
      first: first.index,
      tracksPlayhead: true,
      interruptedAt: shownIndex,
      drivesPlayback: () => (this.following?.drivesPlayback() ?? true) && (environment.drivesPlayback?.() ?? true),
    });
    if (first.now !== null) store.openRun(first.now, 0);
    if (first.time !== null) seekSynchronously(store, first.time);
    const saved = readSaved(environment.savedState);
    this.current = {
      ...saved,
      ...this.position(),
      ink: [],
      laser: null,
      phones: null,
      tool: null,
      others: 'none',
      hasPresenter: false,
    };
    this.endings = [
      store.subscribeTime(() => this.put(this.position())),
      environment.onLeave(() => this.sync?.leave()),
      this.player.subscribe((own) => this.moved(own)),
      store.subscribe(({ playback }) => {
        this.put(this.position());
        if (!playback.playing || store.now() - this.addressedAt >= ADDRESS_INTERVAL) this.save();
      }),
    ];
    this.connect().catch(() => undefined);
    this.save();
  }

  /** The lecture plan. During an interactive question, it includes the steps for the option the audience chose. */
  get plan(): LecturePlan {
    const { steps } = this.player;
    if (steps !== this.planOnStage.steps) this.planOnStage = { ...this.planOnStage, steps };
    return this.planOnStage;
  }

  readonly state = (): LectureState => this.current;

  readonly subscribe = (listener: () => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  private position(): Pick<LectureState, 'place' | 'side' | 'improvised'> {
    const place = this.player.position();
    const side = this.isEnteringScene() ? 1 : Math.sign(this.store.time() - this.plan.steps[place.index].time);
    return { place, side: side as LectureState['side'], improvised: this.isImprovised() };
  }

  /** Whether playback is heading to a step of another run, whose time says nothing about the current step. */
  private isEnteringScene(): boolean {
    const { index, goal } = this.player.position();
    return goal !== null && this.plan.steps[goal].run !== this.plan.steps[index].run;
  }

  /** Any slide's or answer's run is on script, because a window can get the run before the position, or after it. */
  private isImprovised(): boolean {
    const { run } = this.store.getState().session;
    const isScripted = ({ run: own, question }: Step): boolean =>
      this.runs.isSame(run, own) ||
      [...Object.values(question?.turn?.detours ?? {}), ...(question?.turn?.secondCase ?? [])].some(isScripted);
    return !this.player.written.some(isScripted);
  }

  private put(fields: Partial<LectureState>): void {
    const before = this.current;
    const names = Object.keys(fields) as (keyof LectureState)[];
    if (names.every((name) => fields[name] === before[name])) return;
    this.current = { ...before, ...fields };
    for (const listener of this.listeners) listener();
  }

  /** Changes what all windows show. */
  private share(fields: Partial<LectureOverlays>): void {
    this.put(fields);
    this.sync?.set(fields);
    this.save();
  }

  private setShow(fields: Partial<LectureOverlayState>): void {
    this.share({ show: { ...this.current.show, ...fields } });
  }

  private addressNow(role = this.address.role): string {
    const { index, goal } = this.current.place;
    // A reload doesn't resume a rewind or a change of scene, so put the destination step in the URL.
    const destination = goal !== null && (goal < index || this.isEnteringScene()) ? this.player.written[goal] : null;
    // A reload also forgets which answer was chosen, so use the original step instead of that answer's outcome.
    const written = this.player.written[index];
    const unchosen = written.run === this.plan.steps[index].run ? null : written;
    return serializeLectureAddress({
      ...this.address,
      stepId: (destination ?? this.plan.steps[index]).id,
      key: (destination ?? written).key,
      time: (destination ?? unchosen)?.time ?? this.store.time(),
      now: this.isImprovised() ? this.runs.textOf(this.store.getState().session.run) : null,
      channel: this.channel,
      role,
    });
  }

  /** Saves the position, overlays, and timer in the URL and history state, so that a reload can restore them. */
  private save(): void {
    if (this.isOver) return;
    const { show, timer } = this.current;
    this.addressedAt = this.store.now();
    this.environment.replaceState({ lecture: { show, timer } }, this.addressNow());
  }

  /** Called after the position changes. `own` is true if the change was made in this window. */
  private moved(own: boolean): void {
    this.put(this.position());
    if (own) this.sync?.set({ place: this.player.position() });
    if (own && this.current.ink.length > 0) this.share({ ink: [] });
    this.save();
  }

  // Other windows

  private async connect(): Promise<void> {
    if (this.channel === null) return;
    const name = `lecture.${this.channel}`;
    // The sync code loads only when there may be another window.
    const { createWindowSync, hashStoreState, STORE_SYNC_PARSERS, syncStoreAcrossWindows, openWindowChannel } =
      await import('./sync');
    const wire = this.isOver ? null : openWindowChannel(name);
    if (wire === null) return;
    const { store, environment } = this;
    const sync = createWindowSync({
      id: environment.token(),
      role: this.address.role,
      wire,
      readers: {
        ...STORE_SYNC_PARSERS,
        ...LECTURE_SYNC_PARSERS,
        chapter: readChapter,
        edited: readEdited,
        editing: readBoolean,
        light: readBoolean,
      },
      digest: () => hashStoreState(store),
      now: () => store.now(),
    });
    this.sync = sync;
    // Shares overlays and timer with a window that joins a lecture in progress.
    const { show, timer, ink } = this.current;
    if (timer.since !== null) sync.offer({ show, timer, ink });
    // The other window can't read this setting itself if the browser blocks storage.
    if (store.getState().settings.lightSlides) sync.offer({ light: true });
    sync.subscribe((changed) => this.handleRemoteChange(sync, changed, hashStoreState(store)));
    this.following = syncStoreAcrossWindows(store, sync, environment.hidden);
  }

  private handleRemoteChange(sync: WindowSync, changed: readonly string[], digest: string): void {
    const overlays = changed.filter((name) => name !== 'place' && name in LECTURE_SYNC_PARSERS);
    this.put({
      ...Object.fromEntries(overlays.map((name) => [name, sync.value(name)])),
      others: othersOf(sync, digest),
      hasPresenter:
        this.address.role === 'audience' && [...sync.peers().values()].some(({ role }) => role === 'presenter'),
    });
    if (changed.includes('place')) this.player.follow(sync.value('place') as StepPosition);
    if (changed.includes('show') || changed.includes('timer')) this.save();
    if (changed.includes('light')) this.store.setSettings({ lightSlides: sync.value('light') === true });
    if (changed.includes('chapter')) this.turnTo(startOfChapter(String(sync.value('chapter'))));
    if (changed.includes('editing') && sync.value('editing') && this.address.role === 'presenter') {
      sync.set({ editing: false });
      this.edit();
    }
    if (changed.includes('edited')) this.turnTo(parseLectureAddress(String(sync.value('edited'))));
  }

  /** The windows switch to a new sync channel, so that neither one applies a stale position from the other. */
  private turnTo(target: Pick<LectureAddress, 'source' | 'stepId'> | null): void {
    if (target === null || this.isOver) return;
    this.isOver = true;
    const [token, count = '0'] = this.channel?.split('-turn') ?? [];
    const channel = token === undefined ? null : `${token}-turn${Number(count) + 1}`;
    const there = { ...target, time: null, now: null, until: null, channel, role: this.address.role };
    const { show, timer } = this.current;
    const lecture = { show: { ...show, focus: null, qr: false }, timer };
    // An edit replaces the history entry, or Back would take just one window to the outdated lecture.
    this.environment.openLecture?.(serializeLectureAddress(there), { lecture }, target.source.type !== 'chapter');
  }

  /** Edits the current slide. The dialog shows its notes, so it opens in the presenter window if there is one. */
  readonly edit = () => {
    this.stop();
    if (!this.current.hasPresenter) return this.environment.openEditor?.();
    this.sync?.set({ editing: true });
    this.environment.focusOther?.();
  };

  /** Moves every window to the edited lecture at this URL hash. */
  readonly openEdited = (edited: string) => {
    this.sync?.set({ edited });
    this.turnTo(parseLectureAddress(edited));
  };

  /** Called for a move past the last step, or before the first. */
  private end(direction: -1 | 1): void {
    this.environment.onEnd?.(direction);
    const chapter = direction > 0 ? this.plan.next?.id : this.plan.before && `${this.plan.before}/${END}`;
    if (chapter === undefined || this.environment.openLecture === undefined) return;
    this.sync?.set({ chapter });
    this.turnTo(startOfChapter(chapter));
  }

  // Keys and buttons

  /** Closes any panel and starts the timer if needed. Then calls `move`, or just unblanks the screen if it's black. */
  private step(move: () => unknown): void {
    this.store.showPanel(null);
    if (this.current.timer.since === null) this.restartTimer();
    if (this.current.show.black) this.setShow({ black: false });
    else move();
  }

  /** If the presenter changed the cluster, Next plays the consequences one at a time and then resets the slide. */
  private whatIfMove(): NextMove | null {
    const { store, player } = this;
    const { index, turn } = player.position();
    const slide = this.plan.steps[index];
    if (!this.isImprovised() || !showsStage(slide)) return null;
    const { session, playback } = store.getState();
    const from = store.time();
    const next = takesMoves(session.trace) ? nextConsequence(session.run as Run, slide, this.plan.steps, from) : null;
    if (next === null) return { type: 'lecture', run: () => player.goTo(index, turn) };
    const { run, until, isWrite } = next;
    const play = () => {
      const skipsAhead = playback.playing || store.isMotionReduced();
      store.select(null);
      store.show(run, skipsAhead ? until : from);
      const rate = Math.max(SLOWEST_RATE, (until - from) / MILLISECOND / CONSEQUENCE_MS);
      if (!skipsAhead) store.playTo({ until, rate, passesViolations: true });
    };
    return { type: isWrite ? 'write' : 'consequence', run: play };
  }

  /**
   * Ends an animation that leads to a question or to its answer, without going on. The class needs its chance to vote,
   * and an answer's caption appears only at the end.
   */
  private finishingMove(): NextMove | null {
    const { player } = this;
    const { index, goal, turn } = player.position();
    const { steps } = this.plan;
    if (goal !== null) {
      const waits = goal > index && (steps[index].isQuestion || steps[goal].isQuestion);
      return waits ? { type: 'slide', slide: steps[goal], run: player.finish } : null;
    }
    // The answer has appeared, but only a moment ago, and its effects are still playing.
    const from = player.progress.getSnapshot().motion?.from;
    if (!from?.isQuestion || from.id !== steps[index - 1]?.id || this.store.isMotionReduced()) return null;
    return { type: 'slide', slide: steps[index], run: () => player.goTo(index, turn) };
  }

  readonly nextMove = (): NextMove => {
    if (this.current.show.black) return { type: 'unblank', run: () => this.setShow({ black: false }) };
    const move = this.pollMove?.() ?? this.whatIfMove() ?? this.finishingMove();
    if (move !== null) return move;
    const slide = slideAfterNext(this.player, this.playback);
    return slide ? { type: 'slide', slide, run: this.player.next } : { type: 'end', run: () => this.end(1) };
  };

  readonly goTo = (index: number) => this.step(() => this.player.goTo(index));

  /** Pauses playback. If it was heading to a step, this jumps to the slide whose caption is showing. */
  readonly stop = () => {
    const { place } = this.current;
    if (place.goal === null) this.store.pause();
    else this.player.goTo(shownIndex(this.plan.steps, place), place.turn);
  };

  readonly controls: LectureControls = {
    next: () => this.step(() => this.nextMove().run()),
    back: () => this.step(() => this.player.back() || this.end(-1)),
    again: () => this.step(() => this.player.again()),
    undo: () => this.undo(),
    first: () => this.goTo(0),
    last: () => this.goTo(this.plan.steps.length - 1),
    black: () => this.setShow({ black: !this.current.show.black }),
    light: () => {
      const light = !this.store.getState().settings.lightSlides;
      this.store.setSettings({ lightSlides: light });
      this.sync?.set({ light });
    },
    presenter: () => this.openOther(),
    focus: () => this.enlarge(),
    laser: () => this.take('laser'),
    ink: () => this.take('ink'),
    wipe: () => this.share({ ink: [] }),
    qr: () => this.setShow({ qr: !this.current.show.qr }),
    close: () => {
      const { tool, show, improvised, place } = this.current;
      if (tool !== null) this.take(tool);
      if (show.qr) this.setShow({ qr: false });
      if (improvised && tool === null && !show.qr) this.player.goTo(place.index, place.turn);
    },
  };

  /** Undoes the presenter's last move. */
  private undo(): void {
    if (!this.isImprovised()) return;
    const { index, turn } = this.current.place;
    const move = readersLastMove(this.store.getState().session.run);
    this.store.undo();
    // A window without the undo history can only remove the move, which doesn't bring back the rest of the script.
    const start = move && runBefore(this.plan.steps[index].run, move.from);
    const isCutShort = start && this.runs.isSame(this.store.getState().session.run, start);
    // A move that interrupted the slide's animation was made before the slide's own time.
    const isEarly = !this.isImprovised() && this.store.time() < this.plan.steps[index].time;
    if (isCutShort || isEarly) this.player.goTo(index, turn);
  }

  /** Opens the window for the presenter, or for the audience. */
  private openOther(): void {
    const { address, environment } = this;
    // Finish playing the current step, because the new window opens at a fixed time and can't join midway.
    if (this.current.place.goal !== null) this.store.finishPlayRequest();
    if (this.sync === null) {
      this.channel ??= environment.token();
      this.connect().catch(() => undefined);
      this.save();
    }
    const role = address.role === 'audience' ? 'presenter' : 'audience';
    environment.openWindow(this.addressNow(role), `raftarium-${role}-${this.channel?.split('-turn')[0]}`);
  }

  /** Toggles zooming in on the selected server, or on the leader if none is selected. */
  private enlarge(): void {
    const { selection } = this.store.getState().view;
    const { focus } = this.current.show;
    const chosen = selection?.type === 'server' ? selection.id : null;
    const leader = this.store.frame().servers.find(({ role, status }) => role === 'leader' && status === 'up');
    const id = chosen ?? leader?.id ?? 1;
    this.setShow({ focus: focus === null || (chosen !== null && focus !== id) ? id : null });
  }

  /** Toggles a pointer tool. */
  private take(tool: 'laser' | 'ink'): void {
    const { tool: held } = this.current;
    if (tool === 'laser' && held === 'laser') this.share({ laser: null });
    this.put({ tool: held === tool ? null : tool });
  }

  /** Updates the position after another window has moved; the store syncs separately. */
  readonly follow = (place: StepPosition) => {
    const { index } = this.current.place;
    this.player.follow(place);
    if (place.index !== index && this.current.ink.length > 0) this.share({ ink: [] });
  };

  /** Applies overlays from another window. */
  readonly applyOverlays = (fields: Partial<LectureOverlays>) => {
    this.put(fields);
    this.sync?.set({ ...fields });
    if (fields.show !== undefined || fields.timer !== undefined) this.save();
  };

  /** Updates the current step when animation frames aren't firing, such as in a hidden window. */
  readonly look = () => {
    this.store.stopIfArrived();
    this.player.syncWithPlayhead();
  };

  /** Moves the laser pointer, or hides it if `laser` is null. */
  readonly point = (laser: SlidePoint | null) => {
    if (laser !== null && this.store.now() - this.laserAt < LASER_INTERVAL) return;
    this.laserAt = this.store.now();
    this.put({ laser });
    this.sync?.set({ laser });
  };

  /** Adds a stroke, or replaces the last one while it is being drawn. */
  readonly draw = (stroke: PenStroke, begins: boolean) => {
    const { ink } = this.current;
    const before = begins ? ink.slice(1 - MAX_PEN_STROKES) : ink.slice(0, -1);
    this.put({ ink: [...before, stroke.slice(0, MAX_STROKE_POINTS)] });
    this.sync?.set({ ink: this.current.ink });
  };

  /** Sets the function that says what Next does about a class's poll, if anything. Pass null to remove it. */
  readonly divert = (pollMove: (() => NextMove | null) | null) => {
    this.pollMove = pollMove;
    for (const listener of this.listeners) listener();
  };

  /** Changes whenever the class does, which can change what Next does. */
  readonly diversion = () => this.pollMove;

  readonly setPhones = (phones: LectureState['phones']) => {
    this.put({ phones });
    this.sync?.set({ phones });
  };

  /** Plays the outcome of one answer to the slide's question. */
  readonly choose = (option: number) => this.step(() => this.player.choose(option));

  /** Records the results of all of a question's rounds, after a show of hands. */
  readonly setHands = (question: string, rounds: readonly PollTally[]) =>
    this.setShow({ hands: { ...this.current.show.hands, [question]: rounds } });

  /** Makes the polls belong to this sitting of a class, and forgets the votes and choices of any other. */
  readonly enterSitting = (sitting: string) => {
    const { show } = this.current;
    if (show.sitting === undefined) {
      // A window that has just opened must not replace the other window's polls with its empty ones.
      this.put({ show: { ...show, sitting } });
      this.save();
    } else if (show.sitting !== sitting) {
      this.setShow({ sitting, hands: {}, polls: {} });
      const { index, turn } = this.player.position();
      // In place of a wrong choice's outcome, the slide would show the right answer, so go back to the question.
      if (turn !== undefined) this.player.goTo(index === turn.index + 1 && turn.detour !== null ? turn.index : index);
    }
  };

  readonly closePolls = () => {
    for (const [question, phase] of Object.entries(this.current.show.polls))
      if (phase?.isOpen) this.setPoll(question, { ...phase, isOpen: false });
  };

  readonly setPoll = (question: string, phase: PollPhase) => {
    if (this.isOver) return;
    if (this.current.timer.since === null) this.restartTimer();
    this.setShow({ polls: { ...this.current.show.polls, [question]: phase } });
  };

  readonly restartTimer = () => this.share({ timer: { since: this.environment.clock() } });

  readonly dispose = () => {
    this.isOver = true;
    for (const end of this.endings) end();
    this.following?.end();
    this.sync?.close();
    this.player.dispose();
  };
}

interface FirstPlace {
  readonly index: number;
  /** The playback position. Null means the step's own time. */
  readonly time: Microseconds | null;
  /** The run with the presenter's changes, or null if there are none. */
  readonly now: AnyRun | null;
}

/** Where the lecture starts: at the URL's step, at the URL's time if it has no step, or else at the first step. */
function firstPlace(
  { steps }: LecturePlan,
  { now: changed, stepId, time, until }: LectureAddress,
  { decodeRun }: LinkCodec,
): FirstPlace {
  const decoded = changed === null ? null : decodeRun(changed);
  const now = decoded?.ok ? decoded.value : null;
  // Generated steps are numbered differently from one release to the next, so only the time identifies one.
  const isGenerated = until !== null;
  if (time !== null && (stepId === null || isGenerated)) {
    // A what-if stays on the slide where it left the script, however long it plays.
    const onScript = now === null ? time : Math.min(time, earliestDivergenceTime(steps[0].run, now));
    const index = slideIndexAt(steps, onScript);
    return { index, time: steps[index].time <= time ? time : null, now };
  }
  const named = steps.findIndex(({ id }) => id === stepId);
  const found = named < 0 && stepId === END ? steps.length - 1 : named;
  return { index: Math.max(0, found), time: found >= 0 ? time : null, now };
}

/** The step ID that stands for the last step in a URL. */
const END = 'end';

const readChapter = (value: unknown) =>
  typeof value === 'string' && /^[a-z0-9-]{1,60}(\/end)?$/.test(value) ? value : undefined;

/** @param name a chapter's ID, or `ID/end` for its last step */
function startOfChapter(name: string): Pick<LectureAddress, 'source' | 'stepId'> {
  const [id, stepId = null] = name.split('/');
  return { source: { type: 'chapter', id }, stepId };
}

const readEdited = (value: unknown) => (typeof value === 'string' ? value : undefined);

const readBoolean = (value: unknown) => (typeof value === 'boolean' ? value : undefined);

function othersOf(sync: WindowSync, digest: string): LectureState['others'] {
  const peers = [...sync.peers().values()];
  if (peers.length === 0) return 'none';
  return peers.every((peer) => peer.digest === digest) ? 'same' : 'apart';
}

function readSaved(savedState: unknown): { readonly show: LectureOverlayState; readonly timer: LectureTimer } {
  const lecture = isRecord(savedState) ? savedState.lecture : null;
  const show = isRecord(lecture) ? parseLectureOverlays(lecture.show) : undefined;
  const timer = isRecord(lecture) ? (LECTURE_SYNC_PARSERS.timer(lecture.timer) as LectureTimer | undefined) : undefined;
  return { show: show ?? NO_LECTURE_OVERLAYS, timer: timer ?? { since: null } };
}

// Encodes runs as link text, with caching, and compares runs by that text.

function runTexts(encodeRun: (run: AnyRun) => string) {
  const texts = new WeakMap<AnyRun, string>();
  const bares = new WeakMap<AnyRun, AnyRun>();
  const textOf = (run: AnyRun): string => {
    const known = texts.get(run) ?? encodeRun(run);
    texts.set(run, known);
    return known;
  };
  /** Strips a run's bookmarks before it's compared, because they don't affect the simulation. */
  const bare = (run: AnyRun): AnyRun => {
    const known = bares.get(run) ?? (run.bookmarks === undefined ? run : withBookmarks(run, []));
    bares.set(run, known);
    return known;
  };
  return { textOf, isSame: (a: AnyRun, b: AnyRun): boolean => a === b || textOf(bare(a)) === textOf(bare(b)) };
}
