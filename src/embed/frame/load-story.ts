/** Loads a tour, a chapter, or a typed lesson. */
import type { Language } from '../../i18n';
import { STORY_CACHE, storyKeyOf } from '../../learn/chapter/load-story';
import { findChapter } from '../../lessons/chapters/catalogue';
import { type Story, stepsWithWord } from '../../steps/step';
import { createStepPlayer } from '../../steps/step-player';
import { storePlayback } from '../../store/playback/store-playback';
import type { EmbedContent, EmbedStoryContent } from './embed-content-types';

export async function fetchEmbedStory(plain: EmbedContent, id: string, language: Language): Promise<EmbedContent> {
  const { t } = plain.what;
  const entry = findChapter(id);
  // An instant of a rewritten chapter was chosen in its retired version, whose key is the id.
  const key = entry?.released && plain.time > 0 ? id : storyKeyOf(id, t.type === 'cue' ? t.id : null);
  if (key === '' || entry?.together) return { ...plain, fault: 'story' };
  const story = await STORY_CACHE.load(language, key);
  return story === null ? { ...plain, fault: 'story' } : withStory(plain, story, key);
}

/** @param usual the index of the first step, unless the options name one */
export function withStory(plain: EmbedContent, story: Story, key = '', usual = 0): EmbedContent {
  const { t, word } = plain.what;
  const steps = stepsWithWord(story, word ?? '');
  const named = t.type === 'cue' ? steps.findIndex(({ id }) => id === t.id) : usual;
  const first = Math.max(0, named);
  const { run, time, scenario = null } = steps[first];
  const createPlayer: EmbedStoryContent['createPlayer'] = (store, drivesPlayback) =>
    createStepPlayer(storePlayback(store), steps, { first, drivesPlayback });
  return {
    ...plain,
    ...{ run, scenario, from: 0, time: plain.time || time },
    until: steps.findLast((step) => step.run === run)?.time ?? null,
    story: { ...story, key, createPlayer },
    fault: named < 0 ? 'cue' : null,
  };
}
