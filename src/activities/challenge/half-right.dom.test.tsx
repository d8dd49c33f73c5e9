import { act } from 'react';
import { expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '../../content/challenges';
import { assert } from '../../engine/utils';
import { CHALLENGE_LIST_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { createChallengePlayer } from './challenge-player';
import { loadChallenge } from './load-challenge';
import { type Prediction, useChallenge } from './useChallenge';

enableReactAct();

/** The results that a two-part challenge reports, given whether each part is answered correctly. */
async function resultOf(...areRight: boolean[]): Promise<boolean[]> {
  const entry = findChallenge('long-log');
  assert(entry !== null, 'the challenge exists');
  const [{ challenge, words }] = await Promise.all([loadChallenge(entry, 'en'), CHALLENGE_LIST_TEXTS.load('en')]);
  const posed = { ...challenge, situation: challengeInstanceOf(challenge, 1) };
  const { store } = createFakeEnvironment({ reduced: true });
  const player = createChallengePlayer(store, posed);
  const results: boolean[] = [];
  const onResult = ({ isRight }: Prediction) => results.push(isRight);
  const Answers = () => useChallenge({ posed, variant: 1, words, player, onResult }).answers;
  const page = document.createElement('div');
  const root = createStrictRoot(page);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <Answers />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  for (const [i, { answer, choices }] of posed.situation.parts.entries()) {
    const place = (answer[0] + Number(!areRight[i])) % choices.length;
    await act(async () => page.querySelectorAll('button')[place].click());
  }
  act(() => root.unmount());
  player.dispose();
  return results;
}

test('a challenge counts as right only if every part is', async () => {
  expect(await resultOf(true, true)).toEqual([true]);
  expect(await resultOf(true, false)).toEqual([false]);
  expect(await resultOf(false, true)).toEqual([false]);
});
