/** Compares the answers from the simulator with theory. */
import { describe, expect, it } from 'vitest';
import type { Run } from '../../engine/sim';
import { randomSample } from '../../testing/seeded-sample';
import { CHALLENGES, type ChallengeInstance, challengeInstanceOf, findChallenge, MAX_CHALLENGE_VARIANTS } from '.';
import type { AnswerChoice, RunSegment } from './challenge-builders';
import { runningElectionTimers, runStateAt } from './run-queries';
import { SeededRandom } from './seeded-random';

const VARIANTS = Array.from({ length: 20 }, (_, i) => i + 1);

/** A challenge instance whose run is known to be Raft's. */
type OfRaft = ChallengeInstance & { readonly run: Run; readonly play: RunSegment<Run> };

async function situations(id: string): Promise<OfRaft[]> {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`there is no challenge ${id}`);
  return VARIANTS.map((variant) => challengeInstanceOf(challenge, variant) as OfRaft);
}

const right = ({ parts }: ChallengeInstance, id: string): AnswerChoice[] => {
  const part = parts.find((one) => one.id === id);
  return part?.answer.map((place) => part.choices[place]) ?? [];
};
const word = (situation: ChallengeInstance, id: string) =>
  right(situation, id).map((choice) => 'id' in choice && choice.id);
const number = (situation: ChallengeInstance, id: string) =>
  right(situation, id).map((choice) => 'value' in choice && choice.value);

describe('answers agree with theory', () => {
  it('first candidate: the server with the least time left', async () => {
    for (const situation of await situations('first-candidate')) {
      expect(word(situation, 'first')).toEqual([
        runningElectionTimers(runStateAt(situation.run, situation.instant))[0].id,
      ]);
    }
  });

  it('four or five: fewer than half of the servers may fail', async () => {
    for (const situation of await situations('four-or-five')) {
      const { servers } = situation.run.config;
      expect(number(situation, 'crashes')).toEqual([Math.ceil(servers / 2) - 1]);
    }
  });

  it('whose answer commits: the fastest server that completes a majority with the leader', async () => {
    for (const situation of await situations('whose-answer')) {
      const { notes, run } = situation;
      if (notes?.type !== 'roundTrips') throw new Error('no round trips are shown');
      const trips = notes.values.flatMap((value, i) => (value === null ? [] : [{ id: i + 1, value }]));
      const [...sorted] = trips.sort((a, b) => a.value - b.value);
      expect(word(situation, 'server')).toEqual([sorted[Math.floor(run.config.servers / 2) - 1].id]);
    }
  });

  it('the short log: one vote from each server that lacks the entry too', async () => {
    for (const situation of await situations('short-log')) {
      const start = runStateAt(situation.run, situation.instant);
      const lacking = start.ids.filter((id) => start.log(id).length < 3 && !start.crashed.includes(id));
      expect(number(situation, 'votes')).toEqual([lacking.length]);
    }
  });

  it('Figure 8: copies of an old entry count only with the rule off', async () => {
    for (const situation of await situations('figure-8')) {
      const isOff = situation.run.config.options.off.length > 0;
      expect(word(situation, 'committed')).toEqual([isOff ? 'yes' : 'no']);
      expect(word(situation, 'survives')).toEqual([situation.ask === 'committed' ? 'yes' : 'no']);
    }
  });

  it('a server votes once per term, so a term has one leader if votes are on disk', async () => {
    for (const situation of await situations('forgotten-vote')) {
      const [leaders] = number(situation, 'leaders');
      if (situation.ask === 'on') expect(leaders).toBe(1);
      else expect(leaders).toBe(situation.outcome === 'two' ? 2 : 1);
    }
  });

  it('a deposed leader commits only entries that its successor has', async () => {
    for (const situation of await situations('deposed-leader')) {
      if (word(situation, 'commits')[0] === 'yes') expect(word(situation, 'holds')).toEqual(['yes']);
    }
  });

  it('healing removes exactly the entries that were never committed', async () => {
    for (const situation of await situations('healing')) {
      const gone = right(situation, 'gone').map((choice) => 'text' in choice && choice.text);
      expect(gone).not.toContain('x←1');
      expect(gone.every((text) => String(text).startsWith('x'))).toBe(true);
      expect(gone.length).toBeGreaterThan(0);
    }
  });

  it('two sides commit at once only if the members change in a single step', async () => {
    for (const situation of await situations('joint-majority')) {
      expect(right(situation, 'commit')).toHaveLength(situation.ask === 'jump' ? 2 : 1);
    }
  });

  it('the server said to lead beside an old leader really does', async () => {
    for (const situation of await situations('stale-read')) {
      const { facts, run, instant, ask = '' } = situation;
      const fact = facts.next;
      const { leaders } = runStateAt(run, instant);
      if (ask.endsWith('Early')) expect(leaders).toHaveLength(1);
      else expect(typeof fact === 'object' && 'servers' in fact && leaders.includes(fact.servers[0])).toBe(true);
    }
  });

  it('with PreVote no leader is disrupted; without it a new term starts', async () => {
    for (const id of ['rocket-term', 'half-deaf']) {
      for (const { run, play } of await situations(id)) {
        const grows = runStateAt(run, play.until).term > 1;
        expect(grows, id).toBe(!run.config.options.preVote);
      }
    }
  });

  it('term, vote and log survive a crash, and nothing else', async () => {
    for (const situation of await situations('everybody-off')) {
      expect(word(situation, 'kept')).toEqual(['term', 'vote', 'log']);
      expect(word(situation, 'apply')).toEqual(['ownEntry']);
    }
  });
});

it('a variant is the same every time', async () => {
  for (const { id, load } of CHALLENGES.slice(0, 4)) {
    const challenge = await load();
    const fresh = { ...challenge, id: challenge.id };
    expect(challengeInstanceOf(fresh, 3), id).toBe(challengeInstanceOf(challenge, 3));
    expect(challenge.draw(new SeededRandom(5, 1))).toEqual(challenge.draw(new SeededRandom(5, 1)));
  }
});

it('variants have answers, and can be answered wrongly', async () => {
  for (const { id, load } of CHALLENGES) {
    const challenge = await load();
    const unfair: number[] = [];
    for (const variant of randomSample(Array.from({ length: MAX_CHALLENGE_VARIANTS }, (_, i) => i + 1))) {
      const isFair = challengeInstanceOf(challenge, variant).parts.every(
        ({ form, choices, answer }) =>
          choices.length > 1 &&
          answer.every((place) => place < choices.length) &&
          (form === 'one' ? answer.length === 1 : answer.length <= choices.length),
      );
      if (!isFair) unfair.push(variant);
    }
    expect(unfair, id).toEqual([]);
  }
});

it('a challenge without a fair situation reports it', () => {
  const hopeless = { id: 'hopeless', logs: false, client: false, draw: () => null };
  expect(() => challengeInstanceOf(hopeless, 1)).toThrow('hopeless.1');
});
