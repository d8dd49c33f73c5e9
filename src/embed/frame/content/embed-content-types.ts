/** What an embed shows: a run, with the chapter or challenge that it belongs to. */

import type { createChallengePlayer } from '../../../activities/challenge/challenge-player';
import type { createLevelPlayer } from '../../../activities/level/level-player';
import type { ChallengeCatalogEntry, ChallengeInstance } from '../../../content/challenges';
import type { BeAServerLevel } from '../../../content/levels/level-types';
import type { ProtocolId } from '../../../engine/protocols/protocol-registry';
import type { EmbedOptions } from '../../../engine/share/embed-options';
import type { AnyRun, Microseconds } from '../../../engine/sim';
import type { Step, Story } from '../../../steps/step';
import type { StepPlayer } from '../../../steps/step-player';
import type { AppStore } from '../../../store';
import type { PuzzleLink } from '../../../store/route';
import type { UserFunctionExercise } from '../../../user-code/rules/exercises';
import type { createBookmarkPlayer } from '../playback/bookmark-player';
import type { tellBookmarks } from '../playback/tell-bookmarks';

/**
 * What could not be opened. The reader gets a message and a new cluster, except for `step`, where the content opens at
 * its beginning.
 */
export type EmbedLoadErrorKind = 'run' | 'code' | 'scenario' | 'story' | 'step' | 'challenge';

export interface EmbedStoryContent extends Story {
  /** The story's key in `STORY_CACHE`, for loading it in another language. Empty for a custom lesson. */
  readonly key: string;
  createPlayer(store: AppStore, drivesPlayback: () => boolean): StepPlayer;
  pressNext(player: StepPlayer): boolean;
}

/** The bookmarks in the visible part of a run, which serve as its steps. */
export interface EmbedBookmarks {
  readonly steps: readonly Step[];
  readonly createPlayer: typeof createBookmarkPlayer;
  readonly tell: typeof tellBookmarks;
}

export interface EmbedExerciseIdentity {
  readonly id: string;
  readonly variant: number;
  /** The URL hash that opens this exercise on the full site. */
  readonly address: string;
}

/** A level of "Be a server". */
export interface EmbedLevelContent extends EmbedExerciseIdentity {
  readonly level: BeAServerLevel;
  readonly createPlayer: typeof createLevelPlayer;
}

/** A puzzle, with the moves made so far. */
export interface EmbedPuzzleContent extends EmbedExerciseIdentity {
  readonly puzzle: PuzzleLink;
  /** The source text of a custom puzzle. */
  readonly text?: string;
}

/** A user function exercise. */
export interface EmbedCodeExerciseContent extends EmbedExerciseIdentity {
  readonly exercise: UserFunctionExercise;
  /** Starter code from the page's author, or null to use the default. */
  readonly code: string | null;
}

/** A variant of a challenge, paused at its question. */
export interface EmbedChallengeContent extends EmbedExerciseIdentity {
  readonly topic: ChallengeCatalogEntry['topic'];
  readonly logs: boolean;
  readonly client: boolean;
  readonly situation: ChallengeInstance;
  readonly createPlayer: typeof createChallengePlayer;
}

export interface EmbedContent {
  /** The options that this content was loaded from. */
  readonly what: EmbedContentOptions;
  /** The protocol to use for a new cluster. */
  readonly protocol: ProtocolId;
  /** Null for a new cluster, and for a built-in puzzle, which opens its own run. */
  readonly run: AnyRun | null;
  readonly time: Microseconds;
  readonly scenario: string | null;
  /** The time at which the visible part of the run begins. */
  readonly from: Microseconds;
  /**
   * The time at which the demonstration ends, or null if the run continues indefinitely. For a story, it's the time of
   * the last step in the run that it opens with.
   */
  readonly until: Microseconds | null;
  readonly story: EmbedStoryContent | null;
  readonly bookmarks: EmbedBookmarks | null;
  readonly challenge: EmbedChallengeContent | EmbedLevelContent | EmbedCodeExerciseContent | EmbedPuzzleContent | null;
  readonly fault: EmbedLoadErrorKind | null;
}

export type EmbedContentOptions = Pick<
  EmbedOptions,
  'protocol' | 'servers' | 'scenario' | 'story' | 'word' | 'challenge' | 'run' | 'seed' | 't' | 'from' | 'to' | 'code'
>;
