import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, MILLISECOND, withRecordedAction } from '../../sim';
import { createTrace, transitionsBetween } from '../trace-operations';
import { explainTransition } from './explain-transition';
import { explanationTopicOf, mostNotableTransition, mostNotableTransitionAt } from './transition-topics';

const MS = MILLISECOND;
const config = { ...defaultRunConfig(5), clients: { ...defaultRunConfig(5).clients, interval: 100 * MS } };
const trace = createTrace(withRecordedAction(createRaftRun(7, config), 900 * MS, { type: 'crash', server: 1 }));
const all = transitionsBetween(trace, 0, 1500 * MS);
const won = all.find((transition) => explanationTopicOf(transition) === 'winElection');

test('heartbeats, their responses and disk writes are never the headline', () => {
  const trivial = all.filter((transition) =>
    ['heartbeat', 'acceptHeartbeat', 'ignoreStaleResponse', 'diskWrite', 'wait'].includes(
      explanationTopicOf(transition),
    ),
  );
  expect(trivial.length).toBeGreaterThan(20);
  expect(mostNotableTransition(trivial)).toBeNull();
  expect(mostNotableTransition([])).toBeNull();
});

test('a new leader remains the headline while its first entries are in transit', () => {
  const at = won?.at ?? 0;
  for (const later of [0, 20, 60, 100]) expect(mostNotableTransitionAt(trace, at + later * MS)).toBe(won);
});

test('after a long time of heartbeats alone, the headline is still who won', () => {
  const quiet = createTrace(createRaftRun(7, defaultRunConfig(5)));
  const at = mostNotableTransitionAt(quiet, 1000 * MS);
  expect(at && explanationTopicOf(at)).toBe('winElection');
  expect(mostNotableTransitionAt(quiet, 90_000 * MS)).toEqual(at);
});

test('an action becomes the headline at once', () => {
  expect(mostNotableTransitionAt(trace, 900 * MS)?.action).toMatchObject({ type: 'crash', server: 1 });
});

test('the headline is what was decided at its time, however far one looks back', () => {
  for (let time = 50 * MS; time < 1500 * MS; time += 37 * MS) {
    const near = mostNotableTransition(transitionsBetween(trace, time - 500 * MS, time));
    if (near !== null) expect(mostNotableTransitionAt(trace, time)).toBe(near);
    expect(mostNotableTransitionAt(trace, time)?.at ?? 0).toBeLessThanOrEqual(time);
  }
});

test('with a server selected, only events that concern it count', () => {
  for (let id = 1; id <= 5; id++) {
    const found = mostNotableTransitionAt(trace, 700 * MS, id);
    if (found === null) continue;
    const packet = found.flight?.packet;
    expect(found.server === id || packet?.from === id || packet?.to === id).toBe(true);
  }
});

test("the selected server's own action hides the reactions of others for a while", () => {
  const leader = won?.server ?? 0;
  const candidate = leader === 2 ? 3 : 2;
  const contested = createTrace(
    withRecordedAction(createRaftRun(7, config), 700 * MS, { type: 'expireTimer', server: candidate }),
  );
  const later = transitionsBetween(contested, 700 * MS, 800 * MS);
  const topics = (server: number) => later.filter((one) => one.server === server).map(explanationTopicOf);
  // The old leader steps down because of the candidate, which matters more to the cluster.
  expect(topics(candidate)).toContain('beginElection');
  const fall = later.find((one) => explanationTopicOf(one) === 'leaderStepsDown');
  if (fall === undefined) throw new Error('the leader remains the same');
  expect(mostNotableTransitionAt(contested, fall.at)).toBe(fall);
  expect(mostNotableTransitionAt(contested, fall.at, leader)).toBe(fall);
  for (let time = 710 * MS; time <= 1000 * MS; time += 10 * MS) {
    expect(mostNotableTransitionAt(contested, time, candidate)?.server).toBe(candidate);
  }
});

test('events at others are shown only if the server did nothing notable shortly before', () => {
  let own = 0;
  for (let time = 100 * MS; time < 1500 * MS; time += 13 * MS) {
    for (let id = 1; id <= 5; id++) {
      const found = mostNotableTransitionAt(trace, time, id);
      if (found === null) continue;
      if (found.server === id) own++;
      const before = transitionsBetween(trace, found.at - 300 * MS, time).filter(({ server }) => server === id);
      expect(found.server === id || mostNotableTransition(before) === null).toBe(true);
    }
  }
  expect(own).toBeGreaterThan(100);
});

test('an election is explained by its timer, its start and the votes that counted', () => {
  if (won === undefined) throw new Error('no candidate won');
  const { facts, steps, section } = explainTransition(trace, won);
  expect(steps.map(({ topic }) => topic)).toEqual([
    'electionTimer',
    'beginElection',
    'grantVote',
    'grantVote',
    'winElection',
  ]);
  expect(facts).toMatchObject({ server: won.server, count: 3, majority: 3, servers: 5, term: 1 });
  expect(facts.members).toContain(won.server);
  expect(section).toContain('§5.2');
  for (const { topic, facts: voter } of steps) if (topic === 'grantVote') expect(facts.members).toContain(voter.server);
});

test('a commit is explained by its entry and the copies that counted', () => {
  const commit = all.filter((transition) => explanationTopicOf(transition) === 'commitByCounting').at(3);
  if (commit === undefined) throw new Error('nothing was committed');
  const { facts, steps } = explainTransition(trace, commit);
  expect(facts.count).toBeGreaterThanOrEqual(facts.majority);
  expect(steps.map(({ topic }) => topic)).toContain('appendEntries');
  expect(steps.at(-1)?.topic).toBe('commitByCounting');
});
