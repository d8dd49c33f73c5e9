import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { handOver, type Run, SECOND, simulateRaftRun, withMove } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { narrate } from '../../figure/live-narration';
import { figureTextsIn } from '../../i18n/figure-texts';
import { troubleOrSituationAt } from '../../steps/narration/lasting-trouble';
import { traceOfStep } from '../../steps/step-stage';
import { tourText } from '../../testing/teaching/tour-helpers';

/** Takes over a copy of the first tour at its what-if step, and crashes the leader. */
function afterCrashIn(text: string): { run: Run; time: number } {
  const lesson = compileLesson(text);
  const scenes = lesson.ok ? lesson.value.scenes : [];
  const [{ run, at }] = scenes.flatMap(({ run, steps }) =>
    steps.filter(({ name }) => name === 'what-if').map(({ at }) => ({ run, at })),
  );
  const taken = handOver(run, at);
  const leader = simulateRaftRun(run, at).hosts.find(({ server }) => server.role === 'leader') ?? expect.fail();
  return { run: withMove(taken.run, taken.time + 1, [{ type: 'crash', server: leader.id }]), time: at + 5 * SECOND };
}

test.each(['en', 'zh'])('a copy of the %s tour replaces a crashed leader, as the tour does', (language) => {
  const { run, time } = afterCrashIn(tourText('tour', language));
  expect(simulateRaftRun(run, time).hosts.map(({ server }) => server.role)).toContain('leader');
});

test('if identical timeouts outlast the story, the sandbox and a figure both blame them', () => {
  const { run, time } = afterCrashIn(tourText('tour', 'en').replace('reset timing after the story', ''));
  const trace = traceOfStep({ run });
  for (const at of [time, time + 37_000, time + 1_234_000]) {
    const frame = frameAt(trace, at);
    expect(troubleOrSituationAt(trace, frame)).toMatchObject({ cause: 'sameTimeouts' });
    expect(narrate({ trace, time: at, view: { arrangement: 'ring' } }, frame, figureTextsIn('en')).says).toContain(
      'the same timeout',
    );
  }
});
