/**
 * Separates records that were joined into one line, because pasting lost the line breaks or a power failure left null
 * bytes between them.
 */

const TIME = String.raw`\d\d:\d\d:\d\d`;
const LEVEL = String.raw`\[?(?:TRACE|DEBUG|INFO|WARN|ERR|FATAL|info|warn|error|debug|notice)|[DINWEC] \| |\[ \d+ \]`;

/**
 * Patterns for the start of a record, from the outermost prefix inward. The first one that matches twice is used to
 * split the line.
 */
const RECORD_STARTS: readonly RegExp[] = [
  /[A-Z][a-z]{2} +\d{1,2} \d\d:\d\d:\d\d(?:\.\d+)? [\w.-]+ [\w.@/-]+\[\d+\]: /g,
  new RegExp(
    String.raw`(?<!["=[])(?:raft|\[)?20\d\d[-/.]\d\d[-/.]\d\d[T ]${TIME}\S*(?: [+-][\d:]+\])?\s+(?:${LEVEL})`,
    'g',
  ),
];

export function splitJoinedRecords(line: string): string[] {
  const parts = line.includes('\0\0') ? line.split(/\0{2,}/) : [line];
  // Where null bytes separate two records, drop the first if it ends in a digit, because the number may be truncated.
  const whole = parts.filter((part, i) => !/\d$/.test(part) || (parts[i + 1] ?? '').trim() === '');
  return whole.flatMap((part) => (/\}\s*\{"/.test(part) ? part.split(/(?<=\})\s*(?=\{")/) : textRecordsIn(part)));
}

function textRecordsIn(text: string): string[] {
  // Don't split JSON or CSV exports, which quote whole log lines.
  if (/^[\s,]*(?:\[\s*)?[{"]/.test(text)) return [text];
  for (const start of RECORD_STARTS) {
    const cuts = [...text.matchAll(start)].map(({ index }) => index).slice(1);
    if (cuts.length > 0) return [0, ...cuts].map((from, i) => text.slice(from, cuts[i]).trim());
  }
  return [text];
}
