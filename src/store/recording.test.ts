/** Tests that a recording plays to its end, is read-only, and returns to the previous run when it's closed. */
import { expect, test } from 'vitest';
import { decodeRecording, traceOfRecording } from '../diagnose/recordings';
import { createSafetyMonitor } from '../engine/invariants/safety-monitor';
import { createRaftRun, defaultRunConfig, withRecordedAction } from '../engine/sim';
import { exportTrace } from '../engine/trace/export/export-trace';
import { extendTrace } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { serverName } from '../i18n';
import { createFakeEnvironment } from '../testing/fake-environment';
import { createAppStore } from './address/create-app-store';
import { UI_COMMAND_REGISTRY, uiCommandById } from './commands/registry';
import { lastActionOutcomeTime } from './playback/last-action-outcome-time';

const TEXT = `{"v":"raft-trace/1","kind":"header","nodes":["a","b","c"]}
{"t":10,"node":"a","kind":"becomeLeader","state":{"currentTerm":1,"votesGranted":["a","b"]}}
{"t":20,"node":"c","kind":"becomeLeader","state":{"currentTerm":1,"votesGranted":["c","b"]}}
{"t":30,"node":"b","kind":"tick"}`;

function recording(text = TEXT) {
  const decoded = decodeRecording(text);
  if (!decoded.ok) throw new Error('the text is no recording');
  const trace = traceOfRecording(decoded.recording, 'trace', 'mine.jsonl', createSafetyMonitor);
  extendTrace(trace, trace.source.end);
  return trace;
}

test('a recording opens at its violation, is read-only, and closing it restores the previous run', () => {
  const page = createFakeEnvironment({ hash: '#servers=5&seed=3&t=400' });
  const store = createAppStore(page.environment);
  const { run } = store.getState().session;
  const time = store.time();
  const trace = recording();
  store.openRecording(trace);
  expect(store.getState().session.trace).toBe(trace);
  expect(store.time()).toBe(20_000);
  expect(store.getState().view.notice).toMatchObject({ type: 'broken', violation: { property: 'electionSafety' } });
  expect(store.address()).toBeNull();

  expect(store.refusal({ type: 'crash', server: 4 })).toBe('recorded');
  expect(store.act({ type: 'crash', server: 4 })).toEqual({ ok: false, error: 'recorded' });
  const context = { store, target: { type: 'server', id: 1 } as const, toggleFullScreen: () => {}, save: () => {} };
  const changing = UI_COMMAND_REGISTRY.filter(({ acts }) => acts.length > 0);
  expect(changing.length).toBeGreaterThan(15);
  expect(changing.filter(({ enabled }) => enabled(context)).map(({ id }) => id)).toEqual([]);
  expect(uiCommandById('saveRun').enabled(context)).toBe(false);

  store.seek(90_000);
  expect(store.time()).toBe(30_000);
  store.stepEvent(1);
  expect(store.getState().view.notice).toMatchObject({ type: 'recordingEnds' });
  store.stepEvent(-1);
  expect(store.getState().view.notice).toBeNull();
  expect(store.time()).toBe(20_000);
  store.stepMark(-1);
  expect(store.time()).toBe(10_000);

  store.play();
  store.leaveRecording();
  expect(store.getState().session.run).toBe(run);
  expect(store.getState().playback.playing).toBe(false);
  expect(store.time()).toBe(time);
  expect(store.refusal({ type: 'crash', server: 4 })).toBeNull();
  store.dispose();
});

test('a saved trace opens where the saved run does, and others with their first leader', async () => {
  const store = createAppStore(createFakeEnvironment({ hash: '#servers=5&seed=3' }).environment);
  const run = withRecordedAction(createRaftRun(3, defaultRunConfig()), 900_000, { type: 'crash', server: 4 });
  const lines: string[] = [];
  exportTrace(run, 1_500_000, (line) => lines.push(line));
  await store.importRun(JSON.stringify(run), 'run.json');
  const time = store.time();
  expect(time).toBeGreaterThan(900_000);
  const open = (trace: Trace) => store.openRecording(trace, [], lastActionOutcomeTime(trace));
  open(recording(lines.join('\n')));
  expect(store.time()).toBe(time);
  open(recording(TEXT.replace(/.*"c","kind".*\n/, '')));
  expect(store.time()).toBe(10_000);
  store.dispose();
});

test('a recording doesn’t inherit the previous run’s loop', () => {
  const store = createAppStore(createFakeEnvironment({ hash: '#servers=5&seed=3' }).environment);
  store.setLoop(300_000, 340_000);
  expect(store.getState().playback.loop).not.toBeNull();
  store.openRecording(recording());
  expect(store.getState().playback.loop).toBeNull();
  store.dispose();
});

test('a recording that counts from S0 keeps its names and opens at the first mistake', () => {
  const store = createAppStore(createFakeEnvironment({ hash: '#servers=5&seed=3' }).environment);
  const text = TEXT.replaceAll('"a"', '"S0"').replaceAll('"b"', '"S1"').replaceAll('"c"', '"S2"');
  const lines = text.split('\n').filter((_, i) => i !== 2);
  store.openRecording(recording(lines.join('\n')), [{ type: 'nobodyStands', lasted: 4000, at: 10_000 }]);
  expect(store.time()).toBe(10_000);
  expect([1, 2, 3].map(serverName)).toEqual(['S0', 'S1', 'S2']);
  store.leaveRecording();
  expect(serverName(1)).toBe('S1');
  store.openRecording(recording());
  expect(serverName(1)).toBe('S1');
  store.dispose();
});

test('a loop that reaches past the end of a recording still repeats', () => {
  const { store, page } = createFakeEnvironment();
  store.openRecording(recording());
  store.setLoop(25_000, 300_000);
  store.seek(29_900);
  store.play();
  for (let frame = 0; frame < 4; frame++) page.pass(16);
  expect(store.getState().playback.playing).toBe(true);
  expect(store.time()).toBeLessThan(29_900);
});
