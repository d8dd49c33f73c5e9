/** An embed's state apart from its run: the current options, the loaded content, and playback. */

import { createStore } from 'zustand/vanilla';
import type { ExercisePlayer } from '../../activities/exercise/exercise-player';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../engine/share/embed-options';
import type { StepPlayer } from '../../steps/step-player';
import type { AppStore } from '../../store';
import type { EmbedBookmarks, EmbedContent } from './content/embed-content-types';
import { createEmbedStore, fetchEmbedContent, showEmbedContent } from './content/load-content';
import type { EmbedVisibility } from './playback/visibility';

export interface EmbedState {
  readonly options: EmbedOptions;
  readonly content: EmbedContent;
  /** Plays the story, or the bookmarks of the run; null if there is neither. */
  readonly player: StepPlayer | null;
  /** Runs a prediction challenge or a level. Null for any other content, including puzzles and code exercises. */
  readonly exercisePlayer: ExercisePlayer | null;
  /** Whether the run is playing, or only waiting at a bookmark until its caption has been read. */
  readonly playing: boolean;
  /** Whether autoplay stopped after five seconds and is waiting for the reader. */
  readonly resting: boolean;
  /** Whether the embed's first content failed to download. */
  readonly missing: boolean;
  /** URL parameters that look like misspellings of known ones. */
  readonly misspelt: readonly string[];
}

/** The other embeds with the same `sync` value. */
export interface SyncedEmbeds {
  /** Whether this embed decides how time passes for the others. */
  drivesPlayback(): boolean;
  /** Whether there are others. */
  hasOthers(): boolean;
  /** Whether this embed has joined others and shows their state. */
  hasJoined(): boolean;
  /** Changes the store without broadcasting the changes. Afterward, the store shows the shared state again. */
  quietly(work: () => void): void;
  /**
   * The URL hash of the lecture that the others are in. Null if they've left it, and undefined if none was reported.
   */
  lecture(): string | null | undefined;
  /**
   * Moves all synced embeds into the lecture with this URL hash, or out of their lecture if it's null. Does nothing in
   * an audience embed.
   */
  sendLecture(address: string | null): void;
  /** Listeners that are called when another embed sends its playback time, unless this is an audience embed. */
  readonly positionListeners: Set<() => void>;
}

export type EmbedModel = ReturnType<typeof createEmbedModel>;

export function createEmbedModel(visibility: EmbedVisibility, options: EmbedOptions, content: EmbedContent) {
  const store = createEmbedStore(visibility, options, content);
  const drivesPlayback = (): boolean => embed.copies?.drivesPlayback() ?? true;
  const {
    getState: state,
    setState: set,
    subscribe,
  } = createStore<EmbedState>(() => ({
    options,
    content,
    exercisePlayer: ask(store, content),
    player: startStepPlayer(store, content, drivesPlayback),
    playing: store.getState().playback.playing,
    resting: false,
    missing: false,
    misspelt: [],
  }));
  const failed = new Set<string>();
  let shown = store.getState().session.run;
  /** Whether the reader has left the run unchanged. A chapter that switches to another of its runs isn't a change. */
  const isUntouched = () => {
    const { run } = store.getState().session;
    return run === shown || (state().player?.steps.some((step) => step.run === run) ?? false);
  };
  /** Stops playing from bookmark to bookmark. Null if the embed isn't doing that. */
  let stopTelling: (() => void) | null = null;
  const updatePlaying = () => {
    const playing = stopTelling !== null || store.getState().playback.playing;
    if (playing !== state().playing) set({ playing });
  };
  store.subscribe(updatePlaying);
  const tell = (bookmarks: EmbedBookmarks, player: StepPlayer, holdsFirst: boolean) => {
    stopTelling ??= bookmarks.tell(store, player, {
      until: state().content.until,
      holdsFirst,
      applies: () => !embed.inLecture,
      onStop: (hasEnded) => {
        stopTelling = null;
        updatePlaying();
        if (hasEnded) embed.emit('ended');
      },
    });
    updatePlaying();
  };
  const embed = {
    store,
    visibility,
    /** Sends an event to the host page. It does nothing until the bridge to that page replaces it. */
    emit: (_event: string, _fields?: object): void => undefined,
    /** Reports an error or a message to the host page. */
    fail: (error: unknown): void => {
      const sentence = embedErrorMessage(error);
      // Several components may report the same failed download.
      if (typeof error === 'object' && failed.has(sentence)) return;
      failed.add(sentence);
      embed.emit('error', { error: sentence });
    },
    /** The synced copies; null if the embed is not synced. */
    copies: null as SyncedEmbeds | null,
    /** Whether the lecture view is open, in which case it handles the keyboard. */
    inLecture: false,
    /** Closes the lecture view, because the synced embeds have left it. */
    leaveLecture: undefined as (() => void) | undefined,
    state,
    subscribe,
    set,
    /** Shows different content, paused at its starting time. */
    show: (next: EmbedContent): void => {
      stopTelling?.();
      state().player?.dispose();
      state().exercisePlayer?.dispose();
      showEmbedContent(store, state().options, next);
      const player = startStepPlayer(store, next, drivesPlayback);
      shown = store.getState().session.run;
      set({ content: next, resting: false, player, exercisePlayer: ask(store, next) });
    },
    /** Loads an exercise, such as a challenge or a level, by its ID and shows it. Rejects if a download fails. */
    loadChallenge: async (challenge: string, seed: number): Promise<void> =>
      embed.show(await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge, seed })),
    /**
     * Goes to the next or previous step. Goes to a key moment instead if there are no steps, or if the steps are
     * bookmarks and the reader has changed the run. Returns false if it can't move, as during a challenge.
     */
    step: (direction: -1 | 1): boolean => {
      const { player, exercisePlayer } = state();
      // Looking ahead would reveal the answer.
      if (exercisePlayer !== null) return false;
      stopTelling?.();
      // Once the reader has changed the run, stepping ignores the bookmarks, which would discard those changes.
      if (player !== null && (state().content.story !== null || isUntouched()))
        return direction > 0 ? player.next() : player.back();
      const before = store.time();
      store.stepMark(direction);
      return store.time() !== before;
    },
    /** Goes to a step. Returns false if it does not exist. */
    goToStep: (id: string): boolean => {
      const { player } = state();
      const index = player?.steps.findIndex((step) => step.id === id) ?? -1;
      if (player === null || index < 0) return false;
      stopTelling?.();
      player.goTo(index);
      return true;
    },
    setSpeed: (speed: EmbedOptions['speed']) => {
      if (speed === 'auto') store.setAuto(true);
      else store.setRate(speed);
      set({ options: { ...state().options, speed } });
    },
    /** @param isUnasked whether the reader may not have read the current caption yet, as with autoplay */
    play: (isUnasked = false): void => {
      const { exercisePlayer, player, content } = state();
      if (exercisePlayer !== null) {
        if (exercisePlayer.state().phase === 'revealed') exercisePlayer.watch();
        return;
      }
      set({ resting: false });
      if (player !== null && content.story !== null && isUntouched()) {
        if (!player.next()) player.goTo(0);
        return;
      }
      const { from, until, bookmarks } = content;
      const startsOver = until !== null && isUntouched() && store.time() >= until;
      if (startsOver) store.seek(from);
      const isTold = player !== null && bookmarks !== null && isUntouched() && showsCaptions(state().options, player);
      if (isTold) tell(bookmarks, player, isUnasked || startsOver);
      else store.play();
    },
    pause: (): void => {
      stopTelling?.();
      store.pause();
    },
    toggle: (): void => {
      if (state().playing) {
        embed.pause();
        store.hold();
      } else embed.play();
    },
    isUntouched,
  };
  return embed;
}

export const showsNarration = ({ narration, views }: EmbedOptions): boolean =>
  views.includes('why') || (views.includes('cluster') && narration !== 'off');

const showsCaptions = (options: EmbedOptions, { steps }: StepPlayer): boolean =>
  showsNarration(options) && steps.some(({ sentence }) => sentence.text !== '');

/** Creates the player for the chapter or the bookmarks, at the step or time that the options specify. */
function startStepPlayer(
  store: AppStore,
  { story, bookmarks, time }: EmbedContent,
  drivesPlayback: () => boolean,
): StepPlayer | null {
  if (story === null) return bookmarks?.createPlayer(store, bookmarks.steps, drivesPlayback) ?? null;
  const player = story.createPlayer(store, drivesPlayback);
  if (store.time() !== time) store.seek(time);
  return player;
}

/** The error message for the host. */
export const embedErrorMessage = (error: unknown): string =>
  (error instanceof Error ? error.message : String(error)).slice(0, 300);

/** Creates the player for a prediction challenge or a level. Returns null for any other content. */
function ask(store: AppStore, { challenge }: EmbedContent): ExercisePlayer | null {
  if (challenge === null || 'exercise' in challenge || 'puzzle' in challenge) return null;
  if ('level' in challenge) {
    const player = challenge.createPlayer(store, challenge.level);
    // A level skips ahead to its first decision, while a challenge is already paused at its question.
    player.skip();
    return player;
  }
  return challenge.createPlayer(store, challenge);
}
