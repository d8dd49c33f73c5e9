/** Answering challenges, on a page or in a frame. */
import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';
import { type ChallengeInstance, challengeInstanceOf, findChallenge } from '../src/content/challenges';
import { en } from '../src/testing/wording';

export async function posed(id: string, variant: number): Promise<ChallengeInstance> {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`there is no challenge ${id}`);
  return challengeInstanceOf(challenge, variant);
}

/** The answer buttons of the open question. */
export const answersIn = (page: Page | FrameLocator): Locator => page.locator('.is-open .step-question__options > *');

/** Picks the first choice for every part, until the result appears. The page must prefer reduced motion. */
export async function guess(page: Page): Promise<void> {
  const result = page.getByRole('button', { name: en.challenges.more });
  const judged = page.locator('.judged').getByRole('button', { name: en.challenges.choices.yes });
  const check = page.getByRole('button', { name: en.challenges.check });
  do {
    await expect(answersIn(page).or(judged).first()).toBeVisible();
    for (const answer of await judged.or(answersIn(page).first()).all()) await answer.click();
    if (await check.isVisible()) await check.click();
  } while (!(await result.isVisible()));
}
