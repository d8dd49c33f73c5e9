export { CHAPTERS, chapterTextsId, findChapter } from './catalogue';
export {
  type Chapter,
  type CueCaptionValues,
  type CueFigure,
  type CueMatcher,
  type SideBySideRun,
  TEACHABLE_PICTURE_SYMBOLS,
  type TeachablePictureSymbol,
} from './chapter-types';
export { ClusterAtCue } from './cluster-at-cue';
export {
  type CuePosition,
  captionValuesAt,
  clusterAtCue,
  cueToOpenInSandbox,
  findCuePositions,
  raftGroupOfCue,
  runOfChapterAct,
  sideBySideRunsOfAct,
  tryItValuesAt,
} from './locate-cues';
export {
  type DiagramLanePeriod,
  type DiagramLaneState,
  type DiagramMark,
  type DiagramMessage,
  diagramTextKeys,
  type ProtocolDiagram,
} from './protocol-diagram';
