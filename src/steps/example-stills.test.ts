import { expect, test } from 'vitest';
import { compileLesson } from '../engine/scenario-text';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { scenarioExamples } from '../i18n/en/scenario-text/examples';
import { stagePicture } from '../picture/stage/stage-picture';
import { LAPTOP_STAGE, PHONE_STAGE } from '../testing/pictures/chapter-films';
import { findCoveredMarks } from '../testing/pictures/find-covered-marks';
import { stepsOfLesson } from './scenario-steps';
import { stillOfStep } from './step-stage';

const texts = loadAllTextsSync('en').stage;

test.each(Object.entries(scenarioExamples))('in the example %s, no word is covered', (_, text) => {
  const compiled = compileLesson(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const steps = stepsOfLesson(compiled.value);
  // On a phone, the editor leaves little height for the stage, so rings are also checked at that size.
  const low = steps[0].picture?.arrangement === 'ring' ? [{ width: 358, height: 280 }] : [];
  const faults = [LAPTOP_STAGE, PHONE_STAGE, ...low].flatMap((size) =>
    steps.flatMap((step) => {
      const picture = stagePicture(stillOfStep(step, steps), null, { size, texts });
      return findCoveredMarks(picture).map((fault) => `${step.id} at ${size.width}: ${fault}`);
    }),
  );
  expect(faults).toEqual([]);
});
