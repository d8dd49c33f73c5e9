import { expect, test } from 'vitest';
import { type Action, MILLISECOND as MS, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { narrationAt, readAlong } from '../../testing/narration/read-along';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { ledTrace } from '../../testing/runs/led-trace';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import type { NarratedSituation } from './narrated-situation';
import { situationWithoutEventsAt } from './situation';

/** Whether a sentence is about an action. Null for actions that are narrated through their consequences. */
function isAbout(action: Action, told: NarratedSituation['situation']): boolean | null {
  const names = (id: number) =>
    'servers' in told ? told.servers.includes(id) : 'server' in told && told.server === id;
  switch (action.type) {
    case 'crash':
    case 'pause':
      if (told.type === 'leaderless') return told.fallen === action.server;
      return told.type === 'tooFewUp' || (['stopped', 'away'].includes(told.type) && names(action.server));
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

test.each(sampleUnlessFull(THEME_NAMES, 3))(
  'a fault or repair gets the next sentence, and keeps it for a moment: %s',
  (theme) => {
    for (const run of seedsOfTest(IS_FULL_TEST ? 20 : 1).map((seed) => readerRun(theme, seed))) {
      for (const { time, paused, playing } of readAlong(run, READER_RUN_LENGTH)) {
        const last = run.actions.findLast(({ at }) => at <= time);
        if (last === undefined || time > last.at + 15 * MS) continue;
        for (const { situation, says } of [paused, playing])
          expect(isAbout(last.action, situation), `${says} at ${time} with seed ${run.seed}`).not.toBe(false);
      }
    }
  },
);

test('so it does in a live figure', () => {
  const run = readerRun('calm', seedsOfTest(1)[0]);
  const trace = createTrace(run) as Trace;
  for (const { at, action } of run.actions)
    expect(isAbout(action, situationWithoutEventsAt(trace, frameAt(trace, at)))).not.toBe(false);
});

test('it stays on the screen until it has been read, although an election begins', () => {
  const { run } = ledTrace(
    [200, { type: 'crash', server: 1 }],
    [210, { type: 'expireTimer', server: 2 }],
    [215, { type: 'restart', server: 1 }],
  );
  const late = [...readAlong(run as Run, 300 * MS)].find(({ time }) => time === 280 * MS);
  expect([late?.paused.situation.type, late?.playing.situation.type]).toEqual(['elected', 'back']);
});

test('servers that one command restarts share a sentence', () => {
  const trace = ledTrace(
    [100, { type: 'crash', server: 2 }],
    [110, { type: 'crash', server: 4 }],
    [200, { type: 'restart', server: 2 }],
    [200.001, { type: 'restart', server: 4 }],
  );
  expect(narrationAt(trace, 201 * MS).situation).toMatchObject({ type: 'back', servers: [2, 4] });
});
