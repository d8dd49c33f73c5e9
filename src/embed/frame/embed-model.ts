/** An embed's state apart from its run: the current options, the loaded content, and playback. */

import { createStore } from 'zustand/vanilla';
import type { ExercisePlayer } from '../../activities/exercise/exercise-player';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../engine/share/embed-options';
import type { StepPlayer } from '../../steps/step-player';
import type { AppStore } from '../../store';
import type { EmbedContent } from './content/embed-content-types';
import { createEmbedStore, fetchEmbedContent, showEmbedContent } from './content/load-content';
import type { EmbedModel, EmbedState } from './embed-state-types';
import type { EmbedVisibility } from './playback/visibility';

export function createEmbedModel(
  visibility: EmbedVisibility,
  options: EmbedOptions,
  content: EmbedContent,
): EmbedModel {
  const store = createEmbedStore(visibility, options, content);
  const drivesPlayback = () => embed.copies?.drivesPlayback() ?? true;
  const {
    getState: state,
    setState: set,
    subscribe,
  } = createStore<EmbedState>(() => ({
    options,
    content,
    exercisePlayer: ask(store, content),
    player: startStepPlayer(store, content, drivesPlayback),
    resting: false,
    missing: false,
    misspelt: [],
  }));
  let emit: EmbedModel['emit'] = () => undefined;
  const failed = new Set<string>();
  let shown = store.getState().session.run;
  /** Whether the reader has left the run unchanged. A chapter that switches to another of its runs isn't a change. */
  const isUntouched = () => {
    const { run } = store.getState().session;
    return run === shown || (state().player?.steps.some((step) => step.run === run) ?? false);
  };
  const embed: EmbedModel = {
    store,
    visibility,
    emit: (event, fields) => emit(event, fields),
    fail: (error) => {
      const sentence = embedErrorMessage(error);
      // Several components may report the same failed download.
      if (typeof error === 'object' && failed.has(sentence)) return;
      failed.add(sentence);
      embed.emit('error', { error: sentence });
    },
    setEmitter: (next) => {
      emit = next;
    },
    copies: null,
    inLecture: false,
    state,
    subscribe,
    set,
    show: (next) => {
      state().player?.dispose();
      state().exercisePlayer?.dispose();
      showEmbedContent(store, state().options, next);
      const player = startStepPlayer(store, next, drivesPlayback);
      shown = store.getState().session.run;
      set({ content: next, resting: false, player, exercisePlayer: ask(store, next) });
    },
    loadChallenge: async (challenge, seed) =>
      embed.show(await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge, seed })),
    step: (direction) => {
      const { player, exercisePlayer } = state();
      // Looking ahead would reveal the answer.
      if (exercisePlayer !== null) return false;
      // Once the reader has changed the run, stepping ignores the bookmarks, which would discard those changes.
      if (player !== null && (state().content.story !== null || isUntouched()))
        return direction > 0 ? player.next() : player.back();
      const before = store.time();
      store.stepMark(direction);
      return store.time() !== before;
    },
    goToStep: (id) => {
      const { player } = state();
      const index = player?.steps.findIndex((step) => step.id === id) ?? -1;
      if (player === null || index < 0) return false;
      player.goTo(index);
      return true;
    },
    setSpeed: (speed) => {
      if (speed === 'auto') store.setAuto(true);
      else store.setRate(speed);
      set({ options: { ...state().options, speed } });
    },
    play: () => {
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
      const { from, until } = content;
      if (until !== null && isUntouched() && store.time() >= until) store.seek(from);
      store.play();
    },
    toggle: () => (store.getState().playback.playing ? store.hold() : embed.play()),
    isUntouched,
  };
  return embed;
}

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
