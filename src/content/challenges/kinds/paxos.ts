import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as PAXOS } from '../../../engine/protocols/paxos';
import { isServerToServerPacket, type Microseconds } from '../../../engine/sim';
import { transitionsBetween } from '../../../engine/trace/trace-operations';
import { CONSTANT_LATENCY_CONFIG, nextMatchingTransition, type ScenarioPlan } from '../../protocols/scenario-plan';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  multipleChoiceQuestion,
  pausedRun,
  serverAnswerChoice,
  valueAnswerChoice,
  whichValueQuestion,
} from '../challenge-builders';
import {
  nonRetryingClientsConfig,
  runForkedWithAction,
  runFromPlanSteps,
  timeAfterRuleFires,
  traceStateAt,
  withRuleDisabled,
} from '../plan-run-helpers';
import { serversExcept } from '../run-queries';

registerProtocolKit(PAXOS);

const LAMPORT = 'Lamport (2001)';
const ONE = {
  ...CONSTANT_LATENCY_CONFIG,
  options: { off: [], mode: 'one' },
  clients: nonRetryingClientsConfig(2),
} as const;

type Steps = ScenarioPlan['steps'];

const firstNumber = (id: number): number => 10 + id;

/** A proposer sends Prepare, and some acceptors have already made a promise to another proposal. */
export const paxosPromisesChallenge: Challenge = {
  id: 'who-promises',
  logs: false,
  client: false,
  draw: (random) => {
    const isLow = random.cycle([true, false, true]);
    const [low, high] = random
      .shuffle(serversExcept(5))
      .slice(0, 2)
      .sort((a, b) => a - b);
    const [early, late] = isLow ? [high, low] : [low, high];
    const reached = random.shuffle(serversExcept(5, early, late)).slice(0, random.int(1, 2));
    const steps: Steps = [
      { when: 10, act: serversExcept(5, early, ...reached).map((id) => act.cut(early, id)) },
      { when: 30, act: act.put('x', '5', { to: early }) },
      { when: on.rule('promise'), after: 6, act: act.put('x', '7', { client: 2, to: late }) },
    ];
    const posed = runFromPlanSteps('paxos', random, steps, ONE);
    if (posed === null) return null;
    const { trace, time } = posed;
    const number = firstNumber(late);
    const instant = timeAfterRuleFires(trace, time, 'prepare', 8);
    const until = instant + ms(22);
    const promises = transitionsBetween(trace, instant, until).flatMap(({ events }) => {
      return events.flatMap((event) => {
        if (event.type !== 'send' || !isServerToServerPacket(event.flight.packet)) return [];
        const { type, to, from } = event.flight.packet;
        return type === 'Promise' && to === late ? [from] : [];
      });
    });
    const others = serversExcept(5, late);
    const expected = isLow ? others.filter((id) => id !== early && !reached.includes(id)) : others;
    if (promises.sort((a, b) => a - b).join() !== expected.join()) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [
        multipleChoiceQuestion(
          'promise',
          others.map(serverAnswerChoice),
          (choice) => choice.type === 'server' && expected.includes(choice.id),
        ),
      ],
      facts: {
        late: fact.servers(late),
        number: fact.number(number),
        early: fact.servers(early),
        before: fact.number(firstNumber(early)),
      },
      outcome: isLow ? 'low' : 'high',
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'keepPromise'), time: instant },
    };
  },
};

/** A proposer has crashed, and another one proposes a different value. */
export const paxosChosenValueChallenge: Challenge = {
  id: 'which-value',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['seen', 'unseen', 'few'] as const);
    const [first, holder, late, other] = random.shuffle(serversExcept(5));
    const [old, wanted] = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']);
    const dead = { seen: [first, other], unseen: [first, holder], few: [first, holder, other] }[kind];
    const steps: Steps = [
      { when: 30, act: act.put('x', old, { to: first }) },
      {
        when: on.rule('proposeOwn', first),
        act: serversExcept(5, first, holder).map((id) => act.cut(first, id)),
      },
      { when: on.rule('accept', holder), after: 2, act: dead.map(act.crash) },
      { when: 'then', after: 20, act: act.put('x', wanted, { client: 2, to: late }) },
    ];
    const posed = runFromPlanSteps('paxos', random, steps, ONE);
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = timeAfterRuleFires(trace, time, 'prepare', 8);
    const chosen = kind === 'few' ? null : nextMatchingTransition(trace, instant, on.rule('choose'));
    const until = (chosen?.at ?? instant + ms(500)) + ms(18);
    const end = traceStateAt(trace, until);
    const texts = [`x=${old}`, `x=${wanted}`];
    const winner = texts.find((text) => end.serversStoring(text, 'sure').length > 0) ?? null;
    if (winner !== { seen: texts[0], unseen: texts[1], few: null }[kind]) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [whichValueQuestion('chosen', texts, winner, true)],
      facts: {
        first: fact.servers(first),
        dead: fact.servers(...dead.slice().sort((a, b) => a - b)),
        late: fact.servers(late),
        holder: fact.servers(holder),
        old: fact.text(texts[0]),
        wanted: fact.text(texts[1]),
      },
      outcome: kind,
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'adoptValue'), time: instant },
    };
  },
};

/** The Multi-Paxos leader crashes while its last writes have reached different numbers of acceptors. */
export const paxosSurvivingWritesChallenge: Challenge = {
  id: 'what-is-kept',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['reached', 'hole', 'alone'] as const);
    const values = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']).slice(0, kind === 'hole' ? 3 : 2);
    let leader = 0;
    const apart: Steps = [
      { when: 'then', after: 45, act: () => act.isolate(leader) },
      { when: 'then', after: 2, act: () => act.put('x', values[1], { client: 2, to: leader }) },
    ];
    const last: Steps = {
      reached: [
        {
          when: 'then',
          after: 45,
          act: () =>
            serversExcept(5, leader)
              .slice(random.int(2, 3))
              .map((id) => act.cut(leader, id)),
        },
        { when: 'then', after: 2, act: () => act.put('x', values[1], { client: 2, to: leader }) },
        { when: on.rule('accept'), after: 3, act: () => act.crash(leader) },
      ] as Steps,
      alone: [...apart, { when: on.rule('proposeOwn'), after: 6, act: () => act.crash(leader) }] as Steps,
      hole: [
        ...apart,
        {
          when: on.rule('proposeOwn'),
          after: 2,
          act: () => [act.rejoin(leader), act.put('x', values[2], { client: 3, to: leader })],
        },
        { when: on.rule('accept'), after: 3, act: () => act.crash(leader) },
      ] as Steps,
    }[kind];
    const steps: Steps = [
      {
        when: on.rule('lead'),
        after: 60,
        act: ({ server }) => {
          leader = server ?? 0;
          return act.put('x', values[0], { to: leader });
        },
      },
      { when: on.rule('choose'), after: 16, act: () => act.heal() },
      ...last,
    ];
    const posed = runFromPlanSteps('paxos', random, steps, {
      ...CONSTANT_LATENCY_CONFIG,
      clients: nonRetryingClientsConfig(3),
    });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const texts = values.map((value) => `x=${value}`);
    const kept = { reached: [0, 1], alone: [0], hole: [0, 2] }[kind];
    const leads = nextMatchingTransition(trace, instant, on.rule('lead'));
    if (leads === null) return null;
    const until: Microseconds = leads.at + ms(70);
    const [now, end] = [traceStateAt(trace, instant), traceStateAt(trace, until)];
    const isSet = kind === 'reached' || now.serversStoring(texts[1]).length <= 1;
    const isKept = texts.map((text) => end.serversStoring(text, 'sure').filter((id) => id !== leader).length > 2);
    if (!isSet || isKept.some((each, i) => each !== kept.includes(i))) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [multipleChoiceQuestion('kept', texts.map(valueAnswerChoice), (_, i) => kept.includes(i))],
      facts: {
        leader: fact.servers(leader),
        second: fact.text(texts[1]),
        third: fact.text(texts[2] ?? ''),
      },
      outcome: kind,
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'adoptValue'), time: instant },
    };
  },
};

/** Two proposers start at nearly the same time. */
export const paxosDuelingProposersChallenge: Challenge = {
  id: 'close-race',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['overtaken', 'first'] as const);
    const [early, late] = random.shuffle(serversExcept(5));
    const [a, b] = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']);
    const later = kind === 'first' ? random.int(35, 43) : random.int(18, 27);
    const steps: Steps = [
      { when: 30, act: act.put('x', a, { to: early }) },
      { when: 30 + later, act: act.put('x', b, { client: 2, to: late }) },
      // Cut the link between the proposers. Promises arrive together, so it would be luck whether the early proposer's
      // promise counts.
      { when: on.rule('prepare', late), after: 1, act: act.cut(early, late) },
    ];
    const posed = runFromPlanSteps('paxos', random, steps, ONE);
    if (posed === null) return null;
    const { trace } = posed;
    const proposed = nextMatchingTransition(trace, 0, on.rule('proposeOwn', early));
    const asked = nextMatchingTransition(trace, 0, on.rule('prepare', late));
    const chosen = nextMatchingTransition(trace, 0, on.rule('choose'));
    if (proposed === null || asked === null || chosen === null) return null;
    const instant = Math.max(proposed.at, asked.at) + ms(2.5);
    const until = chosen.at + ms(18);
    const end = traceStateAt(trace, until);
    const texts = [`x=${a}`, `x=${b}`];
    const isFirst = end.serversStoring(texts[0], 'sure').length > 0;
    // Skip runs that need a second attempt, because their outcome depends on luck.
    if (isFirst !== (kind === 'first') || until > instant + ms(100)) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [whichValueQuestion('chosen', texts, texts[isFirst ? 0 : 1], true)],
      facts: {
        early: fact.servers(early),
        late: fact.servers(late),
        one: fact.text(texts[0]),
        other: fact.text(texts[1]),
      },
      outcome: kind,
      section: LAMPORT,
      change: { run: runForkedWithAction(trace, instant, act.crash(early)), time: instant },
    };
  },
};
