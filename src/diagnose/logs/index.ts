export type { BoundedDuration } from './analysis/leadership-periods';
export type { VoteRefusalReason } from './parse/log-facts';
export { LogFileReader } from './parse/log-reader';
export { createArchiveUnpacker, type UnpackedTextSink } from './parse/unpack-archives';
export { buildLogReport, type LogReport } from './report/build-report';
export { type ReportCaveat, reportCaveats } from './report/caveats';
export type { EvidenceLines, LogFilePosition } from './report/evidence-lines';
export {
  groupFindingsByHeading,
  isFatalFinding,
  leadershipAsFinding,
  mergeWarningsByMessage,
  type ReportFinding,
} from './report/findings';
export type { RaftGroupReport } from './report/group-report';
export { recordingAroundLine } from './report/log-excerpt-to-recording';
export { type QuotedLogLine, QuotedLogLineReader } from './report/quoted-line-reader';
export { detectFileKind, explainEmptyReport, type UnsupportedFileKind } from './report/unsupported-files';
