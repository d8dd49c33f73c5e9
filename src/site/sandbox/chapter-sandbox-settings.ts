import type { StageView } from '../../picture/stage/stage-view';
import type { Step } from '../../steps/step';

/** What the sandbox keeps of a story, so that the cluster looks the same and stays where it was. */
export interface ChapterSandboxSettings {
  readonly view: StageView;
  /** Its sentence is shown until the reader acts. */
  readonly step?: Step;
}

/** The cluster of the first page or of a tour, which stores words. */
export const IN_WORDS: ChapterSandboxSettings = {
  view: { arrangement: 'ring', without: ['keys'], expectsClient: true },
};
