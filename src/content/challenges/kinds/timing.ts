/** Challenges about timing: heartbeats, timeouts, latency, servers with a bad connection (§5.2, §5.6, D§9.6). */
import { type Microseconds, type Run, SECOND } from '../../../engine/sim';
import { randomTimeoutConfig, scriptedRun } from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  type ChallengeInstance,
  integersBetween,
  matchesNumberChoice,
  numberAnswerChoice,
  pausedRun,
  rangeAnswerChoice,
  singleChoiceQuestion,
  whichServerQuestion,
} from '../challenge-builders';
import { runStateAt, runTransitionsBetween, serversExcept, withExtraAction, withRaftOptions } from '../run-queries';
import type { SeededRandom } from '../seeded-random';

const ELECTIONS = [
  rangeAnswerChoice(0, 0),
  rangeAnswerChoice(1, 5),
  rangeAnswerChoice(6, 20),
  rangeAnswerChoice(21, null),
];

const countElections = (run: Run, after: Microseconds, until: Microseconds): number =>
  runTransitionsBetween(run, after, until).filter(on.electionStart()).length;

const link = (milliseconds: number) => ({
  latency: { min: ms(milliseconds) - 500, max: ms(milliseconds) + 500 },
  shape: 'uniform' as const,
  loss: 0,
  duplication: 0,
});

/** The minimum election timeouts, in milliseconds. Each maximum is twice its minimum. */
const TIMEOUTS = [150, 300, 600, 1200] as const;

/** A latency that is longer than the usual election timeout, in milliseconds. */
const FAR = 400;

/** Whether the cluster has a leader after ten seconds, and had no election in the last six. */
function isStable(run: Run, latency: number, timeout: number): boolean {
  const { config } = run;
  const timing = { ...config.timing, electionMin: ms(timeout), electionMax: ms(2 * timeout) };
  const fresh: Run = { ...run, config: { ...config, timing, network: link(latency) }, actions: [] };
  return countElections(fresh, 4 * SECOND, 10 * SECOND) === 0 && runStateAt(fresh, 10 * SECOND).leaders.length === 1;
}

/** The servers move farther apart, but the election timeout stays the same. */
export const highLatencyTimeoutChallenge: Challenge = {
  id: 'go-worldwide',
  logs: false,
  client: false,
  draw: (random) => {
    const latency = random.cycle([40, 180, 500, 110, 250, 20, 400]);
    const leader = random.int(1, 5);
    const instant = ms(400);
    const calm = scriptedRun(random.runSeed, { ...randomTimeoutConfig(), network: link(5) }, [
      [20, act.expireTimer(leader)],
      [200, act.put('x', '1', { to: leader })],
    ]);
    const run = withExtraAction(calm, instant + 1, { type: 'setNetwork', quality: link(latency) });
    const until = instant + 10 * SECOND;
    const elections = countElections(run, instant, until);
    const stable = TIMEOUTS.find((timeout) => isStable(run, latency, timeout)) ?? 0;
    const outcome = elections > 0 ? 'never' : stable === 150 ? 'calm' : 'fragile';
    const wider = { ...run.config.timing, electionMin: ms(stable), electionMax: ms(2 * stable) };
    // If the timeouts are already long enough, the follow-up moves the servers farther apart.
    const changed =
      outcome === 'calm'
        ? withExtraAction(run, instant + 2, { type: 'setNetwork', quality: link(FAR) })
        : withExtraAction(run, instant, { type: 'setTiming', timing: wider });
    return {
      ...pausedRun(run, instant, until),
      parts: [
        singleChoiceQuestion('elections', ELECTIONS, matchesNumberChoice(elections)),
        singleChoiceQuestion('timeout', TIMEOUTS.map(numberAnswerChoice), matchesNumberChoice(stable)),
      ],
      facts: {
        leader: fact.servers(leader),
        near: fact.number(5),
        min: fact.number(150),
        max: fact.number(300),
        seconds: fact.number(10),
        latency: fact.number(latency),
        trip: fact.number(2 * latency),
        elections: fact.number(elections),
        stable: fact.number(stable),
        far: fact.number(FAR),
      },
      needsLuck: true,
      outcome,
      rule: 'beginElection',
      section: '§5.6',
      change: { run: changed, time: instant },
    };
  },
};

/** A server that receives nothing, or nothing from the leader. */
export const oneWayLinkFailureChallenge: Challenge = {
  id: 'half-deaf',
  logs: false,
  client: false,
  draw: (random) => {
    const [leader, deaf] = random.shuffle(serversExcept(5));
    const hearsOthers = random.cycle([false, true, false, true]);
    const preVote = random.cycle([false, false, true, true]);
    const unheard = hearsOthers ? [leader] : serversExcept(5, deaf);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { preVote }), [
      [20, act.expireTimer(leader)],
      [120, act.put('x', '1', { to: leader })],
      ...unheard.map((from) => [250, act.cut(from, deaf)] as const),
    ]);
    const instant = ms(251);
    const until = instant + 2 * SECOND;
    const start = runStateAt(run, instant);
    const end = runStateAt(run, until);
    if (start.leaders[0] !== leader || start.term !== 1) return null;
    const growth = end.term - start.term;
    const isCalm = growth === 0 && end.leaders[0] === leader;
    const isExpected = preVote
      ? isCalm
      : hearsOthers
        ? growth > 0 && growth < 3 && end.leaders.length === 1
        : growth > 2;
    if (!isExpected) return null;
    return {
      ...pausedRun(run, instant, until),
      parts: [
        singleChoiceQuestion(
          'growth',
          [rangeAnswerChoice(0, 0), rangeAnswerChoice(1, 2), rangeAnswerChoice(3, null)],
          matchesNumberChoice(growth),
        ),
        whichServerQuestion('leader', serversExcept(5), end.leaders[0] ?? null, true),
      ],
      ask: `${hearsOthers ? 'leader' : 'all'}${preVote ? 'PreVote' : ''}`,
      facts: {
        leader: fact.servers(leader),
        deaf: fact.servers(deaf),
        term: fact.number(start.term),
        seconds: fact.number(2),
        newTerm: fact.number(end.term),
      },
      needsLuck: !preVote,
      outcome: growth === 0 ? 'calm' : growth > 2 ? 'restless' : 'settles',
      rule: preVote ? 'refusePreVote' : 'adoptNewerTerm',
      change: { run: withRaftOptions(run, { preVote: !preVote }), time: instant },
    };
  },
};

/** A server returns from a partition. Without PreVote, its term is now much higher than the others'. */
export const inflatedTermChallenge: Challenge = {
  id: 'rocket-term',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, away] = random.shuffle(serversExcept(5));
    const seconds = random.int(4, 9);
    const preVote = random.cycle([false, false, true]);
    const isStale = random.cycle([true, false]);
    const back = 200 + 1000 * seconds;
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { preVote }), [
      [20, act.expireTimer(leader)],
      [110, act.put('x', '1', { to: leader })],
      [200, act.isolate(away)],
      ...(isStale ? [[400, act.put('y', '2', { to: leader })] as const] : []),
      [back, act.rejoin(away)],
    ]);
    const instant = ms(back) - 1;
    const until = instant + SECOND;
    const start = runStateAt(run, instant);
    const far = start.server(away).currentTerm;
    const near = start.server(leader).currentTerm;
    const end = runStateAt(run, until);
    if (start.leaders[0] !== leader || (far === near) !== preVote) return null;
    const terms = preVote ? integersBetween(near, near + 3) : [near, near + 1, far, far + 1, far + 2];
    const now = end.leaders[0] ?? null;
    if (now === null || (preVote && now !== leader)) return null;
    return {
      ...pausedRun(run, instant, until),
      parts: [
        whichServerQuestion('leader', serversExcept(5), end.leaders[0] ?? null, true),
        singleChoiceQuestion('term', terms.map(numberAnswerChoice), matchesNumberChoice(end.term)),
      ],
      ask: preVote ? 'preVote' : 'plain',
      facts: {
        leader: fact.servers(leader),
        away: fact.servers(away),
        seconds: fact.number(seconds),
        near: fact.number(near),
        far: fact.number(far),
        newTerm: fact.number(end.term),
        winner: fact.servers(now),
      },
      needsLuck: !preVote,
      outcome: preVote ? 'calm' : now === away ? 'takesOver' : now === leader ? 'again' : 'deposed',
      rule: preVote ? 'refusePreVote' : 'leaderStepsDown',
      change: { run: withRaftOptions(run, { preVote: !preVote }), time: instant },
    };
  },
};

const REIGNS = [
  rangeAnswerChoice(0, 149),
  rangeAnswerChoice(150, 299),
  rangeAnswerChoice(300, 999),
  rangeAnswerChoice(1000, null),
];

/** The heartbeat interval is close to the election timeout, or longer. */
export const slowHeartbeatsChallenge: Challenge = {
  id: 'slow-heartbeats',
  logs: false,
  client: false,
  draw: (random) => slowHeartbeat(random, random.cycle([250, 100, 400, 140, 200, 600])),
};

function slowHeartbeat(random: SeededRandom, heartbeat: number): ChallengeInstance | null {
  const leader = random.int(1, 5);
  const instant = ms(300);
  const until = instant + 4 * SECOND;
  const calm = scriptedRun(random.runSeed, randomTimeoutConfig(), [[20, act.expireTimer(leader)]]);
  const timing = { ...calm.config.timing, heartbeat: ms(heartbeat) };
  const run = withExtraAction(calm, instant + 1, { type: 'setTiming', timing });
  if (runStateAt(run, instant).leaders[0] !== leader) return null;
  const reign = longestLeadership(run, leader, instant, until);
  const elections = countElections(run, instant, until);
  return {
    ...pausedRun(run, instant, until),
    parts: [
      singleChoiceQuestion('elections', ELECTIONS, matchesNumberChoice(elections)),
      singleChoiceQuestion('reign', REIGNS, matchesNumberChoice(Math.floor(reign / 1000))),
    ],
    facts: {
      leader: fact.servers(leader),
      heartbeat: fact.number(heartbeat),
      elections: fact.number(elections),
      reign: fact.number(Math.floor(reign / 1000)),
      min: fact.number(150),
      max: fact.number(300),
      seconds: fact.number(4),
    },
    needsLuck: true,
    outcome: elections === 0 ? 'calm' : 'restless',
    rule: 'heartbeat',
    section: '§5.2, §5.6',
    change: {
      run: withExtraAction(run, instant, {
        type: 'setTiming',
        timing: { electionMin: ms(4 * heartbeat), electionMax: ms(8 * heartbeat), heartbeat: ms(heartbeat) },
      }),
      time: instant,
    },
  };
}

/** The longest time that any one server stays the leader during a period. `leader` is the leader at its start. */
function longestLeadership(run: Run, leader: number, from: Microseconds, until: Microseconds): Microseconds {
  const begun = new Map([[leader, from]]);
  let longest = 0;
  const end = (id: number, time: Microseconds) => {
    const since = begun.get(id);
    if (since !== undefined) longest = Math.max(longest, time - since);
    begun.delete(id);
  };
  for (const { server, before, after, at: time } of runTransitionsBetween(run, from, until)) {
    if (server === null || before?.role === after?.role) continue;
    if (after?.role === 'leader') begun.set(server, time);
    else if (before?.role === 'leader') end(server, time);
  }
  for (const id of [...begun.keys()]) end(id, until);
  return longest;
}
