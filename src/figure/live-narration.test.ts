import { expect, test } from 'vitest';
import { MILLISECOND } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { createTrace, extendTrace } from '../engine/trace/trace-operations';
import { figureTextsIn } from '../i18n/figure-texts';
import { lessonOrThrow } from '../testing/runs/scenario-helpers';
import { narrate } from './live-narration';

const FAR = `servers 3
site London: S1
site Paris: S2
site Sydney: S3
round trip London Paris 10 ms
round trip London Sydney 280 ms
round trip Paris Sydney 280 ms`;

test.each([
  [FAR, 'en', /round trip between sites takes up to 280\sms, and timeouts are 150/],
  [FAR, 'zh', /往返最长需要 280/],
  ['servers 3\ndelay 150 ms', 'en', /round trip takes about 300/],
])('a live figure says why its elections never end: %#', (layout, language, reason) => {
  const [{ run, end }] = lessonOrThrow(`${layout}\nelect S1\nS1 sends heartbeats\ncrash S1`).scenes;
  const trace = createTrace(run);
  const captions = Array.from({ length: 50 }, (_, i) => {
    const time = end + (1500 + 37 * i) * MILLISECOND;
    extendTrace(trace, time);
    const moment = { trace, time, view: { arrangement: 'ring', look: 'pane' } } as const;
    return narrate(moment, frameAt(trace, time), figureTextsIn(language)).says;
  });
  expect(captions.filter((says) => !reason.test(says))).toEqual([]);
});
