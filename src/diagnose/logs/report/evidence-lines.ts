/** Every finding names the lines that it rests on. */

/** A file by its number in the report, and a line in it. */
export interface LogLineReference {
  readonly file: number;
  readonly line: number;
}

export interface LogFilePosition extends LogLineReference {
  /** Milliseconds, from 1970 if the files have dates. */
  readonly at: number | null;
}

/** Never empty: without a line there is no finding. */
export type EvidenceLines = readonly [LogLineReference, ...LogLineReference[]];

/** Maximum number of lines that a finding cites. */
const MAX_PROOF_LINES = 24;

/** Each line once, in the order of the files. Put the most important first. */
export function toEvidenceLines(
  first: LogLineReference,
  ...rest: readonly (LogLineReference | null | undefined)[]
): EvidenceLines {
  const lines = new Map([first, ...rest].flatMap((one) => (one ? [[`${one.file} ${one.line}`, one] as const] : [])));
  const [head, ...tail] = [...lines.values()]
    .slice(0, MAX_PROOF_LINES)
    .map(({ file, line }) => ({ file, line }))
    .sort((a, b) => a.file - b.file || a.line - b.line);
  return [head, ...tail];
}

/** Truncates a list to the number of log lines that a finding can quote. */
export const limitEvidenceLines = <T>(lines: readonly T[]): readonly T[] => lines.slice(0, MAX_PROOF_LINES);

export const logFilePositionOf = ({ file, line, at }: LogFilePosition): LogFilePosition => ({ file, line, at });
