import { expect, test, vi } from 'vitest';
import { cacheRecordedCalls, recordedCallsOf } from '../../engine/protocols/user-defined/recorded-call-cache';
import { compressUserCode } from '../../engine/share/compress-text';
import type { AnyRun } from '../../engine/sim';
import { firstBreakpointHit } from '../../engine/trace/breakpoints';
import { createTrace } from '../../engine/trace/trace-operations';
import { noticeTextBundle } from '../../i18n/en/sandbox/notice-bundle';
import { userProtocolTexts as en } from '../../i18n/en/user-code/user-protocol';
import { userProtocolTexts as zh } from '../../i18n/zh/user-code/user-protocol';
import { runGeneratorToEnd } from '../../lab';
import { newlyOpened } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { videoFrameTimes } from '../../tools/export/video-frame-times';
import {
  createUserProtocolRun,
  type ExampleProtocolId,
  exampleProtocolSource,
  type ProtocolRecording,
  recordUserProtocol,
} from '../../user-code/protocols';
import type { WorkerPool } from '../../workers';
import { runUserProtocolInStore } from './run-protocol-in-store';
import { validateUserProtocolWorkerOutput } from './validate-worker-output';

const tell = (source: string) => {
  const run = createUserProtocolRun({ source, code: source }, 1, 5);
  return { run, told: runGeneratorToEnd(recordUserProtocol, { run, source, since: -1, until: 800_000 }) };
};

test.each(Object.keys(en.names) as ExampleProtocolId[])('%s runs in both languages, and promises in words', (id) => {
  for (const texts of [en, zh]) {
    const { run, told } = tell(exampleProtocolSource(texts, id));
    expect(told.error).toBeNull();
    expect(told.promises).toEqual([texts.notes[id].promise]);
    expect(validateUserProtocolWorkerOutput(run, told).stepResults.size).toBeGreaterThan(10);
  }
});

test('a told run stops at its rules, in words that fit, and its film ends where it is known', () => {
  const source = exampleProtocolSource(en, 'copying');
  const run = {
    ...createUserProtocolRun({ source, code: source }, 1, 5),
    actions: [{ at: 100_000, action: { type: 'crash', server: 1 } }],
  };
  const told = runGeneratorToEnd(recordUserProtocol, { run: run as AnyRun, source, since: -1, until: 2_000_000 });
  cacheRecordedCalls(validateUserProtocolWorkerOutput(run as AnyRun, told), -1);
  const trace = createTrace(run as AnyRun);
  const stop = firstBreakpointHit(trace, [{ type: 'leader' }], 0, 2_000_000);
  if (stop === null) throw new Error('nobody took over');
  expect(
    noticeTextBundle.stops.stopped(stop.rule, stop.facts, stop.at, noticeTextBundle.stops.names),
  ).toMatchInlineSnapshot(`"Stopped at 272 ms: S3 is the leader."`);
  const times = videoFrameTimes(trace, 1_800_000, { loop: null, auto: false, rate: 1 });
  expect(times).toEqual([1_800_000, 1_880_000, 1_960_000]);
});

test('a branch beside the run is told as far as the run', async () => {
  const source = exampleProtocolSource(en, 'copying');
  const { store, page } = createFakeEnvironment();
  const result = async (input: Parameters<typeof recordUserProtocol>[0]) => [
    runGeneratorToEnd(recordUserProtocol, input),
  ];
  const thread = { start: (_: string, [input]: [never]) => ({ result: result(input) }) } as unknown as WorkerPool;
  store.openRun(createUserProtocolRun({ source, code: compressUserCode(source) }, 1, 5), 0);
  const stop = runUserProtocolInStore(store, thread, (fault) => expect(fault).toBeNull());
  const { run } = store.getState().session;
  const branch = { ...newlyOpened(run), id: 1, name: '1', title: null, leftAt: 0, seen: 0 };
  store.act({ type: 'crash', server: 3 });
  store.restoreBranches({ branches: [branch], current: null, savedAs: null });
  store.compareWith({ branch: branch.id });
  store.seek(13_000_000);
  await vi.waitUntil(
    () => {
      page.pass(16);
      return recordedCallsOf(run).until > 13_000_000;
    },
    { timeout: 20_000 },
  );
  stop();
});

test('what the code could say in place of the truth is refused', () => {
  const { run, told } = tell(exampleProtocolSource(en, 'copying'));
  const [place, stepResult] = told.stepResults[0];
  const loop: Record<string, unknown> = {};
  loop.self = loop;
  const faulty: readonly object[] = [
    { until: 'soon' },
    { promises: [7] },
    { error: { type: 'odd' } },
    { stepResults: [[place, { ...stepResult, wait: 0 }]] },
    { stepResults: [[place, { ...stepResult, sent: [{ to: 77, content: {} }] }]] },
    { stepResults: [[place, { ...stepResult, memory: { ...stepResult.memory, me: loop } }]] },
    { stepResults: [[place, { ...stepResult, memory: { ...stepResult.memory, me: new Map() } }]] },
    { stepResults: [[place, {}]] },
    { broken: [[place, [{ promise: 'x' }]]] },
  ];
  for (const part of faulty)
    expect(
      () => validateUserProtocolWorkerOutput(run, { ...told, ...part } as ProtocolRecording),
      JSON.stringify(Object.keys(part)),
    ).toThrow();
});
