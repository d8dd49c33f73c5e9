import { paperFigureConfig, randomTimeoutConfig, scriptedRun } from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  howManyQuestion,
  pausedRun,
  whichServerQuestion,
  yesOrNoQuestion,
} from '../challenge-builders';
import {
  countVotesFor,
  firstMatchingTransition,
  raftRunForkedWithAction,
  runningElectionTimers,
  runStateAt,
  runTransitionsBetween,
  serversExcept,
  timersDecide,
  withRaftOptions,
} from '../run-queries';

/** A winner stops counting at a majority, so its tally would contradict an answer of more votes than that. */
const tallyOfVotes = (votes: number, majority: number) => (votes > majority ? null : undefined);

/** The leader crashed. Whose timer expires first, and is that enough to win? */
export const firstCandidateChallenge: Challenge = {
  id: 'first-candidate',
  logs: true,
  client: false,
  draw: (random) => {
    const leader = random.int(1, 5);
    const [late] = random.shuffle(serversExcept(5, leader));
    const isLate = random.cycle([false, true, true]);
    const crashAt = random.int(262, 320);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(), [
      [20, act.expireTimer(leader)],
      [120, act.put('x', '1', { to: leader })],
      [200, act.put('y', '2', { to: leader })],
      ...(isLate
        ? ([
            [190, act.isolate(late)],
            [crashAt + 1, act.rejoin(late)],
          ] as const)
        : []),
      [crashAt, act.crash(leader)],
    ]);
    const instant = ms(crashAt + 30);
    const stood = firstMatchingTransition(run, ms(60), ms(1600), on.electionStart());
    const won = firstMatchingTransition(run, instant, ms(1600), on.elected());
    if (stood === null || won === null || stood.at <= instant) return null;
    const start = runStateAt(run, instant);
    if (!start.crashed.includes(leader) || start.server(leader).currentTerm !== 1) return null;
    const [soonest, second] = runningElectionTimers(start);
    const isWon = won.server === stood.server && won.after?.currentTerm === stood.after?.currentTerm;
    const isBehind = isLate && stood.server === late;
    // A near tie is a separate challenge.
    if (isWon ? second.at - soonest.at < ms(35) || isBehind : !isBehind || second.at - soonest.at < ms(25)) return null;
    const lastReply = runTransitionsBetween(run, stood.at, won.at).findLast(
      ({ server, kind, after }) => server === stood.server && kind === 'deliver' && after?.role === 'candidate',
    );
    return {
      ...pausedRun(run, instant, (isWon ? won : (lastReply ?? won)).at),
      parts: [whichServerQuestion('first', serversExcept(5, leader), stood.server), yesOrNoQuestion('wins', isWon)],
      facts: {
        leader: fact.servers(leader),
        term: fact.number(1),
        first: fact.servers(stood.server ?? 0),
        winner: fact.servers(won.server ?? 0),
        newTerm: fact.number(won.after?.currentTerm ?? 0),
        second: fact.servers(second.id),
      },
      outcome: isWon ? 'wins' : 'behind',
      rule: isWon ? 'beginElection' : 'refuseStaleLog',
      change: raftRunForkedWithAction(run, instant, act.expireTimer(second.id)),
      notes: { type: 'timers' },
    };
  },
};

/** Two timers expire within one network delay. */
export const nearlySimultaneousTimeoutsChallenge: Challenge = {
  id: 'near-tie',
  logs: false,
  client: false,
  draw: (random) => {
    const leader = random.int(1, 5);
    const crashAt = random.int(120, 300);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(), [
      [20, act.expireTimer(leader)],
      [crashAt, act.crash(leader)],
    ]);
    const instant = ms(crashAt + 30);
    const start = runStateAt(run, instant);
    const [one, two, three] = runningElectionTimers(start);
    if (start.term !== 1 || start.server(leader).currentTerm !== 1) return null;
    if (two.at - one.at > ms(9) || three.at - one.at < ms(45)) return null;
    const won = firstMatchingTransition(run, instant, ms(2500), on.elected());
    const term = won?.after?.currentTerm ?? 0;
    // Alternate the two outcomes between variants, so that they're equally common.
    if (won === null || term > 2 !== random.cycle([false, true])) return null;
    // Both servers must be candidates in the next term, and if it has no winner, each must have two votes.
    const seen = runTransitionsBetween(run, instant, won.at);
    const both = [one.id, two.id].every((id) => seen.some((each) => on.electionStart(id)(each)));
    const isTie = [one.id, two.id].every((id) => countVotesFor(id, 2, seen) === 2);
    if (!both || (term > 2 && !isTie)) return null;
    return {
      ...pausedRun(run, instant, won.at),
      parts: [howManyQuestion('term', 2, 5, term)],
      facts: {
        leader: fact.servers(leader),
        both: fact.servers(...[one.id, two.id].sort((a, b) => a - b)),
        gap: fact.number(Math.max(1, Math.round((two.at - one.at) / 1000))),
        winner: fact.servers(won.server ?? 0),
        newTerm: fact.number(term),
        votes: fact.count(countVotesFor(won.server ?? 0, term, seen)),
        majority: fact.count(start.majority),
        second: fact.servers(two.id),
      },
      needsLuck: true,
      outcome: term === 2 ? 'won' : 'split',
      rule: term === 2 ? 'grantVote' : 'electAgain',
      change: raftRunForkedWithAction(run, instant, act.expireTimer(two.id)),
      notes: { type: 'timers' },
    };
  },
};

/** A server that's missing an entry is the first candidate. */
export const shortLogCandidateChallenge: Challenge = {
  id: 'short-log',
  logs: true,
  client: false,
  draw: (random) => {
    const leader = random.int(1, 5);
    const others = random.shuffle(serversExcept(5, leader));
    const lacking = others.slice(0, random.cycle([1, 3, 2]));
    const [stale] = lacking;
    const [holder] = others.slice(lacking.length);
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(), [
      [20, act.expireTimer(leader)],
      [110, act.put('x', '1', { to: leader })],
      ...lacking.map((id) => [190, act.isolate(id)] as const),
      [205, act.put('y', '2', { to: leader })],
      [250, act.crash(leader)],
      ...lacking.map((id) => [251, act.rejoin(id)] as const),
      [275, act.expireTimer(stale)],
    ]);
    const instant = ms(274);
    const start = runStateAt(run, instant);
    const last = start.server(leader).log.index;
    const has = (id: number) => start.server(id).log.index === last;
    if (start.term !== 1 || last !== 3 || lacking.some(has) || others.filter(has).length !== 4 - lacking.length) {
      return null;
    }
    const won = firstMatchingTransition(run, instant, ms(2000), on.elected());
    const term = won?.after?.currentTerm ?? 0;
    if (won === null || (won.server === stale && term !== 2)) return null;
    const votes = countVotesFor(stale, 2, runTransitionsBetween(run, instant, won.at + ms(60)));
    const isDecided =
      votes >= start.majority ? won.server === stale : timersDecide(start, others.filter(has), won.server);
    const needsLuck = votes !== lacking.length || !isDecided;
    if (needsLuck && random.isForTest) return null;
    return {
      ...pausedRun(run, instant, won.at + ms(won.server === stale ? 25 : 0)),
      parts: [
        howManyQuestion('votes', 1, 4, votes),
        whichServerQuestion('leader', serversExcept(5, leader), won.server),
      ],
      needsLuck,
      facts: {
        leader: fact.servers(leader),
        stale: fact.servers(stale),
        entry: fact.number(last),
        votes: fact.count(votes),
        majority: fact.count(start.majority),
        winner: fact.servers(won.server ?? 0),
        newTerm: fact.number(term),
        holder: fact.servers(holder),
        holders: fact.count(others.filter(has).length + 1),
        all: fact.count(5),
      },
      tally: tallyOfVotes(votes, start.majority),
      outcome: won.server === stale ? 'minority' : 'refused',
      rule: 'refuseStaleLog',
      change: raftRunForkedWithAction(run, instant, act.expireTimer(holder)),
      // If the candidate loses, the timers decide which server becomes the leader.
      notes: { type: 'timers', forced: { server: stale, at: ms(275) } },
    };
  },
};

/** The longer log has the earlier last term. */
export const longLogChallenge: Challenge = {
  id: 'long-log',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, short, long, other] = random.shuffle(serversExcept(5));
    const isLong = random.cycle([true, false]);
    const [candidate, rival] = isLong ? [long, short] : [short, long];
    const outdated = isLong && random.chance(50) ? [long] : [long, other];
    const [shared, extra] = [random.int(1, 2), random.int(2, 3)];
    const ofFirstTerm = (length: number) => Array.from({ length }, () => 1);
    const initial = serversExcept(5).map((id) => ({
      currentTerm: 2,
      votedFor: null,
      log: outdated.includes(id) ? ofFirstTerm(shared + extra) : [...ofFirstTerm(shared), 2],
    }));
    const run = scriptedRun(random.runSeed, paperFigureConfig(initial, ms(50), { noop: true }), [
      [1, act.crash(leader)],
      [30, act.expireTimer(candidate)],
    ]);
    const [instant, until] = [ms(29), ms(55)];
    const votes = countVotesFor(candidate, 3, runTransitionsBetween(run, instant, until));
    const wins = firstMatchingTransition(run, instant, until, on.elected(candidate)) !== null;
    return {
      ...pausedRun(run, instant, until),
      parts: [howManyQuestion('votes', 1, 4, votes), yesOrNoQuestion('wins', wins)],
      facts: { leader: fact.servers(leader), candidate: fact.servers(candidate), rival: fact.servers(rival) },
      tally: tallyOfVotes(votes, runStateAt(run, instant).majority),
      outcome: wins ? 'later' : 'longer',
      rule: 'refuseStaleLog',
      change: raftRunForkedWithAction(run, instant, act.expireTimer(rival)),
    };
  },
};

/** Servers restart after voting. If they didn't persist their votes, they can vote again in the same term. */
export const forgottenVoteChallenge: Challenge = {
  id: 'forgotten-vote',
  logs: false,
  client: false,
  draw: (random) => {
    const [leader, second, ...rest] = random.shuffle(serversExcept(5));
    const voters = rest.slice(random.int(0, 1));
    const fresh = serversExcept(5, leader, second, ...voters);
    const forget = random.shuffle(voters).slice(0, random.int(1, voters.length));
    const wanted = random.cycle(['two', 'enough', 'kept', 'two', 'kept'] as const);
    const isOff = wanted !== 'kept';
    const off = isOff ? (['noPersistVote'] as const) : [];
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(5, { noop: false, off }), [
      [5, act.partition([leader, ...voters], [second, ...fresh])],
      [20, act.expireTimer(leader)],
      ...forget.map((id) => [70, act.crash(id)] as const),
      ...forget.map((id) => [80, act.restart(id)] as const),
      [85, act.partition([leader], serversExcept(5, leader))],
      [90, act.expireTimer(second)],
    ]);
    const instant = ms(89);
    const start = runStateAt(run, instant);
    const isSet = start.leaders[0] === leader && start.server(second).currentTerm === 0 && start.crashed.length === 0;
    if (!isSet) return null;
    const won = firstMatchingTransition(run, instant, ms(150), on.elected(second));
    const until = won?.at ?? ms(150);
    const leaders = runTransitionsBetween(run, 0, until).filter(
      ({ rules, after }) => rules.includes('winElection') && after?.currentTerm === 1,
    ).length;
    const votes = countVotesFor(second, 1, runTransitionsBetween(run, instant, ms(150)));
    if (isOff && leaders > 1 !== (wanted === 'two')) return null;
    return {
      ...pausedRun(run, instant, won === null ? until : won.at + ms(30)),
      parts: [howManyQuestion('votes', 1, 5, votes), howManyQuestion('leaders', 0, 2, leaders)],
      ask: isOff ? 'off' : 'on',
      facts: {
        leader: fact.servers(leader),
        second: fact.servers(second),
        forget: fact.servers(...forget.slice().sort((a, b) => a - b)),
        votes: fact.count(votes),
        majority: fact.count(start.majority),
        leaders: fact.count(leaders),
        term: fact.number(1),
      },
      tally: tallyOfVotes(votes, start.majority),
      outcome: !isOff ? 'kept' : leaders > 1 ? 'two' : 'enough',
      rule: 'persistBeforeSend',
      section: 'Figure 2, State; §5.2',
      change: { run: withRaftOptions(run, { off: isOff ? [] : ['noPersistVote'] }), time: instant },
    };
  },
};
