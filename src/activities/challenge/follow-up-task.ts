import { type ChallengeInstance, challengeInstanceOf, findChallenge } from '../../content/challenges';
import { isFollowUpWithoutEffect } from '../../content/challenges/follow-up-effect';
import { CHALLENGE_LIST_TEXTS, type Texts } from '../../i18n';
import type { SandboxTaskPrompt } from '../../views/sandbox-task-prompt';
import { challengeFollowUpText, createChallengeTextFormatter } from './challenge-text-formatter';
import { loadChallenge } from './load-challenge';

/** The sandbox task offered after a challenge: it says what was changed in the run, or what to change. */
export async function challengeFollowUpTask(
  texts: Texts,
  id: string,
  variant: number,
): Promise<SandboxTaskPrompt | null> {
  const entry = findChallenge(id);
  if (entry === null) return null;
  const [{ challenge, words }, contents] = await Promise.all([
    loadChallenge(entry, texts.language),
    CHALLENGE_LIST_TEXTS.load(texts.language),
  ]);
  const situation = challengeInstanceOf(challenge, variant);
  const task = createChallengeTextFormatter(situation, words, contents, texts).fill(
    challengeFollowUpText(words, situation),
  );
  const text = isFollowUpWithoutEffect(situation) ? contents.noEffect(task) : task;
  return { text, playsFrom: isLeftToReader(situation) ? null : situation.change.time };
}

/** Whether the follow-up run is still unchanged, so that the reader has to make the change. */
function isLeftToReader({ run, change }: ChallengeInstance): boolean {
  const isAsBefore = JSON.stringify(change.run.config) === JSON.stringify(run.config);
  return isAsBefore && change.run.actions.every(({ at }) => at < change.time);
}
