/** A line in a file, where `file` is the file's index in the report. */
export interface LogLineReference {
  readonly file: number;
  readonly line: number;
}

export interface LogFilePosition extends LogLineReference {
  /** The time in milliseconds, since 1970 if the files have dates. */
  readonly at: number | null;
}

/** The lines that a finding cites. Every finding has at least one. */
export type EvidenceLines = readonly [LogLineReference, ...LogLineReference[]];

const MAX_PROOF_LINES = 24;

/**
 * Removes duplicate lines and sorts the rest by file and line. Pass the most important lines first, because the list
 * may be truncated.
 */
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

export const limitEvidenceLines = <T>(lines: readonly T[]): readonly T[] => lines.slice(0, MAX_PROOF_LINES);

export const logFilePositionOf = ({ file, line, at }: LogFilePosition): LogFilePosition => ({ file, line, at });
