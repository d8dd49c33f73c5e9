/** Checks saved lectures by what their audience and instructor see. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createLecture, decodeLecture, type LectureStep } from '../engine/share/lecture-file';
import { runFromJson, runToJson } from '../engine/share/run-json';
import type { Run } from '../engine/sim';
import { loadTexts } from '../i18n';
import { loadCustomLecturePlan } from '../presenting/plan/custom-lecture-plan';
import { showsStage } from '../steps/step';
import { stillOfStep } from '../steps/step-stage';
import { importLinkCodec } from '../store';
import { FROZEN_CHAPTER_IDS } from './chapters/catalog';

const rowsOf = (name: string) =>
  readFileSync(`src/testing/released/${name}`, 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split('\t'));

async function slidesOf(steps: readonly LectureStep[], language = 'en') {
  const context = { texts: await loadTexts(language), links: await importLinkCodec() };
  return (await loadCustomLecturePlan(createLecture('Mine', steps), context)).steps;
}

test.each(rowsOf('lectures.txt'))('released lecture %# shows every step, with its caption and notes', async (link) => {
  const read = decodeLecture(link);
  if (!read.ok) throw new Error(read.fault.code);
  const slides = await slidesOf(read.value.steps);
  expect(slides.filter(({ isMissing }) => isMissing)).toEqual([]);
  for (const [i, { caption = '', notes = '' }] of read.value.steps.entries()) {
    const slide = slides.find(({ id }) => id === String(i + 1));
    expect(slide?.sentence.text).toContain(caption.replaceAll('**', ''));
    expect(slide?.notes).toContain(notes);
  }
});

test.each([
  ['en', /^\P{sc=Han}+$/u],
  ['zh-CN', /\p{sc=Han}/u],
])('every step of the frozen chapters has a picture and a caption in %s', async (language, script) => {
  const steps = rowsOf('steps.txt')
    .filter(([chapter]) => FROZEN_CHAPTER_IDS.includes(chapter))
    .flatMap(([chapter, cues]) => cues.split(' ').map((cue) => ({ type: 'chapter', chapter, cue }) as const));
  const slides = await slidesOf(steps, language);
  expect(steps).toHaveLength(161);
  expect(slides.map(({ origin }) => [origin?.story, origin?.stepId])).toEqual(steps.map((s) => [s.chapter, s.cue]));
  for (const slide of slides) {
    expect(slide.sentence.text).toMatch(script);
    // The files hold their runs unchecked, so a change to the run format has to show up here.
    expect(runFromJson(runToJson(slide.run as Run))).toEqual({ ok: true, value: slide.run });
    if (showsStage(slide)) expect(stillOfStep(slide, slides).trace.run).toEqual(slide.run);
    else expect(slide.figure).toEqual({ type: 'markup', markup: expect.stringMatching(/^<(svg|table)/) });
  }
  const polls = slides.filter(({ isQuestion }) => isQuestion).map(({ poll }) => poll?.parts[0].answer.length);
  expect(polls).toEqual(Array(10).fill(1));
});

test.each<[LectureStep, string]>([
  [{ type: 'chapter', chapter: 'tour', cue: 'no-such-step' }, 'no-such-step'],
  [{ type: 'chapter', chapter: 'no-such-story', cue: 'raft' }, 'no-such-story'],
  [{ type: 'part', chapter: 'tour', cue: 'no-such-part' }, 'no-such-part'],
  [{ type: 'challenge', challenge: 'no-such-challenge', variant: 1 }, 'no-such-challenge'],
  [{ type: 'scenario', text: 'S1: 2 1' }, 'scenario'],
  [{ type: 'run', run: 'AAAA', at: 0 }, 'run'],
])('a slide that can’t be shown keeps its place, caption, and notes: %j', async (step, named) => {
  const text = (title: string) => ({ type: 'text', title }) as const;
  const slides = await slidesOf([text('Before'), { ...step, caption: 'Look.', notes: 'Ask.' }, text('After')]);
  expect(slides).toMatchObject([
    { heading: 'Before' },
    { heading: expect.stringContaining(named), sentence: { text: 'Look.' }, notes: 'Ask.' },
    { heading: 'After' },
  ]);
});

test('a slide that names a removed step shows its replacement', async () => {
  const [slide] = await slidesOf([{ type: 'chapter', chapter: 'log-replication', cue: 'direct-opening' }]);
  expect(slide.origin?.stepId).toBe('direct');
});
