import { range } from 'd3';
import { assert, expect, test } from 'vitest';
import { puzzleTexts } from '../../i18n/en/board/puzzles';
import { puzzleIn } from '../../testing/board-games';
import { narrationAt } from '../../testing/narration/read-along';
import { compileScenario } from '../scenario-text';
import { MILLISECOND, SECOND, withMove } from '../sim';
import { frameAt } from '../trace/frame-at';
import { createTrace } from '../trace/trace-operations';
import { replay } from '.';

test('the board counts each vote once, and only the copies that were confirmed to this leader', () => {
  const puzzle = puzzleIn(puzzleTexts['figure-8-five']);
  const counts = replay(puzzle, puzzle.solution ?? []).flatMap(({ outcome }) => {
    if (outcome.type === 'vote') return `${outcome.votes} of ${outcome.needed} votes`;
    const waits = 'waits' in outcome ? outcome.waits : null;
    return waits && 'copies' in waits ? `${waits.copies} of ${waits.of} copies` : [];
  });
  expect(new Set(counts)).toEqual(new Set(['2 of 3 votes', '2 of 5 copies']));
});

test('during a joint change, a count is of the configuration that’s short of a majority', () => {
  const text = [
    'S1: 1 |, leader',
    'S2: 1 |',
    'S3: 1 |',
    'add S4 S5, until S5 hears',
    'go on until S1 hears',
    'go on until S1 hears',
  ];
  const compiled = compileScenario(text.join('\n'));
  assert(compiled.ok);
  let { run } = compiled.value;
  const times = range(0, SECOND, 100);
  const start = createTrace(run);
  let time = times.find((at) => frameAt(start, at).servers[0].configuration.next) ?? expect.fail();
  run = { ...run, actions: run.actions.filter(({ at }) => at <= time) };
  const sentences = [
    [1, 2],
    [2, 3],
  ].map(([server, to]) => {
    run = withMove(run, time + 1, [{ type: 'talk', server, to }]);
    const trace = createTrace(run);
    do time += MILLISECOND;
    while (frameAt(trace, time + MILLISECOND).isByHand);
    return narrationAt(trace, time).says;
  });
  expect(sentences).toMatchInlineSnapshot(`
    [
      "S1 replicates an entry to S2. S1 has confirmed only two of five replicas in the new configuration, so it can’t commit.",
      "S3 votes for S2 in term 2. S2 has 2 of the 3 votes it needs in the new configuration.",
    ]
  `);
});
