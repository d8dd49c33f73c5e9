import { describe, expect, test } from 'vitest';
import { planAnimation, planRewind } from '../../steps/step-animation';
import {
  CORE_CHAPTER_IDS,
  LAPTOP_STAGE,
  motionFaultsOfChapter,
  PHONE_STAGE,
  STAGED_CHAPTER_IDS,
} from '../../testing/pictures/chapter-films';

describe.each(STAGED_CHAPTER_IDS)('every step of %s can be followed', (id) => {
  // In the full suite, chapter-motion.test.ts plays the core chapters on a laptop.
  test.runIf(!CORE_CHAPTER_IDS.includes(id))('on a laptop', async () => {
    expect(await motionFaultsOfChapter(id, LAPTOP_STAGE, planAnimation)).toEqual([]);
  });

  test('on a phone', async () => {
    expect(await motionFaultsOfChapter(id, PHONE_STAGE, planAnimation)).toEqual([]);
  });

  test('backwards', async () => {
    expect(await motionFaultsOfChapter(id, LAPTOP_STAGE, (step, next) => planRewind(next, step))).toEqual([]);
  });
});
