/** The errors of links and files, as English sentences and as codes for translation. */
import { MAX_JSON_DEPTH } from '../utils';

const SENTENCES = {
  tooLong: 'This is too long to be a run.',
  notALink: 'This link holds characters that no link to a run holds.',
  damaged: 'This link is damaged: a part of it is missing or was changed.',
  newer: 'This run was made by a newer version of Raftarium.',
  notJson: 'This is not JSON.',
  tooDeep: `This JSON is nested more than ${MAX_JSON_DEPTH} levels deep.`,
  comment: 'This file has a comment, which JSON does not allow. Remove it.',
  colorCodes: 'This file contains terminal color codes. Save it again with colors turned off.',
  neither: 'This is neither a run in JSON nor a link to one.',
  noRun: 'This link names no run.',
  noTime: 'The instant in this link is not a time.',
  trace: 'This is the trace of a run, from which the run cannot be opened: the run itself is another file.',
} as const;

/** `notText` and `longScenario` are found while reading a file, before anything is parsed. */
type LinkErrorCode = keyof typeof SENTENCES | 'invalid' | 'notText' | 'longScenario';

/** Lines and columns start at 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

export interface RunLinkError {
  readonly code: LinkErrorCode;
  /** The full message in English. For `invalid`, it names the field. */
  readonly detail: string;
  /** Where the text stops being JSON. */
  readonly position?: TextPosition;
}

export function runLinkErrorMessage(code: keyof typeof SENTENCES, position?: TextPosition): string {
  return position ? `${SENTENCES[code]} Check line ${position.line}, column ${position.column}.` : SENTENCES[code];
}

/** Finds the code and position of an error from this folder, so that it can be translated. */
export function parseRunLinkError(error: string): RunLinkError {
  const found = (Object.keys(SENTENCES) as (keyof typeof SENTENCES)[]).find((code) =>
    error.startsWith(SENTENCES[code]),
  );
  const [, line, column] = /line (\d+), column (\d+)/.exec(error) ?? [];
  const position = found === 'notJson' && line ? { line: Number(line), column: Number(column) } : undefined;
  return { code: found ?? 'invalid', detail: error, position };
}
