import { expect, test } from 'vitest';
import { locateSteps, sideBySideRunsOfAct } from '../../../content/chapters';
import { chapter } from '../../../content/chapters/scripts/same-trouble';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stagePicture } from '../../../picture/stage/stage-picture';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../../picture/texts/protocol-text-adapter';
import { findCoveredMarks } from '../../../testing/pictures/find-covered-marks';
import { findMotionFaults } from '../../../testing/pictures/find-motion-faults';
import { comparedViewOf } from './ProtocolComparison';

const english = loadAllTextsSync('en');
const inProtocol = await LAZY_PROTOCOL_TEXT_ADAPTER.load('en');
/** Virtual microseconds per real millisecond, at the usual speed. */
const RATE = 50;

test.each([
  { width: 290, height: 250 },
  { width: 171, height: 135 },
])('at $width × $height, each protocol can be read at each step, and followed between', (size) => {
  const positions = locateSteps(chapter);
  const steps = positions.ok ? positions.value.filter(({ step }) => !step.showsVerdicts) : [];
  expect(steps).toHaveLength(14);
  const faults = steps.flatMap(({ step, act, time }, i) =>
    sideBySideRunsOfAct(chapter.acts[act]).flatMap(({ run, shift }) => {
      const moment = { trace: createTrace(run), time: time + shift, view: comparedViewOf(run) };
      const options = { size, texts: inProtocol(english, moment.trace.kit.id).stage };
      const from = { ...moment, time: (steps[i - 1]?.act === act ? steps[i - 1].time : time) + shift };
      const film = (elapsed: number) => {
        const now = { ...moment, time: Math.min(moment.time, from.time + Math.round(elapsed * RATE)) };
        return stagePicture(now, { from, lead: 1, settle: 0 }, options).marks;
      };
      return [
        ...findCoveredMarks(stagePicture(moment, null, options)),
        ...findMotionFaults(film, (moment.time - from.time) / RATE, size),
      ].map((fault) => `${step.id}, ${moment.trace.kit.id}: ${fault}`);
    }),
  );
  expect(faults).toEqual([]);
});
