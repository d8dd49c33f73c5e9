/** Challenges about membership changes (§6, D§4) and about several groups. */
import { entriesBetween } from '../../../engine/raft/log';
import { type Run, SECOND } from '../../../engine/sim';
import { randomTimeoutConfig, scriptedRun } from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  multipleChoiceQuestion,
  pausedRun,
  whichServerQuestion,
  wordAnswerChoice,
} from '../challenge-builders';
import { runStateAt, runTransitionsBetween, serversExcept, withRaftOptions } from '../run-queries';

/** A leader removes itself. In most variants, it steps down without waiting for the change to be committed. */
export const leaderRemovesItselfEarlyChallenge: Challenge = {
  id: 'leaving-early',
  logs: true,
  client: false,
  draw: (random) => {
    const servers = random.cycle([4, 4, 3, 5]);
    const [leader, down, ...rest] = random.shuffle(serversExcept(servers));
    const isOff = random.cycle([true, true, false, true, true]);
    const crashes = random.cycle([true, false, true]) && servers > 3;
    const change = act.changeMembers(leader, serversExcept(servers, leader));
    const run = scriptedRun(random.runSeed, randomTimeoutConfig(servers, { off: isOff ? ['removeSelfEarly'] : [] }), [
      [20, act.expireTimer(leader)],
      [110, act.put('x', '1', { to: leader })],
      ...(crashes ? [[190, act.crash(down)] as const] : []),
      ...serversExcept(servers, leader).map((id) => [239, act.cut(leader, id)] as const),
      [240, change],
      [272, act.heal()],
    ]);
    const instant = ms(238);
    const until = instant + 3 * SECOND;
    const start = runStateAt(run, instant);
    const end = runStateAt(run, until);
    if (start.leaders[0] !== leader || start.term !== 1) return null;
    const now = end.leaders.length === 0 ? null : end.leaders[0];
    const isStuck = isOff && crashes && servers === 4;
    if ((now === null) !== isStuck) return null;
    return {
      ...pausedRun(run, instant, until),
      parts: [whichServerQuestion('leader', serversExcept(servers), now, true)],
      ask: `${isOff ? 'off' : 'on'}${crashes ? 'Crashed' : ''}`,
      facts: {
        leader: fact.servers(leader),
        down: fact.servers(down),
        rest: fact.servers(...serversExcept(servers, leader)),
        all: fact.count(servers),
        majority: fact.count(start.majority),
        seconds: fact.number(3),
        winner: now === null ? fact.servers() : fact.servers(now),
        alive: fact.servers(...rest.slice().sort((a, b) => a - b)),
      },
      needsLuck: true,
      outcome: !isOff ? 'stays' : now === null ? 'stuck' : 'luck',
      rule: 'leaveCluster',
      change: { run: withRaftOptions(run, { off: isOff ? [] : ['removeSelfEarly'] }), time: instant },
    };
  },
};

const SIDES = [
  [
    [1, 2],
    [3, 4, 5],
  ],
  [
    [1, 2, 4],
    [3, 5],
  ],
  [[1], [2, 3, 4, 5]],
] as const;

/** The network is partitioned in the middle of a membership change. */
export const jointMajorityChallenge: Challenge = {
  id: 'joint-majority',
  logs: true,
  client: false,
  draw: (random) => {
    const mode = random.cycle(['joint', 'jump', 'single'] as const);
    const sides = random.cycle([SIDES[0], SIDES[0], SIDES[0], SIDES[1], SIDES[0], SIDES[2]]);
    const voters = mode === 'single' ? [1, 2, 3, 4] : [1, 2, 3, 4, 5];
    const run: Run = scriptedRun(
      random.runSeed,
      {
        ...randomTimeoutConfig(5, { off: mode === 'jump' ? ['configJump'] : [] }),
        voters: 3,
        clients: { ...randomTimeoutConfig().clients, count: 2 },
      },
      [
        [20, act.expireTimer(3)],
        [110, act.put('x', '1', { to: 3 })],
        [180, act.cut(3, 1)],
        [180, act.cut(3, 2)],
        [185, act.changeMembers(3, voters, mode === 'joint')],
        [275, act.partition([...sides[0]], [...sides[1]])],
        [276, act.repair(3, 1)],
        [277, act.repair(3, 2)],
        [700, act.put('x', '7', { to: 1 })],
        [700, act.put('x', '8', { client: 2, to: 3 })],
      ],
    );
    const instant = ms(278);
    const until = ms(1200);
    const start = runStateAt(run, instant);
    const end = runStateAt(run, until);
    const hasNew = (id: number) => start.server(id).configurationIndex > 0;
    if (start.leaders[0] !== 3 || start.term !== 1 || !hasNew(3) || hasNew(1) || hasNew(2)) return null;
    const canCommit = (side: readonly number[], client: number) =>
      side.some((id) => {
        const { log, commitIndex } = end.server(id);
        const write = entriesBetween(log, 1, log.index).findLast(
          ({ command }) =>
            command.type === 'client' &&
            command.client === client &&
            command.operation.type === 'put' &&
            ['7', '8'].includes(command.operation.value),
        );
        return write !== undefined && write.index <= commitIndex;
      });
    const answers = [canCommit(sides[0], 1), canCommit(sides[1], 2)];
    const isBoth = answers[0] && answers[1];
    if (isBoth !== (mode === 'jump')) return null;
    const able = sides.filter((_, i) => answers[i]).flat();
    // One side always has a majority, but split votes can keep it from committing before the run ends.
    if (able.length === 0) return null;
    const lastCommit = runTransitionsBetween(run, instant, until).findLast(on.rule('commitByCounting'));
    return {
      ...pausedRun(run, instant, until),
      decidedAt: lastCommit?.at,
      parts: [
        multipleChoiceQuestion('commit', [wordAnswerChoice('sideA'), wordAnswerChoice('sideB')], (_, i) => answers[i]),
      ],
      ask: mode,
      facts: {
        leader: fact.servers(3),
        oldOnes: fact.servers(1, 2, 3),
        sideA: fact.servers(...sides[0].filter((id) => voters.includes(id))),
        sideB: fact.servers(...sides[1].filter((id) => voters.includes(id))),
        able: fact.servers(...able.filter((id) => voters.includes(id))),
        informed: fact.servers(...serversExcept(5).filter(hasNew)),
        entry: fact.number(start.server(3).configurationIndex),
        newOnes: mode === 'single' ? fact.servers(4) : fact.servers(4, 5),
      },
      outcome: mode === 'jump' ? 'both' : mode,
      rule: mode === 'joint' ? 'beginJoint' : 'changeMember',
      section: mode === 'single' ? 'D§4.1' : '§6',
      change: { run: withRaftOptions(run, { off: mode === 'jump' ? [] : ['configJump'] }), time: ms(184) },
      // When only S4 joins, S5 is a spare that plays no part.
      ...(mode === 'single' && { drawn: voters }),
    };
  },
};

export { multiRaftChallenge } from '../multi-raft-challenge';
