export type { RecordingCoverage } from './coverage';
export { createRecordingDecoder, type DecodeResult, decodeTrace, type RecordingDecoder } from './decoder';
export { DETECTION_HEAD_LENGTH, detectEncoding, isRecording, stripCodeFences } from './detect-file-type';
export { createMultiRunReader, type MultiRunReader, type RecordedRuns } from './multi-run-reader';
export { type ExpectedFieldValue, formatParseError, type RecordingParseError } from './parse-error';
export type { ServerPatch } from './recorded-step';
export { isLabRecording, type Recording } from './recording';
export { traceOfRecording } from './recording-to-trace';
