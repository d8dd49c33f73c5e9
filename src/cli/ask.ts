/** `raftarium ask FILE`: describes a scenario or a run, and answers three questions about its logs. */
import { ASK_TEXTS, type AskReport, ask } from '../ask';
import { printable, RULE_NAMES } from '../engine/scenario-text';
import { defineCommand, parseCommandLine, UsageError } from './arguments';
import { readLinkOrFile } from './trace';

const HELP = `
Describes what happened in a scenario, whether its logs are possible, who can win the next election, and which entries are safe.

  raftarium ask example.raft
  echo "S1: 3 / S2: 3 3 4 / S3: 3 3 5" | raftarium ask -
  raftarium ask "https://…#run=…&t=1044"    analyze the cluster at that moment

  To learn how to write a scenario, read dist/llms.txt in this package.

  --step N    analyze the cluster after step N (use "last" for the end of the scenario)
  --json      print JSON, including links that replay each proof
  --lang L    output language: en or zh

The rules that a scenario can turn off, as in "without own-term-rule":
${Object.values(RULE_NAMES)
  .sort()
  .join(', ')
  .replace(/(.{1,110})(?: |$)/g, '  $1\n')}`;

export const main = defineCommand('ask', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, {
    json: { type: 'boolean' },
    lang: { type: 'string' },
    step: { type: 'string' },
  });
  const language = String(flags.lang ?? 'en').replace(/-CN$/i, '');
  if (language !== 'en' && language !== 'zh') throw new UsageError('--lang must be en or zh');
  const step = flags.step === undefined || flags.step === 'last' ? flags.step : Number(flags.step);
  if (typeof step === 'number' && !Number.isInteger(step)) throw new UsageError('--step must be a number or "last"');
  if (positionals.length !== 1) throw new UsageError('specify one scenario file, one link, or - for standard input');
  const input = readLinkOrFile(positionals[0], 'the link');
  try {
    const report = ask(input.text, { language, ...(step !== undefined && { step }) });
    const lines = flags.json ? [JSON.stringify(report, null, 2)] : linesOf(report, ASK_TEXTS[language]);
    process.stdout.write(printable(`${lines.join('\n')}\n`));
    return 0;
  } catch (error) {
    if (error instanceof RangeError) throw new UsageError(printable(`${input.name}: ${error.message}`));
    throw error;
  }
});

/** The maximum number of events to print. Only the latest are printed, but `--json` includes all of them. */
const MOST_EVENTS = 5000;

/** Chinese characters take two columns of a terminal. */
const widthOf = (text: string) => text.replace(/\p{sc=Han}/gu, '  ').length;

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0].map((_, i) => Math.max(...rows.map((row) => widthOf(row[i]))));
  const gap = (cell: string, i: number) => ' '.repeat(widths[i] - widthOf(cell));
  return rows.map((row) => row.map((cell, i) => (i === 0 ? gap(cell, i) + cell : cell + gap(cell, i))).join('  '));
}

function linesOf(report: AskReport, texts: typeof ASK_TEXTS.en): string[] {
  const { about, table, notes, happened = [], possible, servers, entries } = report;
  const events = happened
    .slice(-MOST_EVENTS)
    .map((one) => [`${one.ms}`, one.server, texts.happened.what(one), `${one.term}`]);
  const skipped = happened.length > MOST_EVENTS ? [['…', '', '', '']] : [];
  const section = (question: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', question, ...lines.map((line) => `  ${line}`.trimEnd())];
  const story = possible.story?.trimEnd().split('\n') ?? [];
  return [
    ...(table === '' ? notes.flatMap((note) => ['', note]) : section(about, [...table.split('\n'), ...notes])),
    ...section(
      texts.happened.title,
      events.length === 0 ? [] : aligned([texts.happened.columns, ...skipped, ...events]),
    ),
    ...section(texts.questions.possible, [possible.why, ...story.map((line) => `  ${line}`)]),
    ...section(
      texts.questions.candidates,
      servers.map(({ why }) => why),
    ),
    ...section(
      texts.questions.entries,
      entries.map(({ why }) => why),
    ),
  ].slice(1);
}
