import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { KIT as PAXOS } from '../../../engine/protocols/paxos';
import { isBetweenServers, type Microseconds } from '../../../engine/sim';
import { transitionsBetween } from '../../../engine/trace/history';
import { numberFact, serversFact, textFact } from '../../chapters/chapter-types';
import {
  CONSTANT_LATENCY,
  crashServerAction,
  cutLinkAction,
  nextMatchingTransition,
  type ScenarioPlan,
  whenRuleFires,
  writeXAction,
} from '../../protocols/scenario-plan';
import {
  type Challenge,
  multipleChoiceQuestion,
  serverChoice,
  singleChoiceQuestion,
  valueChoice,
  wordChoice,
} from '../challenge';
import {
  forkedWithAction,
  instantOfTrace,
  ms,
  patientClients,
  runFromPlanSteps,
  situationFrom,
  timeAfterRule,
  withRuleDisabled,
} from '../planned-situations';
import { serversExcept } from '../run-queries';

registerProtocolKit(PAXOS);

const LAMPORT = 'Lamport (2001)';
const ONE = { options: { off: [], mode: 'one' }, clients: patientClients(2) } as const;

type Steps = ScenarioPlan['steps'];

/** The proposal number of a server's first Prepare. */
const firstNumber = (id: number): number => 10 + id;

/** A proposer sends Prepare, and some acceptors have already promised another proposal. */
export const whoPromisesChallenge: Challenge = {
  id: 'who-promises',
  logs: true,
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
      { when: 10, act: serversExcept(5, early, ...reached).map((id) => cutLinkAction(early, id)) },
      { when: 30, act: writeXAction('5', 1, early) },
      { when: whenRuleFires('promise'), after: 6, act: writeXAction('7', 2, late) },
    ];
    const posed = runFromPlanSteps({
      protocol: 'paxos',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, ...ONE },
      steps,
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const number = firstNumber(late);
    const moment = timeAfterRule(trace, time, 'prepare', 8);
    const until = moment + ms(22);
    const promises = transitionsBetween(trace, moment, until).flatMap(({ events }) => {
      return events.flatMap((event) => {
        if (event.type !== 'send' || !isBetweenServers(event.flight.packet)) return [];
        const { type, to, from } = event.flight.packet;
        return type === 'Promise' && to === late ? [from] : [];
      });
    });
    const others = serversExcept(5, late);
    const expected = isLow ? others.filter((id) => id !== early && !reached.includes(id)) : others;
    if (promises.sort((a, b) => a - b).join() !== expected.join()) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [
        multipleChoiceQuestion(
          'promise',
          others.map(serverChoice),
          (choice) => choice.type === 'server' && expected.includes(choice.id),
        ),
      ],
      facts: {
        late: serversFact(late),
        number: numberFact(number),
        early: serversFact(early),
        before: numberFact(firstNumber(early)),
      },
      outcome: isLow ? 'low' : 'high',
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'keepPromise'), time: moment },
    };
  },
};

/** A proposer has crashed, and another one proposes a different value. */
export const whichValueChallenge: Challenge = {
  id: 'which-value',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['seen', 'unseen', 'few'] as const);
    const [first, holder, late, other] = random.shuffle(serversExcept(5));
    const [old, wanted] = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']);
    const dead = { seen: [first, other], unseen: [first, holder], few: [first, holder, other] }[kind];
    const steps: Steps = [
      { when: 30, act: writeXAction(old, 1, first) },
      {
        when: whenRuleFires('proposeOwn', first),
        act: serversExcept(5, first, holder).map((id) => cutLinkAction(first, id)),
      },
      { when: whenRuleFires('accept', holder), after: 2, act: dead.map(crashServerAction) },
      { when: 'then', after: 20, act: writeXAction(wanted, 2, late) },
    ];
    const posed = runFromPlanSteps({
      protocol: 'paxos',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, ...ONE },
      steps,
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = timeAfterRule(trace, time, 'prepare', 8);
    const chosen = kind === 'few' ? null : nextMatchingTransition(trace, moment, whenRuleFires('choose'));
    const until = (chosen?.at ?? moment + ms(500)) + ms(18);
    const end = instantOfTrace(trace, until);
    const texts = [`x=${old}`, `x=${wanted}`];
    const winner = texts.find((text) => end.keepers(text, 'sure').length > 0) ?? null;
    if (winner !== { seen: texts[0], unseen: texts[1], few: null }[kind]) return null;
    const part = singleChoiceQuestion('chosen', [...texts.map(valueChoice), wordChoice('none')], (choice) =>
      choice.type === 'text' ? choice.text === winner : winner === null,
    );
    if (part === null) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [part],
      facts: {
        first: serversFact(first),
        dead: serversFact(...dead.slice().sort((a, b) => a - b)),
        late: serversFact(late),
        holder: serversFact(holder),
        old: textFact(texts[0]),
        wanted: textFact(texts[1]),
      },
      outcome: kind,
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'adoptValue'), time: moment },
    };
  },
};

/** The Multi-Paxos leader crashes while its last writes have reached different numbers of acceptors. */
export const whatIsKeptChallenge: Challenge = {
  id: 'what-is-kept',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['reached', 'hole', 'alone'] as const);
    const values = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']).slice(0, kind === 'hole' ? 3 : 2);
    let leader = 0;
    const apart: Steps = [
      { when: 'then', after: 45, act: () => ({ type: 'isolate', server: leader }) },
      { when: 'then', after: 2, act: () => writeXAction(values[1], 2, leader) },
    ];
    const last: Steps = {
      reached: [
        {
          when: 'then',
          after: 45,
          act: () =>
            serversExcept(5, leader)
              .slice(random.int(2, 3))
              .map((id) => cutLinkAction(leader, id)),
        },
        { when: 'then', after: 2, act: () => writeXAction(values[1], 2, leader) },
        { when: whenRuleFires('accept'), after: 3, act: () => crashServerAction(leader) },
      ] as Steps,
      alone: [...apart, { when: whenRuleFires('proposeOwn'), after: 6, act: () => crashServerAction(leader) }] as Steps,
      hole: [
        ...apart,
        {
          when: whenRuleFires('proposeOwn'),
          after: 2,
          act: () => [{ type: 'rejoin', server: leader }, writeXAction(values[2], 3, leader)],
        },
        { when: whenRuleFires('accept'), after: 3, act: () => crashServerAction(leader) },
      ] as Steps,
    }[kind];
    const steps: Steps = [
      {
        when: whenRuleFires('lead'),
        after: 60,
        act: ({ server }) => {
          leader = server ?? 0;
          return writeXAction(values[0], 1, leader);
        },
      },
      { when: whenRuleFires('choose'), after: 16, act: () => ({ type: 'heal' }) },
      ...last,
    ];
    const posed = runFromPlanSteps({
      protocol: 'paxos',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, clients: patientClients(3) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const texts = values.map((value) => `x=${value}`);
    const kept = { reached: [0, 1], alone: [0], hole: [0, 2] }[kind];
    const leads = nextMatchingTransition(trace, moment, whenRuleFires('lead'));
    if (leads === null) return null;
    const until: Microseconds = leads.at + ms(70);
    const [now, end] = [instantOfTrace(trace, moment), instantOfTrace(trace, until)];
    const isSet = kind === 'reached' || now.keepers(texts[1]).length <= 1;
    const isKept = texts.map((text) => end.keepers(text, 'sure').filter((id) => id !== leader).length > 2);
    if (!isSet || isKept.some((each, i) => each !== kept.includes(i))) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [multipleChoiceQuestion('kept', texts.map(valueChoice), (_, i) => kept.includes(i))],
      facts: { leader: serversFact(leader), second: textFact(texts[1]), third: textFact(texts[2] ?? '') },
      outcome: kind,
      section: LAMPORT,
      change: { run: withRuleDisabled(trace, 'adoptValue'), time: moment },
    };
  },
};

/** Two proposers at nearly the same time. */
export const closeRaceChallenge: Challenge = {
  id: 'close-race',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['overtaken', 'first'] as const);
    const [early, late] = random.shuffle(serversExcept(5));
    const [a, b] = random.shuffle(['1', '2', '3', '4', '5', '6', '7', '8', '9']);
    const later = kind === 'first' ? random.int(35, 43) : random.int(18, 27);
    const steps: Steps = [
      { when: 30, act: writeXAction(a, 1, early) },
      { when: 30 + later, act: writeXAction(b, 2, late) },
      // Cut the link between the proposers: promises arrive together, so whether the early one's counts would be luck.
      { when: whenRuleFires('prepare', late), after: 1, act: cutLinkAction(early, late) },
    ];
    const posed = runFromPlanSteps({
      protocol: 'paxos',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, ...ONE },
      steps,
    });
    if (posed === null) return null;
    const { trace } = posed;
    const proposed = nextMatchingTransition(trace, 0, whenRuleFires('proposeOwn', early));
    const asked = nextMatchingTransition(trace, 0, whenRuleFires('prepare', late));
    const chosen = nextMatchingTransition(trace, 0, whenRuleFires('choose'));
    if (proposed === null || asked === null || chosen === null) return null;
    const moment = Math.max(proposed.at, asked.at) + ms(2.5);
    const until = chosen.at + ms(18);
    const end = instantOfTrace(trace, until);
    const texts = [`x=${a}`, `x=${b}`];
    const isFirst = end.keepers(texts[0], 'sure').length > 0;
    // Skip runs that need a second attempt: their outcome depends on luck.
    if (isFirst !== (kind === 'first') || until > moment + ms(100)) return null;
    const part = singleChoiceQuestion('chosen', [...texts.map(valueChoice), wordChoice('none')], (choice) =>
      choice.type === 'text' ? choice.text === texts[isFirst ? 0 : 1] : false,
    );
    if (part === null) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [part],
      facts: { early: serversFact(early), late: serversFact(late), one: textFact(texts[0]), other: textFact(texts[1]) },
      outcome: kind,
      section: LAMPORT,
      change: { run: forkedWithAction(trace, moment, crashServerAction(early)), time: moment },
    };
  },
};
