/** The types for an embed's state apart from its run, and for the operations on it. */
import type { StoreApi } from 'zustand/vanilla';
import type { ExercisePlayer } from '../../activities/exercise/exercise-player';
import type { EmbedOptions } from '../../engine/share/embed-options';
import type { StepPlayer } from '../../steps/step-player';
import type { AppStore } from '../../store';
import type { EmbedContent } from './content/embed-content-types';
import type { EmbedVisibility } from './playback/visibility';

export interface EmbedState {
  readonly options: EmbedOptions;
  readonly content: EmbedContent;
  /** Plays the story, or the bookmarks of the run; null if there is neither. */
  readonly player: StepPlayer | null;
  /** Runs a prediction challenge or a level. Null for any other content, including puzzles and code exercises. */
  readonly exercisePlayer: ExercisePlayer | null;
  /** Whether autoplay stopped after five seconds and is waiting for the reader. */
  readonly resting: boolean;
  /** Whether the embed's first content failed to download. */
  readonly missing: boolean;
  /** URL parameters that look like misspellings of known ones. */
  readonly misspelt: readonly string[];
}

export interface EmbedModel {
  readonly store: AppStore;
  /** Sends an event to the host page. Does nothing until `setEmitter` has been called. */
  emit(event: string, fields?: object): void;
  /** Reports an error or a message to the host page. */
  fail(error: unknown): void;
  /** Sets the function that sends events. */
  setEmitter(tell: EmbedModel['emit']): void;
  readonly visibility: EmbedVisibility;
  state(): EmbedState;
  readonly subscribe: StoreApi<EmbedState>['subscribe'];
  set(fields: Partial<EmbedState>): void;
  /** Loads an exercise, such as a challenge or a level, by its ID and shows it. Rejects if a download fails. */
  loadChallenge(challenge: string, seed: number): Promise<void>;
  /** Shows different content, paused at its starting time. */
  show(content: EmbedContent): void;
  /**
   * Goes to the next or previous step. Goes to a key moment instead if there are no steps, or if the steps are
   * bookmarks and the reader has changed the run. Returns false if it can't move, as during a challenge.
   */
  step(direction: -1 | 1): boolean;
  /** Goes to a step. Returns false if it does not exist. */
  goToStep(id: string): boolean;
  setSpeed(speed: EmbedOptions['speed']): void;
  play(): void;
  toggle(): void;
  /** The synced copies; null if the embed is not synced. */
  copies: SyncedEmbeds | null;
  /** Whether the lecture view is open, in which case it handles the keyboard. */
  inLecture: boolean;
  /** Closes the lecture view, because the synced embeds have left it. */
  leaveLecture?: () => void;
  /** Whether the run is still the one that was loaded, or another run that the steps play. */
  isUntouched(): boolean;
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
