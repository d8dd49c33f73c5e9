import type { StageView } from '../../picture/stage/stage-view';

/** What the sandbox keeps of a chapter, so that the cluster looks the same and stays where it was. */
export interface ChapterSandboxSettings {
  readonly view: StageView;
}
