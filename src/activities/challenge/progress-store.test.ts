import { expect, it } from 'vitest';
import { EMPTY_CHALLENGE_PROGRESS, progressWithAnswer } from '../../content/challenges';
import { createChallengeProgressStore } from './progress-store';

function memory() {
  const kept = new Map<string, string>();
  return {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  };
}

const answer = (name: string) => (progress: typeof EMPTY_CHALLENGE_PROGRESS) =>
  progressWithAnswer(progress, name, true, 'fair');

it('is restored on the next page, merged with changes from another tab', () => {
  const storage = memory();
  const [one, other] = [createChallengeProgressStore(storage), createChallengeProgressStore(storage)];
  one.change(answer('twice.1'));
  other.change(answer('twice.2'));
  expect(Object.keys(createChallengeProgressStore(storage).getState().answers)).toEqual(['twice.1', 'twice.2']);
  expect(one.isSaved()).toBe(true);
});

it('notifies listeners, and can be cleared', () => {
  const storage = memory();
  const keep = createChallengeProgressStore(storage);
  let told = 0;
  const stop = keep.subscribe(() => told++);
  keep.change(answer('twice.1'));
  keep.clear();
  stop();
  keep.change(answer('twice.1'));
  expect(told).toBe(2);
  keep.clear();
  expect(createChallengeProgressStore(storage).getState()).toEqual(EMPTY_CHALLENGE_PROGRESS);
});

it('works without storage, and with storage that throws', () => {
  const broken = {
    getItem: () => {
      throw new Error('denied');
    },
    setItem: () => {
      throw new Error('full');
    },
    removeItem: () => {
      throw new Error('denied');
    },
  };
  for (const storage of [null, broken]) {
    const keep = createChallengeProgressStore(storage);
    keep.change(answer('twice.1'));
    keep.change(answer('twice.2'));
    expect(Object.keys(keep.getState().answers)).toHaveLength(2);
    expect(keep.isSaved()).toBe(false);
    keep.clear();
    expect(keep.getState()).toEqual(EMPTY_CHALLENGE_PROGRESS);
  }
});

it('leaves alone what a newer version has saved', () => {
  const storage = memory();
  const newer = JSON.stringify({ version: 2, answers: 'in another form' });
  storage.setItem('raftarium.challenges', newer);
  const keep = createChallengeProgressStore(storage);
  keep.change(answer('twice.1'));
  expect(storage.getItem('raftarium.challenges')).toBe(newer);
  expect([Object.keys(keep.getState().answers), keep.isSaved()]).toEqual([['twice.1'], false]);
});
