import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { runOfScenario } from '../../testing/simulator-test-helpers';
import { betweenCuesEventAt, betweenCuesSentences } from './between-cues-narration';
import { pacingSegmentsOf } from './chapter-step-pacer';

const eventAt = (id: string, ms: number) => betweenCuesEventAt(frameAt(createTrace(runOfScenario(id)), ms * 1000));

test('what is on the way is told as the frame shows it', () => {
  expect(eventAt('two-sides', 10)).toEqual({ type: 'silence' });
  expect(eventAt('two-sides', 30)).toEqual({ type: 'asks', server: 1 });
  expect(eventAt('two-sides', 47)).toEqual({ type: 'answers', server: 1 });
  expect(eventAt('two-sides', 65)).toEqual({ type: 'leads', server: 1 });
  expect(eventAt('two-sides', 165)).toEqual({ type: 'copies', server: 1 });
  expect(eventAt('two-sides', 185)).toEqual({ type: 'stored', server: 1 });
  expect(eventAt('two-sides', 320)).toEqual({ type: 'apart', server: 1 });
  // S1 still leads an older term on the other side.
  expect(eventAt('two-sides', 348)).toEqual({ type: 'asks', server: 3 });
  expect(eventAt('split-vote', 145)).toEqual({ type: 'rivals', servers: [2, 4] });
  // A heartbeat brings the entry that began the term to S3 once more. Everybody knows by now who leads.
  expect(eventAt('lagging-follower', 826)).toEqual({ type: 'copies', server: 1 });
});

test('a sentence is left out if there is no time to read it', () => {
  const run = runOfScenario('two-sides');
  const [from, until] = [230_000, 374_000];
  const said = betweenCuesSentences(run, 1, pacingSegmentsOf(run, 1, from, until), from, until);
  expect(said.map(({ event }) => event)).toEqual([
    { type: 'apart', server: 1 },
    { type: 'asks', server: 3 },
    { type: 'answers', server: 3 },
  ]);
  expect(betweenCuesSentences(run, 1, pacingSegmentsOf(run, 1, from, 260_000), from, 260_000)).toEqual([]);
});
