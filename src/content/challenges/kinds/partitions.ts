/** Challenges about partitions, crashes and what clients see (§5.3, §8, D§6). */
import { entriesBetween } from '../../../engine/raft/log';
import { type Microseconds, type Run, SECOND } from '../../../engine/sim';
import { truncatedEntriesOf } from '../../../engine/trace/explain/detect-server-changes';
import { randomTimeoutConfig, scriptedRun } from '../../scenarios';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type AnswerChoice,
  type Challenge,
  type ChallengeInstance,
  howManyQuestion,
  multipleChoiceQuestion,
  pausedRun,
  singleChoiceQuestion,
  valueAnswerChoice,
  whichValueQuestion,
  wordAnswerChoice,
} from '../challenge-builders';
import {
  clientsAnswered,
  firstMatchingTransition,
  runStateAt,
  runTransitionsBetween,
  serversExcept,
  withExtraAction,
  withRaftOptions,
} from '../run-queries';
import type { SeededRandom } from '../seeded-random';

const config = (options = {}, patience: Microseconds = 3 * SECOND) => {
  const base = randomTimeoutConfig(5, options);
  return { ...base, clients: { ...base.clients, count: 2, patience } };
};

/** The network is partitioned, with the old leader on one side. */
export const minorityLeaderChallenge: Challenge = {
  id: 'minority-leader',
  logs: false,
  client: true,
  draw: (random) => {
    const [leader, near, ...rest] = random.shuffle(serversExcept(5));
    const isMinor = random.cycle([true, true, false]);
    const checkQuorum = random.cycle([false, true]);
    const own = isMinor ? [leader, near] : [leader, near, rest[0]];
    const others = serversExcept(5, ...own);
    const start = scriptedRun(random.runSeed, config({ checkQuorum }), [
      [20, act.expireTimer(leader)],
      [120, act.put('x', '1', { to: leader })],
      [230, act.partition(own, others)],
      [300, act.put('x', '7', { to: leader })],
    ]);
    // If the other side has elected a leader, send the second write there. The client would be redirected there anyway,
    // and the list of requests shows where it went.
    const other = runStateAt(start, ms(900)).leaders.find((id) => others.includes(id)) ?? others[0];
    const run = withExtraAction(start, ms(900), act.put('y', '8', { client: 2, to: other }));
    const instant = ms(231);
    const until = ms(1250);
    if (runStateAt(run, instant).leaders[0] !== leader || runStateAt(run, instant).term !== 1) return null;
    const end = runStateAt(run, until);
    const told = clientsAnswered(run, instant, until);
    const isOf = (client: number) => told.has(client);
    // Skip the situation unless the run ends with the expected number of leaders, and only the write on the majority's
    // side has succeeded.
    const isPlain =
      end.leaders.length === (isMinor && !checkQuorum ? 2 : 1) && isOf(1) !== isMinor && isOf(2) === isMinor;
    if (!isPlain) return null;
    return {
      ...pausedRun(run, instant, until),
      parts: [
        howManyQuestion('leaders', 0, 3, end.leaders.length),
        multipleChoiceQuestion('answered', [wordAnswerChoice('client1'), wordAnswerChoice('client2')], (_, i) =>
          isOf(i + 1),
        ),
      ],
      ask: checkQuorum ? 'quorum' : 'plain',
      facts: {
        leader: fact.servers(leader),
        own: fact.servers(...own.slice().sort((a, b) => a - b)),
        others: fact.servers(...others),
        other: fact.servers(other),
        leaders: fact.count(end.leaders.length),
        majority: fact.count(end.majority),
      },
      outcome: !isMinor ? 'majority' : checkQuorum ? 'stepsDown' : 'both',
      rule: isMinor && checkQuorum ? 'quorumLost' : 'commitByCounting',
      change: { run: withRaftOptions(run, { checkQuorum: !checkQuorum }), time: instant },
    };
  },
};

/** A partition with writes on both sides is about to heal. */
export const partitionHealingChallenge: Challenge = {
  id: 'healing',
  logs: true,
  client: false,
  draw: (random) => {
    const [leader, near, ...others] = random.shuffle(serversExcept(5));
    const [next] = others;
    const values = random.shuffle(['3', '4', '5', '6', '7', '8', '9']);
    const lost = values.slice(0, random.int(1, 2));
    const kept = values.slice(2, 2 + random.int(1, 2));
    const run = scriptedRun(random.runSeed, config({}, ms(260)), [
      [20, act.expireTimer(leader)],
      [120, act.put('x', '1', { to: leader })],
      [230, act.partition([leader, near], others)],
      ...lost.map((value, i) => [250 + 12 * i, act.put('x', value, { to: leader })] as const),
      [330, act.expireTimer(next)],
      ...kept.map((value, i) => [440 + 70 * i, act.put('y', value, { client: 2, to: next })] as const),
      [760, act.heal()],
    ]);
    const instant = ms(760) - 1;
    const until = ms(1300);
    const start = runStateAt(run, instant);
    const end = runStateAt(run, until);
    const own = start.log(leader);
    const theirs = start.log(next);
    const isSet = start.leaders.length === 2 && start.leaders[0] === next && start.client.pending.length === 0;
    if (!isSet || end.leaders.length !== 1 || end.leaders[0] !== next) return null;
    const [ownWrites, theirWrites] = [commandsOf(start, leader), commandsOf(start, next)];
    const logs = random.shuffle<AnswerChoice>([
      { type: 'log', terms: own, commands: ownWrites, made: null },
      { type: 'log', terms: theirs, commands: theirWrites, made: null },
      {
        type: 'log',
        terms: [...own, ...theirs.slice(2)],
        commands: [...ownWrites, ...theirWrites.slice(2)],
        made: null,
      },
    ]);
    const commands = [...lost.map((value) => `x←${value}`), ...kept.map((value) => `y←${value}`), 'x←1'];
    const shuffled = random.shuffle(commands).map(valueAnswerChoice);
    const isGone = (text: string) => !commandsOf(end, leader).includes(text) && !commandsOf(end, next).includes(text);
    const parts = [
      singleChoiceQuestion(
        'log',
        logs,
        (choice) => choice.type === 'log' && choice.terms.join() === end.log(leader).join(),
      ),
      multipleChoiceQuestion('gone', shuffled, (choice) => choice.type === 'text' && isGone(choice.text)),
    ];
    // The answer's picture shows the deleted entries only if it stops soon after the last deletion.
    const deletion = runTransitionsBetween(run, instant, until).findLast(truncatedEntriesOf);
    return {
      ...pausedRun(run, instant, deletion?.at ?? until),
      parts,
      facts: {
        leader: fact.servers(leader),
        near: fact.servers(near),
        next: fact.servers(next),
        term: fact.number(start.server(next).currentTerm),
        old: fact.number(start.server(leader).currentTerm),
        gone: fact.count(parts[1].answer.length),
      },
      outcome: 'overwritten',
      rule: 'truncateConflict',
      change: {
        run: {
          ...run,
          actions: [...run.actions.slice(0, -1), { at: instant + 1, action: act.crash(next), by: 'script' }],
        },
        time: instant + 1,
      },
    };
  },
};

/** The writes in a server's log in readable form, with null for any other entry. */
function commandsOf(state: ReturnType<typeof runStateAt>, id: number): (string | null)[] {
  const { log } = state.server(id);
  return entriesBetween(log, 1, log.index).map(({ command }) =>
    command.type === 'client' && command.operation.type === 'put'
      ? `${command.operation.key}←${command.operation.value}`
      : null,
  );
}

const RECOVERY_MS = 1500;

/** Servers crash one after another. */
export const clusterSizeChallenge: Challenge = {
  id: 'four-or-five',
  logs: false,
  client: true,
  draw: (random) => {
    const servers = random.cycle([4, 5, 3, 6, 7]);
    const order = random.shuffle(serversExcept(servers));
    const leader = random.pick(serversExcept(servers));
    const base = randomTimeoutConfig(servers);
    const steps = order
      .slice(0, -1)
      .flatMap((id, i) => [
        [200 + RECOVERY_MS * i, act.crash(id)] as const,
        [200 + RECOVERY_MS * i + 600, act.put('x', String(i + 1))] as const,
      ]);
    const run = scriptedRun(
      random.runSeed,
      { ...base, clients: { ...base.clients, patience: ms(RECOVERY_MS - 650) } },
      [[20, act.expireTimer(leader)], ...steps],
    );
    const instant = ms(199);
    if (runStateAt(run, instant).leaders[0] !== leader) return null;
    const survived = order.findIndex((_, i) => !isWritten(run, i));
    const until = ms(200 + RECOVERY_MS * (survived + 1) - 100);
    return {
      ...pausedRun(run, instant, until),
      parts: [howManyQuestion('crashes', 0, 5, survived)],
      facts: {
        all: fact.count(servers),
        majority: fact.count(Math.floor(servers / 2) + 1),
        survived: fact.count(survived),
        left: fact.count(servers - survived - 1),
        fewer: fact.count(servers - 1),
        fatal: fact.count(survived + 1),
      },
      tally: { type: 'members', of: [order[servers - 1]], count: 'running' },
      outcome: servers % 2 === 0 ? 'even' : 'odd',
      rule: 'commitByCounting',
      section: '§2, §5.2',
      change: { run: { ...run, actions: run.actions.filter(({ at: time }) => time < instant) }, time: instant },
    };
  },
};

/** Whether the write after the given crash, counting from 0, was answered before the next crash. */
function isWritten(run: Run, crashes: number): boolean {
  const from = ms(200 + RECOVERY_MS * crashes);
  return clientsAnswered(run, from, from + ms(RECOVERY_MS) - 1).has(1);
}

/** How the client reads, and whether it does so right after the partition or once the other side has a newer value. */
const READS = [
  { mode: 'stale', isEarly: false },
  { mode: 'stale', isEarly: true },
  { mode: 'readIndex', isEarly: false },
  { mode: 'lease', isEarly: false },
  { mode: 'lease', isEarly: true },
] as const;

/** A client reads from a leader that was cut off. */
export const staleReadChallenge: Challenge = {
  id: 'stale-read',
  logs: false,
  client: true,
  draw: (random) => {
    const { mode, isEarly } = random.cycle(READS);
    const [leader, near, ...others] = random.shuffle(serversExcept(5));
    const [next] = others;
    const [old, fresh] = random.cycle([1, 2, 3, 4].map((n) => [String(n), String(n + 1)]));
    const readAt = isEarly ? random.int(240, 270) : random.int(640, 700);
    const run = scriptedRun(
      random.runSeed,
      config({ stickyLeader: true, off: mode === 'stale' ? ['readLocal'] : [] }),
      [
        [20, act.expireTimer(leader)],
        [120, act.put('x', old, { to: leader })],
        [225, act.partition([leader, near], others)],
        [540, act.put('x', fresh, { client: 2, to: next })],
        [readAt, act.read('x', mode, { to: leader })],
      ],
    );
    const instant = ms(readAt) - 1;
    const until = ms(readAt + 400);
    const start = runStateAt(run, instant);
    const answer = runTransitionsBetween(run, instant, until)
      .flatMap(({ events, at: time }) => events.map((event) => ({ event, time })))
      .find(({ event }) => event.type === 'return' && event.client === 1 && event.status === 'ok');
    const ahead = start.leaders.find((id) => id !== leader) ?? null;
    const isNew = start.cluster.hosts.some(({ store }) => store.values.get('x') === fresh);
    if (!start.leaders.includes(leader) || start.value(leader, 'x') !== old || isNew === isEarly) return null;
    if ((ahead === null) !== isEarly) return null;
    const value = answer?.event.type === 'return' ? answer.event.value : null;
    return {
      ...pausedRun(run, instant, answer?.time ?? until),
      parts: [whichValueQuestion('answer', [`x=${old}`, `x=${fresh}`], value === null ? null : `x=${value}`, true)],
      ask: !isEarly ? mode : value === null ? 'expiredEarly' : `${mode}Early`,
      // By the time that the client hears, the lease may be over.
      decidedAt: runTransitionsBetween(run, instant, until).find(on.rule('readByLease'))?.at,
      facts: {
        leader: fact.servers(leader),
        next: fact.servers(ahead ?? next),
        near: fact.servers(near),
        old: fact.text(`x=${old}`),
        fresh: fact.text(`x=${fresh}`),
      },
      outcome: value === null ? (mode === 'lease' ? 'expired' : 'silent') : isEarly ? 'current' : 'stale',
      rule: mode === 'stale' ? 'readStale' : mode === 'lease' ? 'readByLease' : 'serveRead',
      change: readWith(run, mode === 'stale' ? 'readIndex' : 'stale', instant, leader),
    };
  },
};

function readWith(run: Run, mode: 'stale' | 'readIndex', instant: Microseconds, leader: number) {
  const actions = run.actions.filter(({ at: time }) => time < instant);
  return {
    run: {
      ...withRaftOptions(run, { off: mode === 'stale' ? ['readLocal'] : [] }),
      actions: [...actions, { at: instant + 1, action: act.read('x', mode, { to: leader }), by: 'script' as const }],
    },
    time: instant + 1,
  };
}

/** The leader crashes before the client gets the answer to its write. */
export const duplicateWriteChallenge: Challenge = {
  id: 'twice',
  logs: true,
  client: true,
  draw: (random) => twiceWith(random, random.cycle([false, true])),
};

function twiceWith(random: SeededRandom, isOff: boolean): ChallengeInstance | null {
  const [leader, next] = random.shuffle(serversExcept(5));
  const earlier = random.int(0, 2);
  // The counter can't be mistaken for a term, an index, or the increment, and it differs from one test to the next.
  const first = random.cycle([20, 30, 40, 50, 60, 70, 80]);
  const before = first + earlier;
  const base = randomTimeoutConfig(5, { off: isOff ? ['noDedup'] : [] });
  const writeAt = 200 + 70 * earlier;
  const begin: Run = scriptedRun(random.runSeed, { ...base, clients: { ...base.clients, timeout: ms(120) } }, [
    [20, act.expireTimer(leader)],
    [90, act.put('x', String(first), { to: leader })],
    ...Array.from({ length: earlier }, (_, i) => [180 + 70 * i, act.increment('x')] as const),
    [writeAt, act.increment('x')],
  ]);
  const committed = firstMatchingTransition(begin, ms(writeAt), ms(writeAt + 120), on.commit(3 + earlier, leader));
  const reply = committed?.events.find(
    (event) => event.type === 'send' && event.flight.packet.type === 'ClientResponse',
  );
  if (committed === null || reply?.type !== 'send') return null;
  const crashAt = committed.at + 2;
  const drop = withExtraAction(begin, committed.at + 1, { type: 'drop', message: reply.flight.key });
  const run = withExtraAction(
    withExtraAction(drop, crashAt, act.crash(leader)),
    crashAt + ms(60),
    act.expireTimer(next),
  );
  const instant = crashAt;
  const told = firstMatchingTransition(run, instant, ms(2500), ({ events }) =>
    events.some((event) => event.type === 'return' && event.status === 'ok'),
  );
  if (told === null || runStateAt(run, instant).client.pending.length !== 1) return null;
  const until = told.at;
  const end = runStateAt(run, until);
  const ahead = end.leaders[0];
  if (ahead === undefined) return null;
  const value = Number(end.value(ahead, 'x'));
  // The answer waits for the followers, so that every running server shows the same counter.
  const applied = runTransitionsBetween(run, until, until + ms(120)).findLast(({ events }) =>
    events.some(({ type }) => type === 'apply'),
  );
  return {
    ...pausedRun(run, instant, applied?.at ?? until),
    parts: [howManyQuestion('value', before, before + 3, value)],
    ask: isOff ? 'off' : 'on',
    facts: {
      leader: fact.servers(leader),
      winner: fact.servers(ahead),
      before: fact.number(before),
      entry: fact.number(3 + earlier),
      value: fact.number(value),
    },
    outcome: value > before + 1 ? 'twice' : 'once',
    rule: isOff ? 'acceptCommand' : 'awaitCommand',
    section: '§8; D§6.3',
    change: { run: withRaftOptions(run, { off: isOff ? [] : ['noDedup'] }), time: instant },
  };
}
