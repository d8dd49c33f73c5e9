import { expect, test } from 'vitest';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { en } from '../../testing/wording';
import { loadDownloadPlans } from '../download/load-download-plans';
import { previewOfPost } from '../post/post-file';
import { keyStepsOfPost } from '../post/post-steps';
import { posterStepsOf, suggestedPosterOf, withChosenPoster } from './poster-choice';

const TEXT = 'servers 3\n> Hidden.\nskip\nelect S1\n> One.\ncrash S1\n> Two.\nname two\nposter\n> Three.\nrestart S1';

test('the step that’s chosen for a figure stands for the animation too', async () => {
  const { run } = lessonOrThrow(TEXT).scenes[0];
  const { parts } = await loadDownloadPlans('en', `#lecture=own&run=${encodeAnyRun(run)}`);
  const captionFor = (id: string | null | undefined) => {
    const part = withChosenPoster(parts[0], id);
    return />(One|Two|Three)\.</.exec(previewOfPost({ part, steps: keyStepsOfPost(part), texts: en.stage }))?.[1];
  };
  expect(posterStepsOf(TEXT).map(({ id }) => captionFor(id))).toEqual(['One', 'Two', 'Three']);
  expect([undefined, null].map(captionFor)).toEqual(['Two', 'Three']);
});

test('the editor’s step is suggested only if the text has no poster', () => {
  expect([TEXT, TEXT.replace('poster', '')].map((text) => suggestedPosterOf(text, 5))).toEqual([undefined, '2']);
});
