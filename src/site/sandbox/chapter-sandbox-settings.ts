import type { StageView } from '../../picture/stage/stage-view';
import type { Step } from '../../steps/step';

/** The settings that the sandbox takes from a story, so that the cluster looks the same and doesn't move. */
export interface ChapterSandboxSettings {
  readonly view: StageView;
  /** The step at which the reader took over. Its caption is shown until they act. */
  readonly step?: Step;
}

/**
 * The settings for a cluster from the home page or a lesson, whose entries show only the value written, not the key.
 */
export const IN_WORDS: ChapterSandboxSettings = {
  view: { arrangement: 'ring', without: ['keys'], expectsClient: true },
};
