// @vitest-environment happy-dom
import { act, cloneElement, createRef, type ReactNode } from 'react';
import { expect, test } from 'vitest';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StageDrawing } from '../../picture/teaching/TeachingStage';
import type { StageHandle } from '../../picture/teaching/useStagePicture';
import { LAPTOP_STAGE, stepsOfChapter } from '../../testing/chapter-films';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { planMove, sampleMove } from '../steps/move';
import { stageMoveOf, traceOfStep, viewOfStep } from '../steps/step-stage';

enableReactAct();

const { stage: texts } = loadAllTextsSync('en');

function mount() {
  const box = document.createElement('div');
  const root = createStrictRoot(box);
  const drawn = () =>
    [...box.querySelectorAll('svg > g')].map(
      (mark) =>
        `${mark.getAttribute('transform')} ${mark.getAttribute('opacity')} ${mark.textContent} ${mark.querySelector('path')?.getAttribute('d')}`,
    );
  return { drawn, render: (node: ReactNode) => act(() => root.render(node)) };
}

test.each([
  ['log-replication', 'check'],
  ['log-replication', 'commit'],
  ['leader-election', 'timeout'],
])('frames that are not rendered show what a render would: %s, %s', async (chapter, id) => {
  const steps = await stepsOfChapter(chapter);
  const index = steps.findIndex((step) => step.id === id);
  const move = planMove(steps[index - 1], steps[index]);
  const trace = traceOfStep(move.to);
  const view = viewOfStep(move.to, steps);
  const handle = createRef<StageHandle>();
  const stageAt = (elapsed: number, own?: typeof handle) => {
    const { time, motion } = sampleMove(move, elapsed);
    const frame = { trace, time, view, move: motion && stageMoveOf(motion, steps, trace) };
    return <StageDrawing {...frame} handle={own} size={LAPTOP_STAGE} texts={texts} />;
  };
  const [advanced, rendered] = [mount(), mount()];
  const expectAlike = (elapsed: number) => {
    rendered.render(stageAt(elapsed));
    expect(advanced.drawn(), `at ${elapsed} ms`).toEqual(rendered.drawn());
  };
  const advanceTo = (elapsed: number) => {
    const { time, motion } = sampleMove(move, elapsed);
    act(() => handle.current?.advance({ time, lead: motion?.lead, settle: motion?.settle }));
  };

  advanced.render(stageAt(0, handle));
  for (let elapsed = 50; elapsed < move.duration; elapsed += 50) {
    advanceTo(elapsed);
    expectAlike(elapsed);
  }
  // React last saw the marks where they are to be again, but they have been moved since.
  const moving = move.departure + 300;
  advanced.render(stageAt(moving, handle));
  advanceTo(moving + 20);
  const again = stageAt(moving, handle);
  advanced.render(again);
  expectAlike(moving);
  // A render with the props of before keeps the frame.
  advanceTo(moving + 40);
  advanced.render(cloneElement(again));
  expectAlike(moving + 40);
});
