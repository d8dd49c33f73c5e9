/** Writes a sequence diagram for Mermaid. Its arrows are always level, so a delayed message is drawn where it ends. */
import { breakLines } from '../marks/fit-text';
import { arrowsSentIn } from './arrange-rows';
import { fateIn } from './row-texts';
import { CLIENTS, type Sequence, type SequenceArrow, type SequenceRow } from './sequence-types';

/** Mermaid's default `maxTextSize`. */
export const MAX_MERMAID_LENGTH = 50_000;

/** With Mermaid's default spacing, a diagram is very tall, and so wide that its text is too small to read in a post. */
const SPACING = '%%{init: {"sequence": {"width": 90, "actorMargin": 10, "boxMargin": 4}}}%%';
const COLUMN_WIDTH = 150;
const FONT_SIZE = 16;

/** Uses character codes for whatever Mermaid or Markdown would read as a comment, markup, math, or a directive. */
const escaped = (...lines: string[]): string =>
  lines
    .map((line) => line.replace(/[\s\p{Cc}]+/gu, ' ').trim())
    .join('\n')
    .replace(/[#;%<>&`$\\"@]|(?<=wrap|^|(?:style|classDef).*):/gis, (sign) => `#${sign.charCodeAt(0)};`)
    .replaceAll('\n', '<br/>') || '#32;';

/** One long label would widen its column all the way down the diagram. */
const wrapped = (text: string, columns = 1): string =>
  escaped(...breakLines(text, Math.max(1, columns) * COLUMN_WIDTH, FONT_SIZE));

/** Names can be any text, so participants get IDs of their own. */
const idOf = (column: number) => (column === CLIENTS ? 'Client' : `S${column}`);

export function mermaidText(sequence: Sequence, warning = ''): string {
  const { columns, sites, rows, texts, nameOf, until, hiddenServers } = sequence;
  const distance = (from: number, to: number) => Math.abs(columns.indexOf(to) - columns.indexOf(from));
  const ends = [...new Set([columns[0], columns[columns.length - 1]])].map(idOf).join(',');
  const across = (text: string) => `Note over ${ends}: ${wrapped(text, Math.max(2, columns.length / 2))}`;
  const note = (column: number, text: string) => `Note over ${idOf(column)}: ${wrapped(text)}`;
  const line = ({ from, to, request, label }: SequenceArrow, head: string, remark?: string) =>
    `${idOf(from)}${request || to === CLIENTS ? '--' : '-'}${head}${idOf(to)}: ${wrapped(remark ? texts.aside(label, remark) : label, distance(from, to))}`;
  const ending = new Set(
    rows.flatMap(({ events }) => events.flatMap((event) => (event.type === 'end' ? event.arrow : []))),
  );

  const linesOf = (row: SequenceRow): string[] => {
    if (row.band !== undefined) return row.isOpen ? [] : [across(row.band.text)];
    const sent = arrowsSentIn(row.events);
    const lines = row.events.flatMap((event) => {
      if (event.type === 'note') return note(event.column, event.text);
      if (event.type === 'send') return [];
      if (event.arrow.loss) return line(event.arrow, 'x', texts.message.lost);
      return line(
        event.arrow,
        '>>',
        sent.length === 0 && !event.arrow.meetsCaption && !event.arrow.isLate ? texts.message.earlier : undefined,
      );
    });
    for (const arrow of sent) {
      const fate = fateIn(row, arrow, until);
      if (fate !== 'arrived' && !ending.has(arrow))
        lines.push(line(arrow, fate === 'lost' ? 'x' : ')', fate === 'stub' ? undefined : texts.message[fate]));
    }
    if (lines.length > 0 || sent.every(({ meetsCaption }) => meetsCaption)) return lines;
    const receiversOf = (from: number) => sent.flatMap((arrow) => (arrow.from === from ? nameOf(arrow.to) : []));
    return [...new Set(sent.map(({ from, label }) => note(from, texts.message.sends(label, receiversOf(from)))))];
  };

  const key = [
    texts.key.scale,
    ...(rows.some(({ stubs }) => stubs?.length) ? [texts.key.open] : []),
    ...(hiddenServers > 0 ? [texts.key.hidden(hiddenServers)] : []),
  ];
  const participants = columns.flatMap((id) => [
    // Without a color, a name such as Orange would be taken for one.
    ...sites.flatMap(({ name, servers }) => (servers[0] === id ? `box transparent ${escaped(name)}` : [])),
    `participant ${idOf(id)}${nameOf(id) === idOf(id) ? '' : ` as ${escaped(nameOf(id))}`}`,
    ...sites.flatMap(({ servers }) => (servers.at(-1) === id ? 'end' : [])),
  ]);
  return `${['sequenceDiagram', SPACING, ...participants, ...(warning ? [across(warning)] : []), ...rows.flatMap(linesOf), across(texts.sentences(key))].join('\n  ')}\n`;
}
