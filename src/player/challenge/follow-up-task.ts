import { CHALLENGE_LIST_TEXTS, type Texts } from '../../i18n';
import { type ChallengeSituation, challengeSituationOf, findChallenge } from '../../lessons/challenges';
import type { SandboxTask } from '../views/sandbox-task';
import { challengeWordingOf, followUpText } from './challenge-wording';
import { loadChallenge } from './load-challenge';

/** The sandbox task offered after a challenge: it says what was changed in the run, or what to change. */
export async function followUpTask(texts: Texts, id: string, variant: number): Promise<SandboxTask | null> {
  const entry = findChallenge(id);
  if (entry === null) return null;
  const [{ challenge, words }, contents] = await Promise.all([
    loadChallenge(entry, texts.language),
    CHALLENGE_LIST_TEXTS.load(texts.language),
  ]);
  const situation = challengeSituationOf(challenge, variant);
  const text = challengeWordingOf(situation, words, contents, texts).fill(followUpText(words, situation));
  return { text, playsFrom: isLeftToReader(situation) ? null : situation.change.time };
}

/** Whether the follow-up run is still unchanged, so that the reader has to make the change. */
function isLeftToReader({ run, change }: ChallengeSituation): boolean {
  const isAsBefore = JSON.stringify(change.run.config) === JSON.stringify(run.config);
  return isAsBefore && change.run.actions.every(({ at }) => at < change.time);
}
