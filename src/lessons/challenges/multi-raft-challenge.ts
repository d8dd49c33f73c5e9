/** The challenge about several Raft groups on the same servers (D§2.2, §5.2). */
import type { ServerId } from '../../engine/cluster-model';
import { createRaftRun, type Run, runOfGroup, SECOND } from '../../engine/sim';
import { countFact, numberFact, serversFact } from '../chapters';
import { clientPut, crash, expireTimer, inGroup, randomTimeoutConfig, timedActions } from '../scenarios';
import { allQuestionsOrNull, type Challenge, multipleChoiceQuestion, valueChoice } from './challenge';
import {
  firstTransition,
  forkWithAction,
  instantOfRun,
  ms,
  runTransitionsBetween,
  serversExcept,
  startsCandidacy,
} from './run-queries';
import type { SeededRandom } from './seeded-random';

const GROUPS = [1, 2, 3];
const LETTERS = ['α', 'β', 'γ'];
const CRASH_AT = 300;
const WRITE_AT = 1100;

/** The servers that fail lead some groups, none, or form a majority. */
export const manyGroupsChallenge: Challenge = {
  id: 'many-groups',
  logs: false,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['one', 'majority', 'follower', 'one', 'majority'] as const);
    const leaders = GROUPS.map(() => random.int(1, 5));
    const down = chooseCrashedServers(random, kind, leaders);
    if (down === null) return null;
    const run = runOf(random, leaders, down);
    const moment = ms(CRASH_AT) - 1;
    const until = moment + 2 * SECOND;
    const groups = GROUPS.map((group) => runOfGroup(run, group));
    const isSet = groups.every((own, i) => instantOfRun(own, moment).leaders.join() === String(leaders[i]));
    const elects = groups.map((own) => firstTransition(own, moment, until, startsCandidacy()) !== null);
    const answers = groups.map((own) => isAnswered(own, ms(WRITE_AT) - 1, until));
    // Situations with failed elections are skipped.
    const isPlain = elects.every((elect, i) => elect === down.includes(leaders[i]));
    if (!isSet || !isPlain || answers.some((answer) => answer !== down.length < 3)) return null;
    const choices = LETTERS.map(valueChoice);
    const parts = allQuestionsOrNull(
      multipleChoiceQuestion('elect', choices, (_, i) => elects[i]),
      multipleChoiceQuestion('answer', choices, (_, i) => answers[i]),
    );
    if (parts === null) return null;
    const [other] = serversExcept(5, ...down);
    const [alpha, beta, gamma] = leaders.map((id) => serversFact(id));
    return {
      run,
      moment,
      play: { run, from: moment, until },
      parts,
      ask: kind,
      facts: {
        alpha,
        beta,
        gamma,
        down: serversFact(...down),
        other: serversFact(other),
        all: countFact(5),
        up: countFact(5 - down.length),
        seconds: numberFact(2),
      },
      outcome: kind,
      rule: kind === 'one' ? 'beginElection' : kind === 'majority' ? 'commitByCounting' : 'heartbeat',
      section: 'D§2.2; §5.2',
      change: forkWithAction(run, moment, crash(other)),
    };
  },
};

/** The servers that crash, in ascending order; null if these leaders do not allow this case. */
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
  return {
    ...createRaftRun(random.runSeed, config),
    actions: timedActions(
      ...leaders.map((id, i) => [20 + 20 * i, i === 0 ? expireTimer(id) : inGroup(i + 1, expireTimer(id))] as const),
      ...down.map((id, i) => [CRASH_AT + i / 1000, crash(id)] as const),
      ...GROUPS.map(
        (group) => [WRITE_AT, group === 1 ? clientPut('x', '1') : inGroup(group, clientPut('x', '1'))] as const,
      ),
    ),
  };
}

const isAnswered = (run: Run, from: number, until: number): boolean =>
  runTransitionsBetween(run, from, until).some(({ events }) =>
    events.some((event) => event.type === 'return' && event.status === 'ok'),
  );
