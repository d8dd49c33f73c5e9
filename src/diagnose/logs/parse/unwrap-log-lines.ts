/**
 * Strips the prefixes, JSON objects, and tables that log collectors, services, and people wrap around a program's
 * lines. To support another export format, add a field name or a pattern to one of the lists below.
 */
import { COLOR_CODES } from '../../../engine/share/text-damage';
import { isRecord, parseJson } from '../../../engine/utils';
import { type LogTimestamp, parseTimestamp, SyslogClock } from './timestamps';

export interface UnwrappedLogLine {
  /** The line as the program wrote it, without color codes. The fields of a JSON object are appended as name=value. */
  readonly text: string;
  /** The original JSON, if `text` was built from its fields. It can be empty, as when the JSON held several records. */
  readonly json?: string;
  /** The message and the error of a JSON object, without its other fields. */
  readonly message?: string;
  readonly stamp: LogTimestamp | null;
  /** The source of the line, such as a container, pod, host, or file, if known. */
  readonly from: string | null;
}

/** The lowercase names of fields and columns that hold the line, its time, and its writer, in order of preference. */
const MESSAGE_FIELDS = ['_raw', 'message', '@message', 'msg', 'log', 'line', 'textpayload', 'text', 'content'];
const TIME_FIELDS = [
  'ts',
  'time',
  'timestamp',
  '@timestamp',
  '_time',
  '__realtime_timestamp',
  'asctime',
  'date_time',
  'date',
];
const WRITER_FIELDS = [
  '_hostname',
  'pod_name',
  'pod',
  'container_name',
  'hostname',
  'host',
  'instance',
  'container',
  'logstreamname',
];
/** Fields with nested objects that may name the writer. */
const LABELS = ['kubernetes', 'labels', 'resource', 'fields', 'stream', 'host', 'pod', 'container'];

const NAME = '[a-z0-9]+(?:[-.][a-z0-9]+)+';
const POD = new RegExp(String.raw`^\[(?:pod/([^\]\s/]+)/[^\]\s]*|(${NAME}))\] `);

/** Prefixes that may name a line's writer. A capture group holds the name, if there is one. */
const NAME_PREFIXES: readonly RegExp[] = [
  // A line quoted in an email.
  /^(?:> ?)+()/,
  // The file name and line number that grep adds.
  /^([\w@./\\-]+\.(?:log|txt|out|err|json)(?:[.-]\d+)*)[:-]/,
  /^\d+[:-](?!\d\d[:-]\d\d)()/,
  // docker service: "NAME.SLOT.TASK@HOST | …"; docker compose: "etcd1  | …"; cockroach debug merge-logs: "node-1> …". A
  // single letter is a log level.
  /^([\w-]+\.\d+)\.[a-z0-9]{10,}@[\w.-]* *\| ?/,
  /^([\w@.-]{2,})(?: *\||>) ?/,
  // kubectl logs --prefix: "[pod/etcd-0/etcd] …"; kubetail: "[etcd-0] …".
  POD,
  // stern: "etcd-0 etcd …"; other tools: "etcd-0 …". The lookahead keeps this from matching an ordinary sentence.
  new RegExp(String.raw`^(${NAME}) (?:[a-z0-9][a-z0-9.-]* )?(?=\d{4}[-/.]\d\d|\{|\[|[IWEF]\d{4}|\w{3} +\d)`),
];

/** The prefixes added by container runtimes ("… stdout F …"), and by journald and syslog (time, host, and program). */
const TIMESTAMP_PREFIXES: readonly RegExp[] = [
  /^\S+ std(?:out|err) [FP] ()/,
  // The time that `kubectl logs --timestamps` puts before a JSON record.
  /^\d{4}-\d\d-\d\dT\S+ (?=\{")()/,
  /^(?:<\d+>\d? ?)?(?:\w{3} )?(?:\w{3} +\d{1,2} (?:\d{4} )?[\d:.]+|\d{4}-\d\d-\d\d[T ][\d:.,]+(?: ?(?:Z|UTC|[A-Z]{3,4}|[+-]\d\d:?\d\d))?|1\d{9}\.\d+) ([\w.-]+) [\w.@/-]+(?:\[\d+\]:|:| \d+ - -) /,
];

/** Matches color codes, unusual spaces, and curly quotes. rsyslog writes the escape character as #033. */
const SPECIAL_CHARACTERS = /[\p{Cc}\u00a0\u2007\u202f\u200b\ufeff“”]|#033\[|\^\[\[/u;

const plain = (text: string): string =>
  SPECIAL_CHARACTERS.test(text)
    ? text
        .replace(COLOR_CODES, '')
        .replace(/[\u00a0\u2007\u202f]/g, ' ')
        .replace(/[“”]/g, '"')
        .replace(/[\0\u200b\ufeff\r]/g, '')
    : text;

/**
 * A log's file name without its folder, extension, or number. Keeps the number if `isNumbered` is set, and the folder
 * if the name would otherwise have no letters.
 */
export function logFileStem(file: string, isNumbered = false): string {
  const endings = isNumbered ? /(?:\.(?:log|txt|out|err|json|gz))+$/i : /(?:[.-](?:log|txt|out|err|json|gz|\d+))+$/i;
  const whole = file.replace(endings, '');
  const last = whole.replace(/^.*[\\/]/, '');
  return /[a-z]/i.test(last) ? last : whole;
}

/** Strips the wrappers (prefixes, JSON, table columns) from the lines of one file. */
export class LogLineUnwrapper {
  private readonly syslog = new SyslogClock();
  private columns: Columns | null = null;
  /** Maps the prefixes seen so far to their writers, because stern also prefixes a message's continuation lines. */
  private readonly known = new Map<string, string>();

  /** Reads one of the first lines, which may name the columns of a table. */
  head(line: string): void {
    this.columns ??= parseLogTableHeader(line);
  }

  read(raw: string): readonly UnwrappedLogLine[] {
    const row = this.columns === null ? null : cellsIn(raw, this.columns.between);
    if (row === null || row.length < 2)
      return this.inner(plain(raw), null, null).map((line) => {
        const stamp = line.stamp && this.syslog.correct(raw, line.stamp);
        return stamp === line.stamp ? line : { ...line, stamp };
      });
    return this.records(Object.fromEntries(row.map((cell, i) => [this.columns?.names[i] ?? i, cell])), null, null);
  }

  private inner(line: string, before: LogTimestamp | null, writer: string | null): readonly UnwrappedLogLine[] {
    let text = line.trimStart();
    let from = writer;
    let file: string | null = null;
    for (const pattern of NAME_PREFIXES) {
      const found = pattern.exec(text);
      if (found === null) continue;
      const name = found[1] || found[2];
      if (pattern === NAME_PREFIXES[1]) file = logFileStem(name);
      else from ??= name || null;
      text = text.slice(found[0].length).trimStart();
      if (name && this.known.size < 1000) this.known.set(found[0], name);
    }
    const prefix =
      from === null && this.known.size > 0 ? text.slice(0, text.indexOf(' ', text.indexOf(' ') + 1) + 1) : '';
    const again = this.known.get(prefix);
    if (again !== undefined) [from, text] = [again, text.slice(prefix.length)];
    let message = text;
    for (const pattern of TIMESTAMP_PREFIXES) {
      const found = pattern.exec(message);
      if (found === null) continue;
      from ??= found[1] || null;
      message = message.slice(found[0].length);
    }
    const name = from ?? file;
    const object = objectIn(message);
    if (object !== null) {
      const lines = this.records(
        object,
        preferredTimestamp(parseTimestamp(text.slice(0, -message.length)), before),
        name,
      );
      return lines.length === 1 && lines[0].json === '' ? [{ ...lines[0], json: message }] : lines;
    }
    // Skip the end of a JSON record whose beginning was cut off.
    if (/^[^{]*"\}$/.test(message)) return [];
    const cells = /^"(?:[^"]|"")*"[,;\t]/.test(message) ? cellsIn(message, /[,;\t]/y) : [message];
    if (cells.length < 2)
      return [{ text: message, stamp: preferredTimestamp(parseTimestamp(text), before), from: name }];
    const longest = cells.reduce((most, cell) => (cell.length > most.length ? cell : most));
    return this.inner(longest, parseTimestamp(cells.filter((cell) => cell !== longest).join(' ')), name);
  }

  /** Extracts the log lines from a JSON value. Collectors store a whole line in one field, which may itself be JSON. */
  private records(value: unknown, before: LogTimestamp | null, writer: string | null): readonly UnwrappedLogLine[] {
    if (Array.isArray(value)) {
      // Loki stores each line as a pair of time and text.
      if (value.length === 2 && typeof value[1] === 'string')
        return this.inner(value[1], parseTimestamp(String(value[0])), writer);
      return value.flatMap((one) => this.records(one, before, writer));
    }
    if (!isRecord(value)) return [];
    const fields = new Map(Object.entries(value).map(([name, field]) => [name.toLowerCase(), field]));
    // Treat a column such as kubernetes.pod.name as `pod`.
    for (const [name, field] of [...fields])
      if (name.endsWith('.name')) fields.set(name.split('.').at(-2) ?? '', field);
    const key = MESSAGE_FIELDS.find((name) => isText(fields.get(name)));
    // Loggers that write `@message` use `time` for a duration, so prefer `@timestamp`.
    const time = (key === '@message' ? ['@timestamp', ...TIME_FIELDS] : TIME_FIELDS).find(
      (name) => fields.has(name) && parseTimestamp(String(fields.get(name))) !== null,
    );
    const stamp = preferredTimestamp(time === undefined ? null : parseTimestamp(String(fields.get(time))), before);
    const from = writer ?? writerIn(fields);
    if (key === undefined) {
      const { level, target } = value;
      // Rust's tracing library nests the message in `fields`, apart from its level and module.
      if (typeof level === 'string' && typeof target === 'string' && isRecord(value.fields))
        return this.records(value.fields, stamp, from).map((line) => ({
          ...line,
          text: `${level} ${target}: ${line.text}`,
        }));
      const within = [...fields.values()].flatMap((one) => this.records(one, stamp, from));
      return within.length > 0 ? within : [{ text: JSON.stringify(value), stamp, from }];
    }
    const lines = this.inner(plain(textOf(fields.get(key))), null, from);
    // In a record that the program wrote itself, a time in the message is only something that the message mentions.
    const isFromProgram = stamp !== null && ((key === 'msg' && fields.has('level')) || fields.has('@level'));
    return lines.map((line) => {
      if (line.stamp !== null && !isFromProgram) return { ...line, stamp: preferredTimestamp(line.stamp, stamp) };
      let { text } = line;
      for (const [name, field] of Object.entries(value)) {
        if (name.toLowerCase() !== key && name.toLowerCase() !== time)
          text += ` ${name}=${typeof field === 'string' && /^\S+$/.test(field) ? field : JSON.stringify(field)}`;
      }
      const error = fields.get('error') ?? fields.get('err');
      const message = typeof error === 'string' ? `${line.text}: ${error}` : line.text;
      return { json: '', message, ...line, text, stamp };
    });
  }
}

interface Columns {
  readonly names: readonly string[];
  readonly between: RegExp;
}

/** Parses a table's header row. Returns null unless one of the columns holds log lines. */
export function parseLogTableHeader(line: string): Columns | null {
  const between = /^[^\n]{3,500}$/.test(line) && !line.includes('{') ? /[,;\t]/.exec(line) : null;
  if (between === null) return null;
  const separator = new RegExp(between[0], 'y');
  const names = cellsIn(line, separator).map((name) => name.trim().toLowerCase());
  const isTable =
    names.length > 1 && names.some((name) => MESSAGE_FIELDS.includes(name)) && names.every((name) => name.length < 60);
  return isTable ? { names, between: separator } : null;
}

/** The cells of a row. Quotes within a quoted cell are doubled. */
function cellsIn(row: string, between: RegExp): string[] {
  const cells: string[] = [];
  const quoted = /\s*"((?:[^"]|"")*)"\s*/y;
  for (let at = 0; at <= row.length; at++) {
    quoted.lastIndex = at;
    const found = quoted.exec(row);
    let end = found === null ? at : quoted.lastIndex;
    for (between.lastIndex = end; end < row.length && !between.test(row); between.lastIndex = ++end);
    cells.push(found === null ? row.slice(at, end).trim() : found[1].replaceAll('""', '"'));
    at = end;
  }
  return cells;
}

/** Parses the JSON object in a line, which may be an element of an array. */
function objectIn(text: string): unknown {
  if (!/^[\s,[]*\{/.test(text)) return null;
  return parseJson(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)) ?? null;
}

const isText = (value: unknown): boolean =>
  typeof value === 'string' || (Array.isArray(value) && typeof value[0] === 'number');

/** Converts a field to text. journald stores a message that has color codes as an array of bytes. */
const textOf = (value: unknown): string =>
  Array.isArray(value) ? String.fromCharCode(...value.map(Number).slice(0, 10_000)) : String(value);

/** The program's own timestamp, unless the collector's is more complete. */
function preferredTimestamp(own: LogTimestamp | null, other: LogTimestamp | null): LogTimestamp | null {
  if (own === null || other === null) return own ?? other;
  const worth = ({ lacks, isCoarse }: LogTimestamp) =>
    (lacks === 'nothing' ? 4 : lacks === 'year' ? 2 : 0) + (isCoarse ? 0 : 1);
  return worth(other) > worth(own) ? other : own;
}

function writerIn(fields: ReadonlyMap<string, unknown>): string | null {
  const named = WRITER_FIELDS.map((name) => fields.get(name)).find(
    (value) => typeof value === 'string' && value !== '',
  );
  if (typeof named === 'string') return named;
  for (const label of LABELS) {
    const value = fields.get(label);
    if (!isRecord(value)) continue;
    const found = writerIn(new Map(Object.entries(value))) ?? value.name;
    if (typeof found === 'string') return found;
  }
  return null;
}
