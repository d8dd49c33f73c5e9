/** `npm run --silent explain -- FILE…`: reads a Raft cluster's logs or recordings and reports what happened. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { fileErrorMessage } from '../class-server/file-errors';
import {
  allClearOf,
  buildLogReport,
  createArchiveUnpacker,
  explainEmptyReport,
  groupFindingsByHeading,
  isFatalFinding,
  LogFileReader,
  type LogReport,
  leadershipAsFinding,
  QuotedLogLineReader,
  type ReportFinding,
  reportCaveats,
  type UnpackedTextSink,
} from '../diagnose/logs';
import { formatRecordingParseError } from '../diagnose/recordings';
import { formatLogTimestamp } from '../i18n';
import { logReportTexts as words } from '../i18n/en/diagnose/log-report';
import { bugOfMistake } from '../views/why/bug-of-mistake';
import { defineCommand, type InputFilePath, listFilesRecursively, parseCommandLine, UsageError } from './arguments';
import { BufferedStdout } from './buffered-stdout';
import { localSiteUrl } from './package-info';

const CHUNK_BYTES = 1 << 20;
const STANDARD_INPUT = 0;

const HELP = `
Reads logs from a cluster and reports each leader, why its leadership ended, and anything unusual.
It also looks for bugs in a recording of your own Raft (see "raftarium instrument --help").

  raftarium explain etcd-0.log etcd-1.log
  journalctl -u etcd | raftarium explain -

  --lines         show the log lines that support each finding
  --json          print the report as JSON
`;

export const main = defineCommand('explain', HELP, async (argv) => {
  const { files, isJson, showsLines } = choose(argv);
  // Files are read twice to quote them, but a pipe can be read only once.
  const piped = showsLines ? new Map<string, Uint8Array[]>() : null;
  const reader = new LogFileReader();
  readFiles(files, reader, piped);
  const report = buildLogReport(reader);
  const problem = report.groups.length > 0 ? null : problemOf(report);
  const sentences = [...report.findings, ...report.groups.flatMap(({ leaderships }) => leaderships)];
  const quote = new QuotedLogLineReader(showsLines ? sentences.flatMap(({ proof }) => proof) : []);
  if (!quote.isDone) readFiles(files, quote, piped);
  const texts = new Map(quote.lines.map(({ file, line, text }) => [`${file} ${line}`, text]));
  const linesOf: LinesOf = ({ proof }) =>
    proof.map(({ file, line }) => ({ file: report.files[file].name, line, text: texts.get(`${file} ${line}`) }));
  const output = new BufferedStdout();
  if (isJson) output.line(JSON.stringify(jsonOf(report, problem, linesOf), null, 2));
  else for (const line of textOf(report, problem, linesOf)) output.line(printable(line));
  output.flush();
  return problem === null ? 0 : 1;
});

interface ExplainOptions {
  readonly files: readonly InputFilePath[];
  readonly isJson: boolean;
  readonly showsLines: boolean;
}

/** The log lines that prove a finding. Their text is included only with --lines. */
type LinesOf = (sentence: Pick<ReportFinding, 'proof'>) => { file: string; line: number; text: string | undefined }[];

/** Removes terminal escape sequences and control characters, which logs may contain. */
const printable = (text: string): string => text.replace(/\p{Cc}\[[\d;]*[A-Za-z]|(?!\t)\p{Cc}/gu, '');

function choose(argv: readonly string[]): ExplainOptions {
  const { flags, positionals } = parseCommandLine(argv, { json: { type: 'boolean' }, lines: { type: 'boolean' } });
  if (positionals.length === 0)
    throw new UsageError('specify the files or folders to explain, or - for standard input');
  try {
    const files = listFilesRecursively(positionals);
    return { files, isJson: flags.json === true, showsLines: flags.lines === true };
  } catch (error) {
    throw new UsageError(fileErrorMessage(error));
  }
}

/** @param piped stores what was read from pipes, so that it can be read a second time */
function readFiles(
  files: readonly InputFilePath[],
  sink: UnpackedTextSink,
  piped: Map<string, Uint8Array[]> | null,
): void {
  for (const { path, name } of files) {
    const unpacker = createArchiveUnpacker(name, sink);
    try {
      for (const bytes of piped?.get(path) ?? piecesOf(path, piped)) unpacker.push(bytes, false);
      unpacker.push(new Uint8Array(0), true);
    } catch (error) {
      throw new UsageError(fileErrorMessage(error, path));
    }
  }
}

function* piecesOf(path: string, piped: Map<string, Uint8Array[]> | null): Generator<Uint8Array> {
  const file = path === '-' ? STANDARD_INPUT : openSync(path, 'r');
  try {
    const kept: Uint8Array[] | null = piped !== null && (path === '-' || !fstatSync(file).isFile()) ? [] : null;
    if (kept !== null) piped?.set(path, kept);
    const buffer = new Uint8Array(CHUNK_BYTES);
    for (let size = readSync(file, buffer); size > 0; size = readSync(file, buffer)) {
      const bytes = buffer.slice(0, size);
      kept?.push(bytes);
      yield bytes;
    }
  } finally {
    if (file !== STANDARD_INPUT) closeSync(file);
  }
}

/** The reason why there is nothing to report about Raft. */
function problemOf({ files }: LogReport): string {
  const { name, kind } = explainEmptyReport(files);
  if (files.length === 0) return words.refusal('The folder', { type: 'empty' });
  return words.refusal(
    name,
    kind.type === 'recording' ? { ...kind, text: formatRecordingParseError(kind.problem) } : kind,
  );
}

function jsonOf(report: LogReport, problem: string | null, linesOf: LinesOf) {
  const { groups, findings, files, first, last } = report;
  const isOne = groups.length < 2;
  const { warnings } = groupFindingsByHeading(findings);
  const entryOf = (one: ReportFinding) => ({
    what: words.finding(one),
    t: one.at,
    line: one.line,
    file: files[one.file]?.name ?? null,
    ...(one.group === null ? {} : { group: one.group }),
    lines: linesOf(one),
  });
  // Leave out leaders that were elected before the logs begin.
  const leaders = groups
    .flatMap(({ name, leaderships, first }) =>
      leaderships
        .filter(({ at }) => at !== null || first === null)
        .map(({ term, server, at, proof }) => ({
          term,
          server,
          t: at,
          ...(isOne ? {} : { group: name }),
          lines: linesOf({ proof }),
        })),
    )
    .sort((a, b) => (isOne ? 0 : (a.t ?? 0) - (b.t ?? 0)));
  return {
    servers: serversOf(report),
    leaders,
    elections: groups.reduce((sum, { elections }) => sum + elections, 0),
    groups: isOne ? null : groups.map(({ name, program }) => name ?? program),
    remarks: problem === null ? reportCaveats(report).map((one) => words.open(one)) : [],
    problem,
    violations: [...new Set(groups.flatMap(({ broken }) => broken.map(({ property }) => words.property(property))))],
    spanMs: first === null || last === null ? 0 : last - first,
    findings: findings.filter((one) => !warnings.includes(one)).map(entryOf),
    warnings: warnings.map(entryOf),
  };
}

/** The servers to list. If no two groups share a server, only the first group's are listed. */
function serversOf({ groups }: LogReport): readonly string[] {
  const all = groups.flatMap(({ servers }) => servers);
  const isApart = groups.length > 1 && new Set(all).size === all.length;
  return isApart ? groups[0].servers : [...new Set(all)];
}

/** The maximum number of leaderships to list for a group. The latest ones are kept. */
const MAX_LEADERS = 100;
const MAX_FINDINGS = 30;

const MAX_WARNINGS = 10;

function bugLinkOf(finding: ReportFinding): string[] {
  const address = finding.type === 'mistake' ? bugOfMistake(finding.mistake) : null;
  return address === null ? [] : [`    ${words.page.realBug}: ${localSiteUrl()}${address}`];
}

function textOf(report: LogReport, problem: string | null, linesOf: LinesOf): string[] {
  const { groups, findings, files } = report;
  const placeOf = (file: string, line: number): string => `${files.length > 1 ? `${file}, ` : ''}line ${line}`;
  const sentence = (finding: ReportFinding, prefix: string): string[] => [
    `  ${prefix}${words.finding(finding)} (${placeOf(files[finding.file].name, finding.line)})`,
    ...linesOf(finding).flatMap(({ file, line, text }) =>
      text === undefined ? [] : `      ${placeOf(file, line)}: ${text}`,
    ),
    ...bugLinkOf(finding),
  ];
  const timePrefix = (at: number | null): string => (at === null ? '' : `${formatLogTimestamp(report, at)}  `);
  // A panic's own text has no timestamp.
  const item = (one: ReportFinding): string[] =>
    isFatalFinding(one)
      ? sentence({ ...one, text: one.message }, timePrefix(one.at))
      : sentence(one, one.group === null ? '' : `${one.group}: `);
  const section = (title: string, all: readonly ReportFinding[], most: number): string[] =>
    all.length === 0
      ? []
      : [
          title,
          ...all.slice(0, most).flatMap(item),
          ...(all.length > most ? [`  and ${all.length - most} more (use --json to see them all)`] : []),
          '',
        ];
  const led = groups.flatMap(({ name, servers, leaderships }) => [
    `${name === null ? 'Servers' : `${name}, servers`}: ${servers.join(', ')}`,
    ...(leaderships.length > MAX_LEADERS ? [`  ${leaderships.length - MAX_LEADERS} earlier leaders not shown`] : []),
    ...leaderships.slice(-MAX_LEADERS).flatMap((one) => sentence(leadershipAsFinding(one), timePrefix(one.at))),
    '',
  ]);
  const open = problem === null ? reportCaveats(report) : [];
  const { notable, warnings } = groupFindingsByHeading(findings);
  const allClear = allClearOf(report);
  return [
    ...section(words.page.findings, notable, MAX_FINDINGS),
    ...(allClear === null ? [] : [words.page.allClear[allClear], '']),
    ...led,
    ...section(words.page.warnings, warnings, MAX_WARNINGS),
    ...(problem === null ? [] : [problem]),
    ...(open.length > 0 ? [words.page.open] : []),
    ...open.map((one) => `  ${words.open(one)}`),
  ];
}
