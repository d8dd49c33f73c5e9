import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { nonRaftScenarioById } from '../content/protocols';
import { detectProtocol } from '../engine/protocols/detect-protocol';
import { encodeAnyRun } from '../engine/protocols/run-link';
import { parseAnyRun } from '../engine/protocols/serialize-any-run';
import { runFromJson, runToJson } from '../engine/share/run-json';
import {
  createRaftRun,
  defaultRunConfig,
  hashCluster,
  type Run,
  runOfRaftGroup,
  SECOND,
  simulateRaftRun,
  withRecordedAction,
} from '../engine/sim';
import { exportTrace } from '../engine/trace/export/export-trace';
import { errorResult, okResult } from '../engine/utils';
import { createUserProtocolRun } from '../user-code/protocols';
import { UsageError } from './arguments';
import { runFromArguments } from './trace';

/** The run that a command line chooses, or its usage error. */
function choose(argv: readonly string[]) {
  try {
    return okResult(runFromArguments(argv));
  } catch (error) {
    if (error instanceof UsageError) return errorResult(error.message);
    throw error;
  }
}

const run: Run = withRecordedAction(createRaftRun(4127, defaultRunConfig(7)), 400_001, { type: 'crash', server: 2 });
const code = encodeAnyRun(run);

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
});
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string | Buffer): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

describe('--run accepts', () => {
  const chosen = (given: string, ...more: string[]) => choose(['--run', given, ...more]);
  const choice = (until: number) => ({ ok: true, value: { run, until } });

  test('a file with the JSON of a run', () => {
    expect(chosen(file('run.json', runToJson(run)))).toEqual(choice(60 * SECOND));
    expect(chosen(file('run.json', JSON.stringify(run, null, 2)), '--for', '5')).toEqual(choice(5000));
  });

  test('a file with a link', () => {
    const path = file('link.txt', `https://example.org/raftarium/#run=${code}&t=1044.5\n`);
    expect(chosen(path)).toEqual(choice(1_044_500));
    expect(chosen(path, '--for', '9')).toEqual(choice(9000));
  });

  test('files in UTF-16, as Windows writes them', () => {
    const text = `\uFEFF${runToJson(run)}`;
    expect(chosen(file('little.json', Buffer.from(text, 'utf16le')))).toEqual(choice(60 * SECOND));
    expect(chosen(file('big.json', Buffer.from(text, 'utf16le').swap16()))).toEqual(choice(60 * SECOND));
    expect(chosen(file('marked.json', text))).toEqual(choice(60 * SECOND));
  });

  test('a link, with or without the address before it', () => {
    expect(chosen(`#run=${code}&t=250`)).toEqual(choice(250_000));
    expect(chosen(`https://example.org/?a=b#run=${code}&t=250`)).toEqual(choice(250_000));
    expect(chosen(`run=${code}`)).toEqual(choice(60 * SECOND));
    expect(chosen(`#run=${code}&t=0`)).toEqual(choice(60 * SECOND));
  });

  test.each([
    [
      'a file that is not there',
      () => join(folder, 'none.json'),
      /^cannot read .*none\.json: no such file or directory$/,
    ],
    ['a folder', () => folder, /^cannot read .*: illegal operation on a directory$/],
    ['an empty file', () => file('empty', ''), /empty: This is neither/],
    ['JSON that is cut short', () => file('cut.json', '{"version":1'), /cut\.json: This is not JSON\./],
    ['a field out of bounds', () => file('far.json', '{"version":1,"seed":-1}'), /far\.json: seed must be between/],
    ['a trace', () => file('t.jsonl', '{"v":"raft-trace/1"}'), /t\.jsonl: This is the trace of a run/],
    ['a damaged link', () => `#run=${code.slice(2)}`, /^--run: This link is damaged/],
    ['a link without a run', () => '#servers=5', /^--run: This link names no run/],
    ['an instant that is none', () => `#run=${code}&t=-1`, /^--run: The instant in this link is not a time/],
  ])('not %s, and says so in one line', (_, given, message) => {
    const found = chosen(given());
    expect(found.ok ? '' : found.error).toMatch(message);
    expect(found.ok ? '' : found.error).not.toContain('\n');
  });

  test('no flags that would create another run', () => {
    const found = chosen(`#run=${code}`, '--seed', '3');
    expect(found).toEqual({ ok: false, error: '--seed cannot be used with an existing run or scenario' });
  });
});

test('--group chooses one of several groups', () => {
  const config = { ...defaultRunConfig(3), groups: 2 };
  const both = withRecordedAction(createRaftRun(5, config), 9, {
    type: 'inGroup',
    group: 2,
    action: { type: 'compact', server: 1 },
  });
  const chosen = (group: string) => choose(['--run', `#run=${encodeAnyRun(both)}`, '--group', group]);
  expect(chosen('2')).toEqual({ ok: true, value: { run: runOfRaftGroup(both, 2), until: 60 * SECOND } });
  expect(chosen('3')).toEqual({ ok: false, error: '--group must be a whole number from 1 to 2, not "3"' });
  expect(choose(['--group', '2'])).toEqual({ ok: false, error: '--group: this run has only one group' });
});

test('in long runs with crashes, restarts do not apply the whole log again', () => {
  const chosen = choose(['--chaos', '--for', '120000']);
  if (!chosen.ok) throw new Error(chosen.error);
  let most = 0;
  const { hosts } = simulateRaftRun(chosen.value.run as Run, 120 * SECOND, ({ at, events }) => {
    if (at > 90 * SECOND) most = Math.max(most, events.filter(({ type }) => type === 'apply').length);
  });
  expect(hosts[0].server.log.index).toBeGreaterThan(1000);
  expect(most).toBeLessThan(300);
});

test('a longer run continues the shorter one', () => {
  const digestOf = (seconds: string) => {
    const chosen = choose(['--chaos', '--for', seconds]);
    return chosen.ok ? hashCluster(simulateRaftRun(chosen.value.run as Run, 60 * SECOND)) : '';
  };
  expect(digestOf('90000')).toBe(digestOf('60000'));
});

function command(name: string, ...args: string[]) {
  return spawnSync(process.execPath, ['src/cli/run.mjs', name, ...args], { encoding: 'utf8', maxBuffer: 1 << 26 });
}

describe('the program', { timeout: 60_000 }, () => {
  test('prints the run of a link up to its instant', () => {
    const lines: string[] = [];
    exportTrace(run, SECOND, (line) => lines.push(line));
    const { status, stdout, stderr } = command('trace', '--run', `https://example.org/#run=${code}&t=1000`);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(stdout).toBe(`${lines.join('\n')}\n`);
  });

  test('exits with 2 and one line on standard error if the run is invalid', () => {
    const { status, stdout, stderr } = command('trace', '--run', `#run=${code.slice(2)}`);
    expect({ status, stdout }).toEqual({ status: 2, stdout: '' });
    expect(stderr).toMatch(/^trace: --run: This link is damaged[^\n]*\n$/);
  });

  test('`show` prints the run of a link as a file', () => {
    const { status, stdout, stderr } = command('show', `<https://example.org/#run=${code}&t=5>`);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(runFromJson(stdout)).toEqual({ ok: true, value: run });
    const { run: duel } = nonRaftScenarioById('paxos', 'duel');
    const shown = command('show', `#protocol=paxos&run=${encodeAnyRun(duel)}`).stdout;
    expect([detectProtocol(shown), parseAnyRun(shown)]).toEqual(['paxos', { ok: true, value: duel }]);
    const own = createUserProtocolRun({ source: 'const start = () => 1;', code: 'x' }, 3, 5);
    expect(JSON.parse(command('show', `#protocol=own&run=${encodeAnyRun(own)}`).stdout)).toMatchObject({
      ...own,
      version: 12,
    });
    expect(command('show').stderr).toBe('show: specify one link, or one file that contains a link or a run\n');
  });
});

describe('--protocol', () => {
  test('chooses another protocol', () => {
    const found = choose(['--protocol', 'two-phase-commit', '--chaos', '--for', '9']);
    expect(found).toMatchObject({ ok: true, value: { run: { protocol: 'two-phase-commit', seed: 7 }, until: 9000 } });
    expect(choose(['--protocol', 'raft'])).toEqual(choose([]));
  });

  test('prints what a link of the page shows', () => {
    const { run } = nonRaftScenarioById('paxos', 'duel');
    const link = `https://example.org/#protocol=paxos&run=${encodeAnyRun(run)}&t=500`;
    expect(choose(['--run', link])).toMatchObject({ ok: true, value: { run, until: 500_000 } });
    const named = choose(['--run', 'https://example.org/#protocol=paxos&scenario=duel']);
    expect(named).toEqual(choose(['--protocol', 'paxos', '--scenario', 'duel']));
    expect(named).toMatchObject({ ok: true, value: { run } });
  });

  test.each([
    [['--protocol', 'paxo'], 'unknown protocol "paxo"; did you mean paxos?'],
    [['--protocol', 'zab', '--scenario', 'first-leadr'], 'unknown scenario "first-leadr"; did you mean first-leader?'],
    [['--protocol', 'zab', '--group', '1'], '--group works only with Raft runs'],
    [['--run', '#protocol=own&run=BAZb'], expect.stringContaining('runs only in the browser')],
    [['--run', '#protocol=zab&run=BAM'], '--run: This link is damaged: a part of it is missing or was changed.'],
  ])('refuses %j', (argv, error) => {
    expect(choose(argv)).toEqual({ ok: false, error });
  });
});
