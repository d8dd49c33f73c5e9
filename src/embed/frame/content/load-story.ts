/** Loads a built-in story, such as a tour or a chapter. */

import { STORY_CACHE, storyKeyOf } from '../../../activities/chapter/load-story';
import { findChapter } from '../../../content/chapters/catalog';
import type { Language } from '../../../i18n';
import { type Story, stepsWithWord } from '../../../steps/step';
import { createStepPlayer, pressNext } from '../../../steps/step-player';
import { storePlayback } from '../../../store/playback/store-playback';
import type { EmbedContent, EmbedStoryContent } from './embed-content-types';
import { embeddedSteps } from './step-range';

export async function fetchEmbedStory(plain: EmbedContent, id: string, language: Language): Promise<EmbedContent> {
  const { t } = plain.what;
  const key = storyKeyOf(id, t.type === 'cue' ? t.id : null, plain.time > 0);
  if (key === '' || findChapter(id)?.together) return { ...plain, fault: 'story' };
  const story = await STORY_CACHE.load(language, key);
  return story === null ? { ...plain, fault: 'story' } : withStory(plain, story, key);
}

/** @param usual the index of the step to start at, if the options don't specify one */
export function withStory(plain: EmbedContent, story: Story, key = '', usual = 0): EmbedContent {
  const { t, word } = plain.what;
  const all = stepsWithWord(story, word ?? '');
  const range = embeddedSteps(story, all, plain.what);
  const steps = range ?? all;
  const wanted = t.type === 'cue' ? t.id : all[usual].id;
  // If the embed starts at the beginning of a course part, show that part's opening screen first.
  const named = steps[0].standsAt === wanted ? 0 : steps.findIndex(({ id }) => id === wanted);
  const first = Math.max(0, named);
  const { run, time, scenario = null } = steps[first];
  const createPlayer: EmbedStoryContent['createPlayer'] = (store, drivesPlayback) =>
    createStepPlayer(storePlayback(store), steps, { first, drivesPlayback });
  return {
    ...plain,
    run,
    scenario,
    from: 0,
    time: plain.time || time,
    until: steps.findLast((step) => step.run === run)?.time ?? null,
    story: { ...story, key, createPlayer, pressNext },
    fault: (named < 0 && t.type === 'cue') || range === null ? 'step' : null,
  };
}
