import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { loadScenario } from '../../content/load-scenario';
import { SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { diagramOf } from '../../testing/pictures/diagram-helpers';
import { en } from '../../testing/wording';
import { SequenceFigure } from '../sequence/SequenceFigure';
import { layOutSequence, sequenceGrid } from '../sequence/sequence-layout';
import { stagePicture } from '../stage/stage-picture';
import { termColorClassName } from './canvas-styles';

const duel = async () => createTrace((await loadScenario('paxos/duel'))!.run);

test('in a Paxos duel, the ballots of S1 and S5 never share a color', async () => {
  const trace = await duel();
  extendTrace(trace, SECOND);
  const options = { size: { width: 1240, height: 460 }, texts: en.stage };
  const colors = { 1: new Set<string>(), 5: new Set<string>() };
  for (const { at } of transitionsBetween(trace, -1, SECOND).filter(({ rules }) => rules.includes('prepare'))) {
    const { marks } = stagePicture({ trace, time: at, view: { arrangement: 'ring', look: 'sandbox' } }, null, options);
    for (const mark of marks) {
      if (mark.type !== 'server') continue;
      const lastDigit = frameAt(trace, at).servers[mark.id - 1].term % 10;
      if (lastDigit === 1 || lastDigit === 5) colors[lastDigit].add(termColorClassName(mark.term ?? 0));
    }
  }
  expect(colors).toEqual({ 1: new Set(['term-1']), 5: new Set(['term-5']) });
});

test('the duel’s sequence diagram uses the same two colors', async () => {
  const sequence = diagramOf(await duel(), SECOND);
  const layout = layOutSequence(sequence, sequenceGrid(700, sequence.columns, false));
  const markup = renderToStaticMarkup(<SequenceFigure layout={layout} />);
  expect(new Set(markup.match(/term-[1-8]/g))).toEqual(new Set(['term-1', 'term-5']));
});
