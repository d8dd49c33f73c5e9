/** Challenges about logs: which are possible, how they diverge, and how they are repaired (§5.3). */
import type { Microseconds, Run } from '../../../engine/sim';
import { randomTimeoutConfig, scriptedRun } from '../../scenarios';
import { act, fact, ms } from '../../vocabulary';
import {
  type AnswerChoice,
  type Challenge,
  type ChallengeInstance,
  howManyQuestion,
  multipleChoiceQuestion,
  pausedRun,
  type RunSegment,
  whichWordQuestion,
  yesOrNoQuestion,
} from '../challenge-builders';
import { isLegalLog, isPossibleLogPair, runEndsWithLogs, runProducingLogs } from '../possible-log-pairs';
import {
  firstMatchingTransition,
  raftRunForkedWithAction,
  runStateAt,
  runTransitionsBetween,
  serversExcept,
  withRaftOptions,
} from '../run-queries';
import type { SeededRandom } from '../seeded-random';

/** A random log whose terms never decrease. */
function randomLog(random: SeededRandom, from: readonly number[], length: number, top: number): number[] {
  const log = from.slice();
  while (log.length < length) log.push(Math.min(top, Math.max(1, (log.at(-1) ?? 1) + random.pick([0, 0, 1, 1, 2]))));
  return log;
}

/** Which of four logs could a server have? */
export const legalLogsChallenge: Challenge = {
  id: 'legal-logs',
  logs: true,
  client: false,
  draw: (random) => {
    const right = random.cycle([2, 1, 3]);
    const logs = Array.from({ length: 4 }, (_, i) => {
      const log = randomLog(random, [random.int(1, 3)], random.int(4, 6), 7);
      return i < right ? log : invalidate(random, log);
    });
    if (new Set(logs.map((log) => log.join())).size < 4 || logs.filter(isLegalLog).length !== right) return null;
    return possibleLogsSituation(random, 'logs', logs, (log) => {
      if (!isLegalLog(log)) return null;
      const made = runProducingLogs(log, [], (log.at(-1) ?? 0) + 1);
      return runEndsWithLogs(made, log, []) ? made : null;
    });
  },
};

/** A log with a hole, or with a term older than the one before. */
function invalidate(random: SeededRandom, log: readonly number[]): number[] {
  const at_ = random.int(1, log.length - 2);
  const copy = log.slice();
  if (random.chance(40)) copy[at_] = 0;
  else [copy[at_], copy[at_ + 1]] = [copy[at_ + 1] + 1, copy[at_]];
  return copy;
}

/** Asks which of the logs are possible. Each possible one comes with a run that produces it. */
function possibleLogsSituation(
  random: SeededRandom,
  outcome: string,
  logs: readonly (readonly number[])[],
  history: (log: readonly number[]) => RunSegment | null,
  facts: ChallengeInstance['facts'] = {},
  shown: { readonly run: Run; readonly instant: Microseconds } | null = null,
): ChallengeInstance | null {
  const choices = random.shuffle(logs).map((terms): AnswerChoice => ({ type: 'log', terms, made: history(terms) }));
  const part = multipleChoiceQuestion(
    outcome,
    choices,
    (choice) => choice.type === 'log' && choice.made !== null,
    'each',
  );
  const [right] = part.answer.map((place) => choices[place]);
  if (right?.type !== 'log' || right.made === null) return null;
  const { made } = right;
  return {
    run: shown?.run ?? made.run,
    instant: shown?.instant ?? 0,
    play: made,
    parts: [part],
    facts,
    outcome,
    rule: 'failConsistencyCheck',
    section: '§5.3',
    change: { run: made.run, time: made.until },
  };
}

/** Which logs could the followers of a newly elected leader have? */
export const possibleFollowerLogsChallenge: Challenge = {
  id: 'possible-followers',
  logs: true,
  client: false,
  draw: (random) => {
    const leader = randomLog(random, [1], random.int(6, 8), 6);
    const term = (leader.at(-1) ?? 0) + random.int(1, 2);
    if (new Set(leader).size < 3 || term > 8) return null;
    const logs = random.shuffle(Array.from({ length: 24 }, () => mutatedLog(random, leader, term)));
    const isRight = (log: readonly number[]) => isPossibleLogPair(leader, log, term);
    const right = random.cycle([2, 3, 1]);
    const chosen = [
      ...logs.filter(isRight).slice(0, right),
      ...logs.filter((log) => !isRight(log)).slice(0, 4 - right),
    ];
    const isOwn = chosen.some((log) => log.join() === leader.join() || log.length < 2 || log.length > 10);
    if (chosen.length < 4 || isOwn || new Set(chosen.map((log) => log.join())).size < 4) return null;
    const alone = runProducingLogs(leader, [], term);
    return possibleLogsSituation(
      random,
      'followers',
      chosen,
      (log) => {
        const made = runProducingLogs(leader, log, term);
        return isRight(log) && runEndsWithLogs(made, leader, log) ? made : null;
      },
      { leader: fact.servers(1), follower: fact.servers(2), term: fact.number(term) },
      { run: alone.run, instant: alone.until },
    );
  },
};

/** A random variation of the leader's log, which may be shorter, be longer, or have different terms. */
function mutatedLog(random: SeededRandom, leader: readonly number[], term: number): number[] {
  const kept = leader.slice(0, random.int(1, leader.length));
  const last = kept.at(-1) ?? 1;
  switch (random.int(0, 4)) {
    case 0:
      return kept;
    case 1:
      return [...kept, ...Array.from({ length: random.int(1, 2) }, () => Math.min(term - 1, last + random.int(0, 2)))];
    case 2:
      return [...kept, ...Array.from({ length: random.int(1, 3) }, () => last)];
    case 3:
      return randomLog(random, kept.slice(0, -1), kept.length + 1, term - 1);
    default:
      return kept.map((own, i) => (i === kept.length - 1 ? own + 1 : own));
  }
}

/** nextIndex is wrong: too large after an election, or too small after lost responses. */
export const wrongNextIndexChallenge: Challenge = {
  id: 'wrong-next-index',
  logs: true,
  client: false,
  draw: (random) => {
    const wanted = random.cycle(['large', 'small', 'diverged'] as const);
    return wanted === 'small' ? tooSmall(random) : tooLarge(random, wanted === 'diverged');
  },
};

function tooSmall(random: SeededRandom): ChallengeInstance | null {
  const [leader, follower] = random.shuffle(serversExcept(5));
  const writes = random.int(1, 3);
  const back = 260 + 40 * writes;
  const run = scriptedRun(random.runSeed, randomTimeoutConfig(), [
    [20, act.expireTimer(leader)],
    [110, act.put('x', '1', { to: leader })],
    [200, act.cut(follower, leader)],
    ...Array.from({ length: writes }, (_, i) => [205 + 40 * i, act.put('y', String(i + 1), { to: leader })] as const),
    [back, act.repair(follower, leader)],
  ]);
  return repairSituation(run, ms(back), leader, follower, 'small', random);
}

function tooLarge(random: SeededRandom, isDiverged: boolean): ChallengeInstance | null {
  const [old, leader, follower, ...rest] = random.shuffle(serversExcept(5));
  const late = isDiverged ? old : follower;
  const missed = random.int(1, 3);
  const extra = random.int(1, 2);
  const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { noop: false }), [
    [20, act.expireTimer(old)],
    [110, act.put('x', '1', { to: old })],
    [190, act.isolate(late)],
    ...(isDiverged
      ? [
          ...Array.from({ length: extra }, (_, i) => [195 + 5 * i, act.put('z', String(i + 5), { to: old })] as const),
          [260, act.crash(old)] as const,
          [265, act.expireTimer(rest[0])] as const,
          ...Array.from(
            { length: missed },
            (_, i) => [340 + 5 * i, act.put('y', String(i + 1), { to: rest[0] })] as const,
          ),
          [425, act.crash(rest[0])] as const,
        ]
      : [
          ...Array.from({ length: missed }, (_, i) => [195 + 5 * i, act.put('y', String(i + 1), { to: old })] as const),
          [265, act.crash(follower)] as const,
          [290, act.crash(old)] as const,
        ]),
    [430, act.expireTimer(leader)],
    [505, act.restart(late)],
    [506, act.rejoin(late)],
  ]);
  return repairSituation(run, ms(507), leader, late, isDiverged ? 'diverged' : 'large', random);
}

/** Asks what happens until the logs match: how many requests the follower rejects, and whether it deletes entries. */
function repairSituation(
  run: Run,
  instant: Microseconds,
  leader: number,
  follower: number,
  outcome: string,
  { isForTest }: SeededRandom,
): ChallengeInstance | null {
  const start = runStateAt(run, instant);
  const last = start.server(leader).log.index;
  const isLeader = start.leaders.length === 1 && start.leaders[0] === leader;
  const match = firstMatchingTransition(
    run,
    instant,
    instant + ms(900),
    (_, { hosts }) => hosts[leader - 1].server.matchIndex[follower] === last,
  );
  if (!isLeader || match === null || runStateAt(run, match.at).leaders[0] !== leader) return null;
  const seen = runTransitionsBetween(run, instant, match.at).filter(({ server }) => server === follower);
  const refusals = seen.filter(({ rules }) => rules.includes('failConsistencyCheck')).length;
  const next = start.server(leader).nextIndex[follower];
  const own = start.server(follower).log.index;
  const deletes = seen.some(({ rules }) => rules.includes('truncateConflict'));
  // A heartbeat that's sent while a rejection is in flight is rejected too, which the reader can't predict.
  const common = start.log(follower).filter((term, i) => start.log(leader)[i] === term).length;
  const needsLuck = refusals !== Math.max(0, next - 1 - common);
  if (needsLuck && isForTest) return null;
  const isSmall = outcome === 'small' && next <= own;
  if (outcome === 'small' ? !isSmall : next <= own && outcome === 'large') return null;
  return {
    ...pausedRun(run, instant, match.at),
    parts: [howManyQuestion('refusals', 0, 5, refusals), yesOrNoQuestion('deletes', deletes)],
    facts: {
      leader: fact.servers(leader),
      follower: fact.servers(follower),
      nextIndex: fact.number(next),
      last: fact.number(own),
      refusals: fact.number(refusals),
    },
    rejections: { by: follower, count: refusals },
    needsLuck,
    outcome,
    rule: outcome === 'small' ? 'keepEntries' : 'stepBack',
    change: { run: withRaftOptions(run, { conflictHint: true }), time: instant },
  };
}

/** An older and shorter AppendEntries arrives after a newer one. */
export const reorderedAppendEntriesChallenge: Challenge = {
  id: 'repeated-network',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, follower] = random.shuffle(serversExcept(3));
    const more = random.int(1, 3);
    const isOff = random.cycle([false, true, false]);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(3, { off: isOff ? ['overTruncate'] : [] }), [
      [20, act.expireTimer(leader)],
      [95, act.linkLatency(leader, follower, 150), 'trick'],
      [100, act.put('x', '1', { to: leader })],
      [125, act.linkLatency(leader, follower, 5), 'trick'],
      ...Array.from({ length: more }, (_, i) => [130 + 4 * i, act.put('y', String(i + 2), { to: leader })] as const),
    ]);
    const late = firstMatchingTransition(
      run,
      ms(200),
      ms(330),
      ({ kind, flight }) =>
        kind === 'deliver' &&
        flight?.packet.type === 'AppendEntries' &&
        flight.packet.to === follower &&
        flight.arrivesAt - flight.sentAt > ms(100),
    );
    if (late?.flight?.packet.type !== 'AppendEntries') return null;
    const instant = late.at - ms(6);
    const start = runStateAt(run, instant);
    const { prevLogIndex, entries } = late.flight.packet;
    const own = start.server(follower).log.index;
    const upTo = prevLogIndex + entries.length;
    const length = runStateAt(run, late.at).server(follower).log.index;
    if (start.leaders[0] !== leader || entries.length === 0 || own <= upTo || own !== 2 + more) return null;
    return {
      ...pausedRun(run, instant, late.at + ms(1)),
      parts: [howManyQuestion('length', 0, own, length)],
      ask: isOff ? 'off' : 'on',
      facts: {
        leader: fact.servers(leader),
        follower: fact.servers(follower),
        last: fact.number(own),
        upTo: fact.number(upTo),
        length: fact.number(length),
      },
      outcome: isOff ? 'cut' : 'kept',
      rule: isOff ? 'truncateConflict' : 'keepEntries',
      section: 'Figure 2, AppendEntries 3; §5.3',
      change: { run: withRaftOptions(run, { off: isOff ? [] : ['overTruncate'] }), time: instant },
    };
  },
};

/** A follower returns to a leader whose log starts after a snapshot. */
export const snapshotGapChallenge: Challenge = {
  id: 'snapshot-gap',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, follower] = random.shuffle(serversExcept(3));
    const early = random.int(1, 2);
    const writes = random.int(2, 4);
    const isEarly = random.cycle([false, true, false]);
    const crashAt = 190 + 40 * early;
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(3), [
      [20, act.expireTimer(leader)],
      ...Array.from({ length: early }, (_, i) => [100 + 40 * i, act.put('x', String(i + 1), { to: leader })] as const),
      ...(isEarly ? [[crashAt - 5, act.compactLog(leader)] as const] : []),
      [crashAt, act.crash(follower)],
      ...Array.from(
        { length: writes },
        (_, i) => [crashAt + 20 + 45 * i, act.put('y', String(i + 3), { to: leader })] as const,
      ),
      ...(isEarly ? [] : [[crashAt + 45 * writes - 15, act.compactLog(leader)] as const]),
      [crashAt + 260, act.restart(follower)],
    ]);
    const instant = ms(crashAt + 261);
    const start = runStateAt(run, instant);
    const { snapshot, log } = start.server(leader);
    const changed = firstMatchingTransition(
      run,
      instant,
      instant + ms(900),
      ({ server, before, after }) => server === follower && before?.log !== after?.log,
    );
    const type = changed?.flight?.packet.type;
    if (start.leaders[0] !== leader || snapshot === null || changed === null || type === undefined) return null;
    const whole = firstMatchingTransition(
      run,
      instant,
      instant + ms(1200),
      (_, { hosts }) => hosts[follower - 1].server.log.index === log.index,
    );
    const gap = start.server(follower).log.index < snapshot.last.index;
    if (whole === null || gap === isEarly) return null;
    const base = runStateAt(run, whole.at).server(follower).snapshot?.last.index ?? 0;
    return {
      ...pausedRun(run, instant, whole.at),
      parts: [
        whichWordQuestion('rpc', ['AppendEntries', 'InstallSnapshot', 'RequestVote'], type),
        howManyQuestion('first', 1, log.index, base + 1),
      ],
      facts: {
        leader: fact.servers(leader),
        follower: fact.servers(follower),
        base: fact.number(snapshot.last.index),
        last: fact.number(start.server(follower).log.index),
        needed: fact.number(start.server(follower).log.index + 1),
      },
      outcome: gap ? 'gap' : 'reaches',
      rule: gap ? 'sendSnapshot' : 'sendEntries',
      change: raftRunForkedWithAction(run, instant, act.put('z', '9', { to: leader })),
    };
  },
};
