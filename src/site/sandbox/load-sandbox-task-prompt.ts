import { FAQ_TOPICS } from '../../content/faq';
import type { Texts } from '../../i18n';
import { loadFaqTexts } from '../../i18n/faq-text-loaders';
import type { SandboxOrigin } from '../../store/route';
import type { SandboxTaskPrompt } from '../../views/sandbox-task-prompt';

/** Loads the task for a sandbox that was opened from a challenge or an FAQ answer. Null if there's none. */
export async function loadSandboxTaskPrompt(texts: Texts, back: SandboxOrigin): Promise<SandboxTaskPrompt | null> {
  if ('challenge' in back) {
    const { challengeFollowUpTask } = await import('../../activities/challenge/follow-up-task');
    return challengeFollowUpTask(texts, back.challenge, back.variant);
  }
  if (!('question' in back)) return null;
  const topic = FAQ_TOPICS.find(({ questions }) => questions.some(({ id }) => id === back.question));
  if (topic === undefined) return null;
  const words = await loadFaqTexts(texts.language, [topic.id]);
  return { text: words[back.question].tryIt, playsFrom: null };
}
