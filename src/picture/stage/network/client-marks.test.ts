import { expect, test } from 'vitest';
import { type Action, createRaftRun, defaultRunConfig, MILLISECOND } from '../../../engine/sim';
import { frameAt } from '../../../engine/trace/frame-at';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stagePicture } from '../stage-picture';

const texts = loadAllTextsSync('en').stage;

test('a lost write stays unanswered when its server is elected again, until it’s sent again', () => {
  const operation = { type: 'put', key: 'x', value: '8' } as const;
  const story: [number, Action][] = [
    [1, { type: 'expireTimer', server: 1 }],
    [200, { type: 'clientRequest', client: 1, operation, to: 1, once: true }],
    [201, { type: 'crash', server: 1 }],
    [250, { type: 'restart', server: 1 }],
    [251, { type: 'expireTimer', server: 1 }],
    [400, { type: 'retryRequest', client: 1, to: 1 }],
  ];
  const actions = story.map(([at, action]) => ({ at: at * MILLISECOND, action }));
  const trace = createTrace({ ...createRaftRun(1, defaultRunConfig()), actions });
  const statusAt = (time: number) => {
    const moment = { trace, time: time * MILLISECOND, view: { arrangement: 'ring', expectsClient: true } } as const;
    const { marks } = stagePicture(moment, null, { size: { width: 1000, height: 700 }, texts });
    return marks.flatMap((mark) => (mark.type === 'text' && mark.key.startsWith('result 1') ? mark.text : []))[0];
  };
  const [waiting, noReply] = [texts.verdicts.clientWaits, texts.verdicts.clientResult('unknown', null)];
  expect(frameAt(trace, 390 * MILLISECOND).servers[0].role).toBe('leader');
  expect([200.5, 240, 390, 401].map(statusAt)).toEqual([waiting, noReply, noReply, waiting]);
});
