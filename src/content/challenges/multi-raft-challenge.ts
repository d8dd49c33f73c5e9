/** The challenge about several Raft groups on the same servers (D§2.2, §5.2). */
import type { ServerId } from '../../engine/cluster-model';
import { type Run, runOfRaftGroup, SECOND } from '../../engine/sim';
import { randomTimeoutConfig, scriptedRun } from '../scenarios';
import { act, fact, ms, on } from '../vocabulary';
import { type Challenge, multipleChoiceQuestion, pausedRun, valueAnswerChoice } from './challenge-builders';
import {
  clientsAnswered,
  firstMatchingTransition,
  raftRunForkedWithAction,
  runStateAt,
  serversExcept,
} from './run-queries';
import type { SeededRandom } from './seeded-random';

const GROUPS = [1, 2, 3];
const LETTERS = ['α', 'β', 'γ'];
const CRASH_AT = 300;
const WRITE_AT = 1100;

/** The servers that fail either lead some groups, lead none, or form a majority. */
export const multiRaftChallenge: Challenge = {
  id: 'many-groups',
  logs: false,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['one', 'majority', 'follower', 'one', 'majority'] as const);
    const leaders = GROUPS.map(() => random.int(1, 5));
    const down = chooseCrashedServers(random, kind, leaders);
    if (down === null) return null;
    const run = runOf(random, leaders, down);
    const instant = ms(CRASH_AT) - 1;
    const until = instant + 2 * SECOND;
    const groups = GROUPS.map((group) => runOfRaftGroup(run, group));
    const isSet = groups.every((own, i) => runStateAt(own, instant).leaders.join() === String(leaders[i]));
    const elects = groups.map((own) => firstMatchingTransition(own, instant, until, on.electionStart()) !== null);
    const answers = groups.map((own) => clientsAnswered(own, ms(WRITE_AT) - 1, until).size > 0);
    // Skip the situation unless elections start in exactly the groups whose leader crashed.
    const isPlain = elects.every((elect, i) => elect === down.includes(leaders[i]));
    if (!isSet || !isPlain || answers.some((answer) => answer !== down.length < 3)) return null;
    const choices = LETTERS.map(valueAnswerChoice);
    const [other] = serversExcept(5, ...down);
    const [alpha, beta, gamma] = leaders.map((id) => fact.servers(id));
    return {
      ...pausedRun(run, instant, until),
      parts: [
        multipleChoiceQuestion('elect', choices, (_, i) => elects[i]),
        multipleChoiceQuestion('answer', choices, (_, i) => answers[i]),
      ],
      ask: kind,
      facts: {
        alpha,
        beta,
        gamma,
        down: fact.servers(...down),
        other: fact.servers(other),
        all: fact.count(5),
        up: fact.count(5 - down.length),
        seconds: fact.number(2),
      },
      outcome: kind,
      rule: kind === 'one' ? 'beginElection' : kind === 'majority' ? 'commitByCounting' : 'heartbeat',
      section: 'D§2.2; §5.2',
      change: raftRunForkedWithAction(run, instant, act.crash(other)),
    };
  },
};

/** The servers that crash, in ascending order, or null if this draw doesn't make a good example of `kind`. */
function chooseCrashedServers(
  random: SeededRandom,
  kind: 'one' | 'majority' | 'follower',
  leaders: readonly ServerId[],
): ServerId[] | null {
  const idle = serversExcept(5, ...leaders);
  if (kind === 'follower') return [random.pick(idle)];
  if (kind === 'one') return new Set(leaders).size < 2 ? null : [random.pick(leaders)];
  const down = random.shuffle(serversExcept(5)).slice(0, 3);
  const lost = leaders.filter((id) => down.includes(id)).length;
  return lost === 0 || lost === 3 ? null : down.sort((a, b) => a - b);
}

function runOf(random: SeededRandom, leaders: readonly ServerId[], down: readonly ServerId[]): Run {
  const base = randomTimeoutConfig();
  const config = { ...base, groups: 3, clients: { ...base.clients, timeout: ms(120) } };
  return scriptedRun(random.runSeed, config, [
    ...leaders.map(
      (id, i) => [20 + 20 * i, i === 0 ? act.expireTimer(id) : act.inGroup(i + 1, act.expireTimer(id))] as const,
    ),
    ...down.map((id, i) => [CRASH_AT + i / 1000, act.crash(id)] as const),
    ...GROUPS.map(
      (group) => [WRITE_AT, group === 1 ? act.put('x', '1') : act.inGroup(group, act.put('x', '1'))] as const,
    ),
  ]);
}
