export { CHAPTERS, chapterTextsId, findChapter } from './catalog';
export {
  type Chapter,
  type ChapterFigure,
  type ChapterLook,
  type SideBySideRun,
  type StepCaptionValues,
  type StepMatcher,
  TEACHABLE_PICTURE_SYMBOLS,
  type TeachablePictureSymbol,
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
export {
  type DiagramLanePeriod,
  type DiagramLaneState,
  type DiagramMark,
  type DiagramMessage,
  diagramTextKeys,
  type ProtocolDiagram,
} from './protocol-diagram';
