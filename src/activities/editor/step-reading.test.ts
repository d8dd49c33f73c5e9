import { expect, test } from 'vitest';
import { stepEffectsOf } from '../../engine/log-questions/step-effects';
import { stepReadingTexts } from '../../i18n/en/scenario-text/step-reading';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';

function readingOf(lines: string): string {
  const [scene] = lessonOrThrow(
    `A: 1, leader\nB: 1\nC: 1\npause C\nresume C\n> This one.\n${lines}\n> Next.\ncrash C`,
  ).scenes;
  const [{ from, at }] = scene.steps;
  return stepReadingTexts.effects(stepEffectsOf(scene, from, at));
}

test('a step is described without the steps around it', () => {
  expect(readingOf('cut C')).toMatchInlineSnapshot(`"C is cut off from A and B."`);
  expect(readingOf('cut between A and B and C')).toMatchInlineSnapshot(`"C is cut off from A and B."`);
  expect(readingOf('cut between A and B')).toMatchInlineSnapshot(`"A is cut off from B."`);
  expect(readingOf('cut A to B')).toMatchInlineSnapshot(`"A can’t send to B, but the other direction still works."`);
  expect(readingOf('isolate B\nheal')).toMatchInlineSnapshot(`"B is cut off from A and C. B can reach A and C again."`);
  expect(readingOf('isolate B\nisolate C')).toMatchInlineSnapshot(
    `"B is cut off from A and C. A is cut off from B and C."`,
  );
  expect(readingOf('hold A to B')).toMatchInlineSnapshot(`"Messages from A to B are held."`);
  expect(readingOf('crash leader')).toMatchInlineSnapshot(`"A crashes."`);
  expect(readingOf('write x=1')).toMatchInlineSnapshot(
    `"Client 1 asks A to write x←1. A, B, and C now have entry 2. A commits entry 2. Client 1 gets A’s response: done, value 1."`,
  );
  expect(readingOf('A sends heartbeats, only to B, until sent\nduplicate A to B')).toMatchInlineSnapshot(
    `"A sends heartbeats. Messages from A to B are duplicated."`,
  );
  expect(readingOf('A sends heartbeats, until sent\ndrop A to B')).toMatchInlineSnapshot(
    `"A sends heartbeats. Messages from A to B are lost."`,
  );
  expect(readingOf('crash A\nB times out')).toMatchInlineSnapshot(
    `"A crashes. B times out. C votes for B. B becomes leader."`,
  );
  expect(readingOf('')).toBe('');
});

test('a rejection is explained once, however many heartbeats get it', () => {
  const [scene] = lessonOrThrow('S1: 1 2\nS2: 1 2\nS3: 1 3\nelect S3\nS3 sends heartbeats').scenes;
  expect(stepReadingTexts.effects(stepEffectsOf(scene, 0, scene.end)).match(/S1 rejects[^.]*/g)).toEqual([
    'S1 rejects S3’s request because it doesn’t have entry 2 from term 3',
  ]);
});
