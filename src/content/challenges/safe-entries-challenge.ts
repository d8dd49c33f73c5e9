/** The challenge about which entries are safe. It plays the election that keeps the fewest entries (§5.4). */
import { fatesOf, searchToEnd, tableOfLogs } from '../../engine/log-questions';
import type { Run } from '../../engine/sim';
import { paperFigureConfig, scriptedRun, type TimedAction } from '../scenarios';
import { act, fact, ms, on } from '../vocabulary';
import { type AnswerChoice, type Challenge, multipleChoiceQuestion } from './challenge-builders';
import {
  firstMatchingTransition,
  raftRunForkedWithAction,
  runStateAt,
  serversExcept,
  withExtraAction,
} from './run-queries';
import type { SeededRandom } from './seeded-random';

/**
 * A run in which servers become the leader, are cut off, and crash. At the end, all are running and there's no leader.
 */
function randomLeaderlessRun(random: SeededRandom) {
  const empty = serversExcept(5).map(() => ({ currentTerm: 0, votedFor: null, log: [] }));
  const steps: TimedAction[] = [];
  let time = 10;
  for (let round = 0; round < 4; round++) {
    const [leader, ...others] = random.shuffle(serversExcept(5));
    const voters = [leader, ...others.slice(0, random.int(2, 4))];
    const near = voters.slice(0, random.int(1, 4));
    steps.push(
      [time, act.partition(voters)],
      [time + 1, act.expireTimer(leader)],
      [time + 40, act.expireTimer(leader)],
    );
    steps.push([time + 66, act.partition(near)], [time + 70, act.put('x', String(round + 1), { to: leader })]);
    if (random.chance(35)) steps.push([time + 75, act.put('y', String(round + 5), { to: leader })]);
    steps.push([time + 190, act.crash(leader)], [time + 192, act.restart(leader)]);
    time += 200;
  }
  steps.push([time, act.heal()], ...serversExcept(5).map((id) => [time + 1, act.crash(id)] as const));
  steps.push(...serversExcept(5).map((id) => [time + 30, act.restart(id)] as const));
  const run = scriptedRun(random.runSeed, paperFigureConfig(empty, ms(50)), steps);
  return { run, instant: ms(time + 40) };
}

/** Every set of three of the five servers that includes this one. */
function majoritiesWith(server: number): number[][] {
  const others = serversExcept(5, server);
  return others.flatMap((a, i) => others.slice(i + 1).map((b) => [server, a, b]));
}

/** Ways for a server to win an election from now on with two other votes, and the run that follows. */
function elections({ run, instant }: ReturnType<typeof randomLeaderlessRun>) {
  return serversExcept(5).flatMap((server) =>
    majoritiesWith(server).flatMap((group) => {
      let tried = withExtraAction(run, instant + ms(1), act.partition(group));
      for (const wait of [2, 42, 82]) tried = withExtraAction(tried, instant + ms(wait), act.expireTimer(server));
      const won = firstMatchingTransition(tried, instant, instant + ms(140), on.elected(server));
      return won === null ? [] : [{ run: tried, server, won: won.at, log: runStateAt(tried, won.at).log(server) }];
    }),
  );
}

/** Which entries will be in the log of every future leader? */
export const safeToApplyChallenge: Challenge = {
  id: 'safe-to-apply',
  hidesCommits: true,
  logs: true,
  client: false,
  draw: (random) => {
    const start = randomLeaderlessRun(random);
    const now = runStateAt(start.run, start.instant);
    const owner = serversExcept(5).reduce((best, id) => (now.log(id).length > now.log(best).length ? id : best));
    const log = now.log(owner);
    if (log.length < 3 || log.length > 6 || now.leaders.length > 0 || now.crashed.length > 0) return null;
    const wanted = random.cycle([1, 2, 0, 1, 3]);
    const logs = serversExcept(5).map((id) => now.log(id));
    const safe = searchToEnd(fatesOf(tableOfLogs(logs))).filter(({ fate }) => fate === 'safe');
    const isSafe = (i: number) => safe.some(({ index, term }) => index === i + 1 && term === log[i]);
    const count = log.filter((_, i) => isSafe(i)).length;
    if (count !== wanted || count === log.length) return null;
    const tries = elections(start);
    const choices = log.map((term, i): AnswerChoice => ({ type: 'entry', index: i + 1, term }));
    const part = multipleChoiceQuestion('safe', choices, (_, i) => isSafe(i));
    const worst = tries.reduce(
      (a, b) => (commonPrefixLength(b.log, log) < commonPrefixLength(a.log, log) ? b : a),
      tries[0],
    );
    if (tries.length < 4 || commonPrefixLength(worst.log, log) !== count) return null;
    const healed = withExtraAction(
      withExtraAction(worst.run, worst.won + ms(60), act.heal()),
      worst.won + ms(70),
      act.put('z', '9', { to: worst.server }),
    );
    const until = worst.won + ms(400);
    const end = runStateAt(healed, until);
    // The run must show the first unsafe entry disappear from every log.
    if (serversExcept(5).some((id) => end.log(id)[count] === log[count])) return null;
    return {
      run: start.run,
      instant: start.instant,
      play: { run: healed, from: start.instant, until },
      parts: [part],
      facts: {
        owner: fact.servers(owner),
        safe: fact.number(count),
        lost: fact.number(count + 1),
        server: fact.servers(worst.server),
        voters: fact.servers(...majorityOf(worst.run).filter((id) => id !== worst.server)),
      },
      outcome: count === 0 ? 'none' : 'some',
      rule: 'refuseStaleLog',
      section: '§5.4.1, §5.4.2',
      change: raftRunForkedWithAction(start.run, start.instant, act.partition(majorityOf(worst.run))),
    };
  },
};

function majorityOf(run: Run): number[] {
  const last = run.actions.findLast(({ action }) => action.type === 'partition')?.action;
  return last?.type === 'partition' ? last.groups[0].slice().sort((a, b) => a - b) : [];
}

function commonPrefixLength(a: readonly number[], b: readonly number[]): number {
  const differ = a.findIndex((term, i) => term !== b[i]);
  return differ < 0 ? a.length : differ;
}
