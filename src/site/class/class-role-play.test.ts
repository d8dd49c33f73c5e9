import { expect, test } from 'vitest';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { createClassRolePlay } from './class-role-play';

async function begin(players: readonly number[]) {
  const { page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  // The monitor loads asynchronously.
  await new Promise((done) => setTimeout(done));
  store.setRate(1 / 10);
  const rolePlay = createClassRolePlay(store, () => players, null);
  rolePlay.start();
  /** Advances the clock until a group is asked to decide. */
  const untilAsked = () => {
    for (let i = 0; i < 3000 && rolePlay.state().due === null; i++) page.pass(1000 / 60);
    return rolePlay.state().due;
  };
  /** Gives Raft's answer on behalf of the group that's being asked. */
  const decideRightly = () => {
    const { due } = rolePlay.state();
    if (due !== null) rolePlay.decide((due.choices as readonly unknown[]).indexOf(due.raftAnswer.answer));
  };
  return { store, rolePlay, untilAsked, decideRightly };
}

const leaders = ({ getState }: Awaited<ReturnType<typeof begin>>['store']) =>
  getState().session.trace.marks.filter(({ type }) => type === 'leader').length;

test('groups elect a leader, and the run is as they decided', async () => {
  const { store, rolePlay, untilAsked, decideRightly } = await begin([1, 2, 3, 4, 5]);
  const first = untilAsked();
  expect(first?.decision).toBe('standForElection');
  expect(store.time()).toBe((first?.at ?? 0) - 1);
  expect(store.getState().playback.playing).toBe(false);
  decideRightly();
  const voters = new Set<number>();
  for (let due = untilAsked(); due?.decision === 'grantVote'; due = untilAsked()) {
    voters.add(due.by);
    decideRightly();
  }
  expect(voters.size).toBe(4);
  while (rolePlay.state().due?.decision === 'countVotes') {
    expect(rolePlay.state().due?.by).toBe(first?.by);
    decideRightly();
    untilAsked();
  }
  expect(rolePlay.state().last).toMatchObject({ isRight: true });
  expect(leaders(store)).toBe(1);
});

test('whoever is asked while the lecturer looks back is asked again', async () => {
  const { store, rolePlay, untilAsked, decideRightly } = await begin([1, 2, 3, 4, 5]);
  untilAsked();
  decideRightly();
  const due = untilAsked();
  store.seek(0);
  expect(rolePlay.state().due).toBeNull();
  store.play();
  expect(untilAsked()).toEqual(due);
});

test('a class goes on where it was before the page was loaded anew', async () => {
  const { store, untilAsked, decideRightly } = await begin([1, 2, 3, 4, 5]);
  untilAsked();
  decideRightly();
  const due = untilAsked();
  const { run } = store.getState().session;
  const other = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  const rolePlay = createClassRolePlay(other.store, () => [1, 2, 3, 4, 5], { run, time: store.time() });
  other.page.pass(16);
  expect(rolePlay.state()).toMatchObject({ isStarted: true, due });
});

test('a group that says no is heard, and servers without a group follow Raft', async () => {
  const { store, rolePlay, untilAsked } = await begin([2]);
  const due = untilAsked();
  expect(due?.by).toBe(2);
  const wrong = due?.choices.findIndex((choice) => choice !== due.raftAnswer.answer) ?? 0;
  rolePlay.decide(wrong);
  expect(rolePlay.state().last?.isRight).toBe(false);
  expect(store.getState().session.run).toMatchObject({
    actions: [{ action: { type: 'decide', server: 2 } }],
  });
});

test('what the lecturer does changes who is asked next', async () => {
  const { store, rolePlay, untilAsked } = await begin([1, 2, 3, 4, 5]);
  const first = untilAsked()?.by ?? 0;
  store.act({ type: 'crash', server: first });
  const next = untilAsked();
  expect(next?.by).not.toBe(first);
  rolePlay.decide(0);
});

test('a group that joins late doesn’t interrupt an open question', async () => {
  const players = [4];
  const { store, rolePlay, untilAsked, decideRightly } = await begin(players);
  const due = untilAsked();
  players.push(2);
  store.setRate(1 / 20);
  expect(rolePlay.state().due).toBe(due);
  decideRightly();
  expect(untilAsked()?.by).toBe(2);
});

test('a group that didn’t answer is neither right nor wrong', async () => {
  const { rolePlay, untilAsked } = await begin([1, 2, 3, 4, 5]);
  untilAsked();
  rolePlay.decide(null);
  expect(rolePlay.state().last).toBeNull();
  expect(untilAsked()?.decision).toBe('grantVote');
});

test('a role-play that was running keeps running after a reload', async () => {
  const { store } = await begin([]);
  const other = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  createClassRolePlay(other.store, () => [], { run: store.getState().session.run, time: 500_000 });
  expect(other.store.getState().playback.playing).toBe(true);
});
