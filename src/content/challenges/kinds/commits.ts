/** Challenges about commitment: which entries are safe, since when, and which servers know it (§5.3, §5.4.2). */
import type { Action, Run } from '../../../engine/sim';
import {
  FIGURE_8_TIMES,
  figure8CommitScenario,
  figure8Scenario,
  randomTimeoutConfig,
  scriptedRun,
} from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  howManyQuestion,
  integersBetween,
  multipleChoiceQuestion,
  pausedRun,
  whichServerQuestion,
  whichWordQuestion,
  wordAnswerChoice,
  yesOrNoQuestion,
} from '../challenge-builders';
import {
  firstMatchingTransition,
  raftRunForkedWithAction,
  runStateAt,
  serversExcept,
  timersDecide,
  withExtraAction,
  withRaftOptions,
} from '../run-queries';

/**
 * A leader and two followers crash after a commit. In some variants, responses are sent before the entry is on disk.
 */
export const replyBeforePersistChallenge: Challenge = {
  id: 'lost-tail',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, one_, two, ...others] = random.shuffle(serversExcept(5));
    const wanted = random.cycle(['gone', 'kept', 'luck'] as const);
    const isOff = wanted !== 'kept';
    const slow = wanted === 'luck' ? [one_] : [one_, two];
    // The other servers' timers started earlier. For a self-test, restart those servers too, so that a server with the
    // entry can time out first.
    const late = wanted === 'luck' && random.isForTest ? others : [];
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { off: isOff ? ['ackBeforeFsync'] : [] }), [
      [20, act.expireTimer(leader)],
      [110, act.put('x', '1', { to: leader })],
      [190, act.partition([leader, one_, two], others)],
      ...slow.map((id) => [191, act.diskLatency(id, isOff ? 120 : 12)] as const),
      [205, act.put('y', '2', { to: leader })],
      [285, act.crash(leader)],
      [286, act.crash(one_)],
      [287, act.crash(two)],
      ...slow.map((id) => [288, act.diskLatency(id, 1)] as const),
      [292, act.restart(one_)],
      [293, act.restart(two)],
      ...late.flatMap((id) => [[289, act.crash(id)] as const, [294, act.restart(id)] as const]),
      [295, act.heal()],
    ]);
    const told = firstMatchingTransition(run, ms(200), ms(285), on.commit(3, leader));
    const instant = ms(296);
    const start = runStateAt(run, instant);
    const won = firstMatchingTransition(run, instant, ms(1500), on.elected());
    if (told === null || won === null || won.server === null || start.term !== 1) return null;
    const survives = won.after?.log.index !== undefined && runStateAt(run, won.at - 1).log(won.server)[2] === 1;
    if (isOff && survives !== (wanted === 'luck')) return null;
    // With the rule off, the servers without the entry are a majority, so any server can win.
    const needsLuck =
      survives !== (start.log(won.server)[2] === 1) ||
      !timersDecide(start, isOff ? serversExcept(5, leader) : [one_, two], won.server);
    if (needsLuck && random.isForTest) return null;
    return {
      ...pausedRun(run, instant, won.at + ms(40)),
      parts: [
        whichServerQuestion('leader', serversExcept(5, leader), won.server),
        yesOrNoQuestion('survives', survives),
      ],
      ask: isOff ? 'off' : 'on',
      facts: {
        leader: fact.servers(leader),
        two: fact.servers(...[one_, two, ...late].sort((a, b) => a - b)),
        slow: fact.servers(...slow.slice().sort((a, b) => a - b)),
        entry: fact.number(3),
        winner: fact.servers(won.server),
      },
      needsLuck,
      outcome: survives ? (isOff ? 'luck' : 'kept') : 'gone',
      rule: 'persistBeforeSend',
      change: { run: withRaftOptions(run, { off: isOff ? [] : ['ackBeforeFsync'] }), time: ms(200) },
      notes: { type: 'timers' },
    };
  },
};

/** A deposed leader does not know that it was replaced, and responses to it are still in transit. */
export const deposedLeaderChallenge: Challenge = {
  id: 'deposed-leader',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, one_, two, ...others] = random.shuffle(serversExcept(5));
    const wanted = random.cycle(['late', 'overtaken', 'alone', 'late', 'overtaken'] as const);
    const isAlone = wanted === 'alone';
    const slow = [random.int(9, 18) * 10, random.int(9, 18) * 10];
    const next = isAlone ? others[0] : one_;
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(), [
      [20, act.expireTimer(leader)],
      [110, act.put('x', '1', { to: leader })],
      [190, act.linkLatency(one_, leader, slow[0]), 'trick'],
      [190, act.linkLatency(two, leader, slow[1]), 'trick'],
      ...others.map((id) => [191, act.cut(leader, id)] as const),
      ...others.map((id) => [191, act.linkLatency(id, leader, 170), 'trick'] as const),
      ...(isAlone ? [[191, act.cut(leader, two)] as const] : []),
      [200, act.put('y', '2', { to: leader })],
      [252, act.expireTimer(next)],
    ]);
    const won = firstMatchingTransition(run, ms(250), ms(310), on.elected(next));
    if (won === null) return null;
    const instant = won.at;
    const start = runStateAt(run, instant);
    if (start.leaders.length !== 2 || start.server(leader).commitIndex !== 2) return null;
    const decided = firstMatchingTransition(
      run,
      instant,
      ms(600),
      (transition, cluster) =>
        on.commit(3, leader)(transition, cluster) ||
        (transition.server === leader && transition.after?.role !== 'leader'),
    );
    if (decided === null) return null;
    const isDone = decided.after?.role === 'leader';
    if (isDone !== (wanted === 'late')) return null;
    const { matchIndex } = runStateAt(run, isDone ? decided.at : decided.at - 1).server(leader);
    return {
      ...pausedRun(run, instant, decided.at),
      parts: [
        yesOrNoQuestion('commits', isDone),
        yesOrNoQuestion('holds', start.log(next).length >= 3 && start.log(next)[2] === 1),
      ],
      facts: {
        leader: fact.servers(leader),
        next: fact.servers(next),
        entry: fact.number(3),
        old: fact.number(1),
        newTerm: fact.number(2),
        replies: fact.number(serversExcept(5, leader).filter((id) => matchIndex[id] >= 3).length),
        stored: fact.servers(...start.holders(3, 1)),
      },
      outcome: isDone ? 'late' : isAlone ? 'alone' : 'overtaken',
      rule: isDone ? 'commitByCounting' : 'leaderStepsDown',
      section: '§5.1, §5.4.3',
      change: raftRunForkedWithAction(run, instant, act.crash(next)),
    };
  },
};

/** Renumbers the servers in a run's actions. */
function renamed(run: Run, name: (id: number) => number): Run {
  const actions = run.actions.map(({ action, ...recorded }) => {
    const changed: Record<string, unknown> = { ...action };
    if ('server' in action) changed.server = name(action.server);
    if ('groups' in action) changed.groups = action.groups.map((group) => group.map(name));
    if ('to' in action && action.to !== null) changed.to = name(action.to);
    return { ...recorded, action: changed as unknown as Action };
  });
  return { ...run, actions };
}

/** An entry from an earlier term is stored on a majority. */
export const figureEightChallenge: Challenge = {
  id: 'figure-8',
  hidesCommits: true,
  logs: true,
  client: false,
  draw: (random) => {
    const names = random.shuffle(serversExcept(5));
    const name = (id: number) => names[id - 1];
    const ending = random.cycle(['overwritten', 'committed', 'off'] as const);
    const offset = random.int(0, 3);
    const source = ending === 'committed' ? figure8CommitScenario : figure8Scenario;
    const moved = renamed(source.run, name);
    const config = {
      ...moved.config,
      initial: serversExcept(5).map(() => ({ currentTerm: 1 + offset, votedFor: name(1), log: [1 + offset] })),
      options: { ...moved.config.options, off: ending === 'off' ? (['commitOldTerm'] as const) : [] },
    };
    const run = { ...moved, config };
    const instant = ending === 'committed' ? ms(396) : ms(398);
    // The scenario goes on to restart the old leader, which the question doesn't mention.
    const until = ending === 'committed' ? source.until : ms(600) - 1;
    const start = runStateAt(run, instant);
    const [leader, last] = [name(1), name(5)];
    const old = 2 + offset;
    if (start.leaders[0] !== leader || start.holders(2, old).length !== 3) return null;
    const end = runStateAt(run, until);
    const committed = start.server(leader).commitIndex >= 2;
    const survives = end.holders(2, old).length >= end.majority;
    return {
      ...pausedRun(run, instant, until),
      parts: [yesOrNoQuestion('committed', committed), yesOrNoQuestion('survives', survives)],
      ask: ending,
      facts: {
        leader: fact.servers(leader),
        last: fact.servers(last),
        entry: fact.number(2),
        holders: fact.count(3),
        all: fact.count(5),
        old: fact.number(old),
        term: fact.number(4 + offset),
        between: fact.number(3 + offset),
      },
      tally: ending === 'committed' ? undefined : null,
      outcome: ending,
      rule: ending === 'off' ? 'commitByCounting' : 'holdBackOldTerm',
      section: '§5.4.2, Figure 8',
      change: { run: withRaftOptions(run, { off: ending === 'off' ? [] : ['commitOldTerm'] }), time: FIGURE_8_TIMES.b },
    };
  },
};

/** A new leader has all entries, but can't advance its commitIndex until it commits an entry from its own term. */
export const stuckCommitIndexChallenge: Challenge = {
  id: 'silent-leader',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, next] = random.shuffle(serversExcept(5));
    const noop = random.cycle([false, true]);
    const writes = random.int(1, 3);
    const first_ = noop ? 1 : 0;
    const begin: Run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { noop }), [
      [20, act.expireTimer(leader)],
      ...integersBetween(1, writes).map((n) => [110 + 4 * n, act.put('x', String(n), { to: leader })] as const),
    ]);
    const last = first_ + writes;
    const told = firstMatchingTransition(begin, ms(100), ms(300), on.commit(last, leader));
    if (told === null) return null;
    const crashed = withExtraAction(begin, told.at + 1, act.crash(leader));
    const stood = withExtraAction(crashed, told.at + ms(35), act.expireTimer(next));
    const won = firstMatchingTransition(stood, told.at, told.at + ms(120), on.elected(next));
    if (won === null) return null;
    const instant = won.at;
    const run = withExtraAction(stood, instant + ms(300), act.put('y', '9', { to: next }));
    const start = runStateAt(run, instant);
    const own = start.server(next).commitIndex;
    if (own >= last || start.log(next).length !== last + first_) return null;
    const until = instant + ms(480);
    const quiet = runStateAt(run, instant + ms(299)).server(next).commitIndex;
    const after = runStateAt(run, until).server(next).commitIndex;
    return {
      ...pausedRun(run, instant, until),
      parts: [howManyQuestion('quiet', own, last + 2, quiet), howManyQuestion('after', own, last + 2, after)],
      ask: noop ? 'noop' : 'plain',
      facts: {
        leader: fact.servers(leader),
        next: fact.servers(next),
        own: fact.number(own),
        wait: fact.number(300),
        delay: fact.number(run.config.network.latency.max / ms(1)),
        last: fact.number(last),
        quiet: fact.number(quiet),
        after: fact.number(after),
        term: fact.number(start.server(next).currentTerm),
      },
      outcome: noop ? 'noop' : 'plain',
      rule: noop ? 'appendNoop' : 'holdBackOldTerm',
      section: noop ? '§8; D§6.4' : '§5.4.2; §8',
      change: {
        run: withRaftOptions({ ...run, actions: run.actions.slice(0, -1) }, { noop: !noop }),
        time: told.at + ms(34),
      },
    };
  },
};

/** The followers' links have different latencies. Whose acknowledgment commits the entry? */
export const whoseAckCommitsChallenge: Challenge = {
  id: 'whose-answer',
  logs: true,
  client: false,
  draw: (random) => {
    const servers = random.cycle([5, 5, 7, 3]);
    const [leader, ...followers] = random.shuffle(serversExcept(servers));
    const trips = random.shuffle([12, 20, 28, 36, 44, 52, 60, 68]);
    const down = servers > 3 && random.cycle([false, true]) ? followers.slice(0, 1) : [];
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(servers), [
      [20, act.expireTimer(leader)],
      ...followers.flatMap((id, i) => [
        [150, act.linkLatency(leader, id, trips[i]), 'setUp'] as const,
        [150, act.linkLatency(id, leader, trips[i]), 'setUp'] as const,
      ]),
      ...down.map((id) => [320, act.crash(id)] as const),
      [450, act.put('x', '1', { to: leader })],
    ]);
    const taken = firstMatchingTransition(run, ms(450), ms(500), on.rule('acceptCommand', leader));
    if (taken === null) return null;
    const instant = taken.at + 1;
    const done = firstMatchingTransition(run, instant, ms(700), on.commit(2, leader));
    const from = done?.flight?.packet.from ?? null;
    const alive = serversExcept(servers, leader, ...down);
    const start = runStateAt(run, instant);
    if (done === null || start.leaders[0] !== leader || start.term !== 1) return null;
    if (from === null) return null;
    return {
      ...pausedRun(run, instant, done.at),
      parts: [whichServerQuestion('server', alive, from)],
      ask: down.length > 0 ? 'crashed' : 'all',
      facts: {
        leader: fact.servers(leader),
        down: fact.servers(...down),
        all: fact.count(servers),
        majority: fact.count(start.majority),
        others: fact.count(start.majority - 1),
        server: fact.servers(from),
        trip: fact.number(2 * trips[followers.indexOf(from)]),
      },
      outcome: down.length > 0 ? 'crashed' : 'all',
      rule: 'commitByCounting',
      change: raftRunForkedWithAction(run, instant, act.crash(from)),
      notes: {
        type: 'roundTrips',
        values: serversExcept(servers).map((id) => (alive.includes(id) ? 2 * trips[followers.indexOf(id)] : null)),
      },
    };
  },
};

const STATE_FIELDS = ['term', 'vote', 'log', 'commitIndex', 'lastApplied', 'role'] as const;

/** All servers crash and restart. */
export const fullClusterRestartChallenge: Challenge = {
  id: 'everybody-off',
  logs: true,
  client: false,
  draw: (random) => {
    const leader = random.int(1, 5);
    const writes = random.int(2, 4);
    const noop = random.cycle([true, false]);
    const hasSnapshot = random.cycle([false, false, true]);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { noop }), [
      [20, act.expireTimer(leader)],
      ...integersBetween(1, writes).map((n) => [90 + 40 * n, act.put('x', String(n), { to: leader })] as const),
      ...(hasSnapshot ? serversExcept(5).map((id) => [195, act.compactLog(id)] as const) : []),
      ...serversExcept(5).map((id) => [400, act.crash(id)] as const),
      ...serversExcept(5).map((id) => [430, act.restart(id)] as const),
      [1100, act.put('y', '9')],
    ]);
    const instant = ms(399);
    const start = runStateAt(run, instant);
    const risen = runStateAt(run, ms(431));
    const before = start.server(leader);
    const back = risen.server(leader);
    const apply = firstMatchingTransition(run, ms(431), ms(2500), ({ events }) =>
      events.some(({ type }) => type === 'apply'),
    );
    if (apply === null || before.role !== 'leader' || before.commitIndex !== writes + (noop ? 1 : 0)) return null;
    if (hasSnapshot === (back.snapshot === null) || (back.snapshot?.last.index ?? 0) >= before.commitIndex) return null;
    const isKept = {
      term: back.currentTerm === before.currentTerm,
      vote: back.votedFor === before.votedFor,
      log: risen.log(leader).join() === start.log(leader).join(),
      commitIndex: back.commitIndex === before.commitIndex,
      lastApplied: back.lastApplied === before.lastApplied,
      role: back.role === before.role,
    };
    const reason = apply.rules.includes('restartFromDisk')
      ? 'restart'
      : apply.rules.includes('winElection')
        ? 'election'
        : 'ownEntry';
    return {
      ...pausedRun(run, instant, apply.at),
      parts: [
        multipleChoiceQuestion('kept', STATE_FIELDS.map(wordAnswerChoice), (_, i) => isKept[STATE_FIELDS[i]]),
        howManyQuestion('commit', 0, before.log.index, back.commitIndex),
        whichWordQuestion('apply', ['restart', 'election', 'ownEntry'], reason),
      ],
      ask: hasSnapshot ? 'snapshot' : 'plain',
      facts: {
        leader: fact.servers(leader),
        commit: fact.number(before.commitIndex),
        base: fact.number(back.commitIndex),
        first: fact.servers(apply.server ?? 0),
        term: fact.number(apply.after?.currentTerm ?? 0),
        write: fact.text('y←9'),
      },
      outcome: `${hasSnapshot ? 'snapshot' : 'plain'}${noop ? '' : 'Quiet'}`,
      rule: 'restartFromDisk',
      section: 'Figure 2, State',
      change: { run: withRaftOptions(run, { noop: !noop }), time: instant },
      // Draw three servers, so that the picture doesn't reveal whether the same one becomes the leader again.
      drawn: [...new Set([leader, apply.server ?? leader, ...serversExcept(5)])].slice(0, 3).sort((a, b) => a - b),
    };
  },
};

export { safeToApplyChallenge } from '../safe-entries-challenge';
