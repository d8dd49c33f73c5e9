/**
 * Separates records that were joined into one line, because pasting lost the line ends or a power cut left zeros
 * between them.
 */

const TIME = String.raw`\d\d:\d\d:\d\d`;
const LEVEL = String.raw`\[?(?:TRACE|DEBUG|INFO|WARN|ERR|FATAL|info|warn|error|debug|notice)|[DINWEC] \| |\[ \d+ \]`;

/** How records begin, from the outermost prefix inwards. The first kind that occurs twice separates them. */
const RECORD_STARTS: readonly RegExp[] = [
  /[A-Z][a-z]{2} +\d{1,2} \d\d:\d\d:\d\d(?:\.\d+)? [\w.-]+ [\w.@/-]+\[\d+\]: /g,
  new RegExp(
    String.raw`(?<!["=[])(?:raft|\[)?20\d\d[-/.]\d\d[-/.]\d\d[T ]${TIME}\S*(?: [+-][\d:]+\])?\s+(?:${LEVEL})`,
    'g',
  ),
];

export function splitJoinedRecords(line: string): string[] {
  const parts = line.includes('\0\0') ? line.split(/\0{2,}/) : [line];
  // A number that is followed by zeros and more text may have lost digits.
  const whole = parts.filter((part, i) => !/\d$/.test(part) || (parts[i + 1] ?? '').trim() === '');
  return whole.flatMap((part) => (/\}\s*\{"/.test(part) ? part.split(/(?<=\})\s*(?=\{")/) : textRecordsIn(part)));
}

function textRecordsIn(text: string): string[] {
  // Exports quote the lines that they hold.
  if (/^[\s,]*(?:\[\s*)?[{"]/.test(text)) return [text];
  for (const start of RECORD_STARTS) {
    const cuts = [...text.matchAll(start)].map(({ index }) => index).slice(1);
    if (cuts.length > 0) return [0, ...cuts].map((from, i) => text.slice(from, cuts[i]).trim());
  }
  return [text];
}
