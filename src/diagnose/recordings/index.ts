export { decodeRecording, type RecordingDecodeResult, RecordingDecoder } from './decoder';
export { FILE_SNIFF_LENGTH, looksLikeRecording, stripCodeFences } from './detect-file-type';
export { MultiRunRecordingReader, type RecordedRuns } from './multi-run-reader';
export { type ExpectedFieldValue, formatRecordingParseError, type RecordingParseError } from './parse-error';
export type { ServerStatePatch } from './recorded-step';
export { isMitLabRecording, MAX_RECORDING_BYTES, type Recording } from './recording';
export type { RecordingCoverage } from './recording-coverage';
export { traceOfRecording } from './recording-to-trace';
