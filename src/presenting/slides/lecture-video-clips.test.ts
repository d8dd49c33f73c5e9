import { expect, test } from 'vitest';
import { loadTexts } from '../../i18n';
import { importLinkCodec } from '../../store';
import { parseLectureAddress } from '../lecture-address';
import { loadLecturePlan } from '../plan/load-plan';
import { lectureVideoClipsOf } from './lecture-video-clips';

test('a film shows each step in order, and plays what lies between', async () => {
  const address = parseLectureAddress('#lecture=leader-election');
  if (address === null) throw new Error('There is no such chapter.');
  const found = await loadLecturePlan(address, await loadTexts('en'), await importLinkCodec());
  const steps = found?.plan.steps ?? [];
  const shots = lectureVideoClipsOf(steps);
  const standing = shots.filter(({ frames }) => frames > 1);
  expect(standing.map(({ step }) => step)).toEqual(steps);
  const moving = shots.filter(({ frames }) => frames === 1).map(({ step }) => step);
  expect(moving.length).toBeGreaterThan(100);
  for (const [i, step] of moving.slice(1).entries()) {
    if (step.run === moving[i].run) expect(step.time).toBeGreaterThanOrEqual(moving[i].time);
  }
  // A still picture stays long enough to read its caption.
  expect(Math.min(...standing.map(({ frames }) => frames))).toBeGreaterThan(30);
});
