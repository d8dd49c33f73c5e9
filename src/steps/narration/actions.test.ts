import { expect, test } from 'vitest';
import { type AnyAction, MILLISECOND as MS, moveAt, movesOf, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import { stagePicture } from '../../picture/stage/stage-picture';
import { narrationAt, readAlong } from '../../testing/narration/read-along';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { ledTrace } from '../../testing/runs/led-trace';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import type { NarratedSituation } from './narrated-situation';
import { situationWithoutEventsAt } from './situation';
import { holds } from './writes';

/** Whether a sentence is about an action. Null for actions that are narrated through their consequences. */
function isAbout(action: AnyAction, told: NarratedSituation['situation']): boolean | null {
  const names = (id: number) =>
    'servers' in told ? told.servers.includes(id) : 'server' in told && told.server === id;
  switch (action.type) {
    case 'crash':
    case 'pause':
      if (told.type === 'leaderless') return told.fallen === action.server;
      return told.type === 'tooFewUp' || (['stopped', 'away', 'unsaved'].includes(told.type) && names(action.server));
    case 'restart':
      return told.type === 'back' && names(action.server);
    case 'partition':
    case 'isolate':
      if (told.type === 'trouble') return told.cause === 'oneMajority';
      return told.type === 'cutOff' || told.type === 'leaderCutOff';
    case 'heal':
      return told.type === 'healed';
    case 'cut':
      return (
        told.type === 'brokenLink' && String([told.from, told.to].sort()) === String([action.from, action.to].sort())
      );
    case 'resume':
    case 'rejoin':
    case 'repair':
      return told.type === 'event' && told.transition.action === action;
    default:
      return null;
  }
}

/** Whether a message has deposed a leader or overwritten an entry, which is more important than the action itself. */
const hasOutcome = (trace: Trace, since: number, time: number): boolean =>
  transitionsBetween(trace, since, time).some(
    ({ kind, before, after }) =>
      kind === 'deliver' &&
      ((before?.role === 'leader' && after?.role !== 'leader') ||
        (before?.log && after?.log && !holds(after.log, before.log))),
  );

test.each(sampleUnlessFull(THEME_NAMES, 3))(
  'a fault or repair gets the next sentence, and keeps it for a moment: %s',
  (theme) => {
    for (const run of seedsOfTest(IS_FULL_TEST ? 20 : 1).map((seed) => readerRun(theme, seed))) {
      const trace = createTrace(run) as Trace;
      for (const { time, paused, playing } of readAlong(run, READER_RUN_LENGTH)) {
        const last = moveAt(run, time)?.actions[0];
        if (last === undefined || time > last.at + 15 * MS) continue;
        if (hasOutcome(trace, last.at, time)) continue;
        for (const { situation, says } of [paused, playing])
          expect(isAbout(last.action, situation), `${says} at ${time} with seed ${run.seed}`).not.toBe(false);
      }
    }
  },
);

test('so it does in a live figure', () => {
  const run = readerRun('calm', seedsOfTest(1)[0]);
  const trace = createTrace(run) as Trace;
  for (const { to, actions } of movesOf(run))
    expect(isAbout(actions[0].action, situationWithoutEventsAt(trace, frameAt(trace, to)))).not.toBe(false);
});

test('it stays on the screen until it has been read, although an election begins', () => {
  const { run } = ledTrace(
    [200, { type: 'crash', server: 1 }],
    [210, { type: 'expireTimer', server: 2 }],
    [215, { type: 'restart', server: 1 }],
  );
  const late = [...readAlong(run as Run, 300 * MS)].find(({ time }) => time === 280 * MS);
  expect([late?.paused.situation.type, late?.playing.situation.type]).toEqual(['recovered', 'back']);
});

test('servers that one command restarts share a sentence', () => {
  const trace = ledTrace(
    [100, { type: 'crash', server: 2 }],
    [110, { type: 'crash', server: 4 }],
    [200, { type: 'restart', server: 2 }],
    [200.001, { type: 'restart', server: 4 }, { joins: true }],
  );
  expect(narrationAt(trace, 201 * MS).situation).toMatchObject({ type: 'back', servers: [2, 4] });
});

test.each([700, 720, 740])('after a heal at %i ms, a lost write is narrated at once and stays in the picture', (at) => {
  const trace = ledTrace(
    [
      100,
      {
        type: 'partition',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
    ],
    [110, { type: 'clientRequest', client: 1, to: 1, operation: { type: 'put', key: 'x', value: '3' }, once: true }],
    [120, { type: 'expireTimer', server: 3 }],
    [at, { type: 'heal' }],
  );
  const after = [...readAlong(trace.run as Run, (at + 300) * MS)].filter(
    ({ time }) => entryAtIndex(frameAt(trace, time).servers[0].log, 2)?.term === 2,
  );
  expect(new Set(after.map(({ playing }) => playing.situation.type))).toEqual(new Set(['lostWrite']));
  const { time, playing } = after[after.length - 1];
  const view = { arrangement: 'ring', look: 'sandbox', deletedAt: playing.decidedAt } as const;
  const texts = loadAllTextsSync('en').stage;
  const { marks } = stagePicture({ trace, time, view }, null, { size: { width: 390, height: 424 }, texts });
  const lost = marks.flatMap((mark) => (mark.type === 'entry' && mark.look === 'deleted' ? mark.label : []));
  // The rows are close together and the ring is right above them, so each copy goes after its log and names its index.
  expect(lost).toEqual(['entry 2: x←3', 'entry 2: x←3']);
  expect(marks).toContainEqual(expect.objectContaining({ text: texts.verdicts.changes.stepsDown }));
});
