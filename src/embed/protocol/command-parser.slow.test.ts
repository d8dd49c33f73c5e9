import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { validateActionForRun } from '../../engine/protocols/validate-action';
import { createRaftRun, defaultRunConfig } from '../../engine/sim';
import { commandChangesRun, type EmbedCommand, parseHostMessage } from './command-parser';
import { iframeResizeMessages } from './host-message-queue';

const heard = (fields: object) => parseHostMessage({ raftarium: 1, id: 7, ...fields });
const commandOf = (fields: object): EmbedCommand | string => {
  const { command } = heard(fields) ?? {};
  if (command === undefined) return 'ignored';
  return command.ok ? command.value : command.error;
};

test('parses every command', () => {
  for (const type of ['play', 'pause', 'reset', 'getState', 'getLink', 'getEmbedCode', 'describe', 'destroy']) {
    expect(commandOf({ type })).toEqual({ type });
  }
  expect(commandOf({ type: 'seek', t: 512.5 })).toEqual({ type: 'seek', to: { type: 'time', at: 512_500 } });
  expect(commandOf({ type: 'seek', t: 1, play: true })).toMatchObject({ play: true });
  expect(commandOf({ type: 'seek', t: 'cue:won' })).toEqual({ type: 'seek', to: { type: 'cue', id: 'won' } });
  expect(commandOf({ type: 'step' })).toEqual({ type: 'step', by: 'key', n: 1 });
  expect(commandOf({ type: 'step', by: 'event', n: -3 })).toEqual({ type: 'step', by: 'event', n: -3 });
  expect(commandOf({ type: 'setSpeed', speed: 0.1 })).toEqual({ type: 'setSpeed', speed: 0.1 });
  expect(commandOf({ type: 'setSpeed', speed: 'auto' })).toEqual({ type: 'setSpeed', speed: 'auto' });
  expect(commandOf({ type: 'setTheme', theme: 'dark' })).toEqual({ type: 'setTheme', theme: 'dark' });
  expect(commandOf({ type: 'setLang', lang: 'zh-CN' })).toEqual({ type: 'setLang', lang: 'zh-CN' });
  expect(commandOf({ type: 'setViews', views: ['log', 'cluster'] })).toEqual({
    type: 'setViews',
    views: ['cluster', 'log'],
  });
  expect(commandOf({ type: 'load', scenario: 'split-vote', t: 9 })).toMatchObject({
    type: 'load',
    options: { scenario: 'split-vote', t: { type: 'time', at: 9000 } },
  });
  expect(commandOf({ type: 'load', challenge: 'first-candidate', seed: 3 })).toMatchObject({
    type: 'load',
    options: { challenge: 'first-candidate', seed: 3 },
  });
  expect(commandOf({ type: 'branch' })).toEqual({ type: 'branch', branch: null });
  expect(commandOf({ type: 'screenshot' })).toEqual({ type: 'screenshot', as: 'svg' });
  expect(commandOf({ type: 'press', key: 'PageDown' })).toEqual({ type: 'press', key: 'PageDown' });
  expect(commandOf({ type: 'on', events: ['raft:leader'] })).toEqual({ type: 'on', events: ['raft:leader'] });
});

test('accepts messages of slide tools, without a reply', () => {
  expect(parseHostMessage('slide:start')).toEqual({ id: undefined, command: { ok: true, value: { type: 'play' } } });
  expect(parseHostMessage('slide:stop')?.command).toEqual({ ok: true, value: { type: 'pause' } });
  expect(parseHostMessage({ method: 'pause' })?.command).toEqual({ ok: true, value: { type: 'pause' } });
});

test('answers invalid commands with a message', () => {
  for (const fields of [
    { type: 'fly' },
    { type: [{ toString: 0 }] },
    { type: 'setViews', views: [{ toString: 0 }] },
    { type: 'constructor' },
    { type: 'seek' },
    { type: 'press', key: 'c' },
    { type: 'seek', t: -1 },
    { type: 'seek', t: Number.NaN },
    { type: 'step', by: 'year' },
    { type: 'step', n: 0.5 },
    { type: 'step', n: 100_000 },
    { type: 'setSpeed', speed: 100 },
    { type: 'setTheme', theme: 'pink' },
    { type: 'setViews', views: ['cluster', 'secrets'] },
    { type: 'load', run: '<script>' },
    { type: 'load', challenge: '../first-candidate' },
    { type: 'act' },
    { type: 'act', action: [] },
    { type: 'branch', branch: 'A' },
    { type: 'screenshot', as: 'gif' },
    { type: 'on', events: 'all' },
    { raftarium: 2, type: 'play' },
  ]) {
    expect(commandOf(fields), JSON.stringify(fields)).toMatch(/\.$/);
  }
});

test('ignores messages that are not for an embed', () => {
  for (const data of [null, 1, 'hello', [], {}, { type: 'play' }, { context: 'iframe.resize' }]) {
    expect(parseHostMessage(data)).toBeNull();
  }
});

test('3,000 malformed messages do nothing and never throw', async () => {
  const types = fc.constantFrom(
    'play',
    'seek',
    'step',
    'load',
    'act',
    'setViews',
    'on',
    'screenshot',
    'branch',
    '__proto__',
  );
  const fields = fc.record(
    {
      raftarium: fc.oneof(fc.constant(1), fc.anything()),
      id: fc.anything(),
      type: fc.oneof(types, fc.anything()),
      t: fc.anything(),
      by: fc.anything(),
      n: fc.anything(),
      speed: fc.anything(),
      run: fc.anything(),
      scenario: fc.anything(),
      views: fc.anything(),
      events: fc.anything(),
      action: fc.anything(),
    },
    { requiredKeys: [] },
  );
  const known: unknown[] = [];
  await fc.assert(
    fc.property(fc.oneof(fc.anything(), fields), (data) => {
      const found = parseHostMessage(data);
      if (found === null) return;
      if (!found.command.ok) expect(found.command.error.length).toBeGreaterThan(0);
      else known.push(found.command.value.type);
    }),
    { seed: 20, numRuns: 3000 },
  );
  // Makes sure that some of the messages reach the parsers.
  expect(known.length).toBeGreaterThan(60);
});

test('checks the fields of an action against the run', async () => {
  const run = createRaftRun(1, defaultRunConfig(5));
  expect(validateActionForRun({ type: 'crash', server: 2 }, run, 5)).toEqual({
    ok: true,
    value: { type: 'crash', server: 2 },
  });
  expect(validateActionForRun({ type: 'crash', server: 6 }, run, 5)).toMatchObject({ ok: false });
  // S6 is valid if it was added during the run.
  expect(validateActionForRun({ type: 'crash', server: 6 }, run, 6)).toMatchObject({ ok: true });
  expect(validateActionForRun({ type: 'explode' }, run, 5)).toMatchObject({ ok: false });
  await fc.assert(fc.property(fc.anything(), (action) => validateActionForRun(action, run, 5).ok !== undefined));
});

test('other origins may not change the run', () => {
  const changing = ['act', 'load', 'reset', 'branch'].map((type) =>
    commandOf({ type, scenario: 'split-vote', action: { type: 'heal' } }),
  );
  for (const command of changing) expect(commandChangesRun(command as EmbedCommand)).toBe(true);
  expect(commandChangesRun(commandOf({ type: 'seek', t: 1 }) as EmbedCommand)).toBe(false);
});

test('reports the height in the formats that hosts understand', () => {
  const messages = iframeResizeMessages(302, {
    href: 'https://a.example/embed.html?childId=c1',
    search: '?childId=c1',
  });
  const frame = { context: 'iframe.resize', height: 302, src: 'https://a.example/embed.html?childId=c1' };
  expect(messages).toEqual([
    { raftarium: 1, type: 'resize', height: 302 },
    { sentinel: 'amp', type: 'embed-size', height: 302 },
    frame,
    JSON.stringify(frame),
    'pymxPYMxc1xPYMxheightxPYMx302',
  ]);
  expect(iframeResizeMessages(302, { href: '', search: '' })).toHaveLength(4);
});
