export { CHAPTERS, findChapter } from './catalog';
export type {
  Chapter,
  ChapterLook,
  SideBySideRun,
  StepCaptionValues,
  StepMatcher,
} from './chapter-types';
export { ClusterAtStep } from './cluster-at-step';
export {
  captionValuesAt,
  clusterAtStep,
  type LocatedStep,
  locateSteps,
  raftGroupOfStep,
  runOfChapterAct,
  sideBySideRunsOfAct,
  stepToOpenInSandbox,
  tryItValuesAt,
} from './locate-steps';
