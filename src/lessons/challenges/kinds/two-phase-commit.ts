import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { KIT as TWO_PHASE_COMMIT } from '../../../engine/protocols/two-phase-commit';
import type { CueState } from '../../chapters';
import { serversFact, textFact } from '../../chapters/chapter-types';
import {
  CONSTANT_LATENCY,
  crashServerAction,
  cutLinkAction,
  putAction,
  restartServerAction,
  type ScenarioPlan,
  whenDecided,
  whenRuleFires,
  whenStored,
  writeXAction,
} from '../../protocols/scenario-plan';
import { voteNoAction } from '../../protocols/two-phase-commit';
import {
  type Challenge,
  howManyQuestion,
  multipleChoiceQuestion,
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
  withoutActionsFrom,
} from '../planned-situations';
import { serversExcept } from '../run-queries';

registerProtocolKit(TWO_PHASE_COMMIT);

const GRAY = 'Gray (1978)';
const MOHAN = 'Mohan et al. (1986)';

type Steps = ScenarioPlan['steps'];

/** The outcome of a write as the coordinator has it: committed (`stored`), aborted (`dropped`) or undecided. */
function fateOf(instant: CueState, text: string): string {
  if (instant.kept(1).some((cell) => cell.text === text && cell.look === 'sure')) return 'stored';
  return instant.kept(1).some((cell) => cell.text === text && cell.look === 'void') ? 'dropped' : 'open';
}

/** All participants have been asked to prepare, and one of them may fail or refuse. */
export const allOrNoneChallenge: Challenge = {
  id: 'all-or-none',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['after', 'no', 'down', 'fine'] as const);
    const servers = random.int(4, 5);
    const who = random.int(2, servers);
    const value = String(random.int(1, 9));
    const asked = { when: 30, act: writeXAction(value) };
    const steps: Steps = {
      fine: [asked],
      no: [{ when: 10, act: voteNoAction(who) }, asked],
      down: [{ when: 10, act: crashServerAction(who) }, asked],
      after: [asked, { when: whenStored(who), act: crashServerAction(who) }],
    }[kind];
    const posed = runFromPlanSteps({ protocol: 'two-phase-commit', seed: random.runSeed, servers, steps });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = kind === 'after' ? time : timeAfterRule(trace, time, 'askAll', 8);
    const until = moment + ms(420);
    const text = `x=${value}`;
    const end = fateOf(instantOfTrace(trace, until), text);
    const part = singleChoiceQuestion(
      'end',
      ['stored', 'dropped', 'open'].map(wordChoice),
      (choice) => 'id' in choice && choice.id === end,
    );
    if (part === null || fateOf(instantOfTrace(trace, moment), text) !== 'open') return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [part],
      ask: kind,
      facts: { first: serversFact(1), who: serversFact(who), value: textFact(text) },
      outcome: kind,
      section: GRAY,
      change: { run: forkedWithAction(trace, moment, crashServerAction(1)), time: moment },
    };
  },
};

/** The coordinator crashes. Participants that voted yes block, unless a running one knows the decision. */
export const whoWaitsChallenge: Challenge = {
  id: 'who-waits',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['some', 'none', 'refused', 'both'] as const);
    const servers = random.int(4, 5);
    const others = random.shuffle(serversExcept(servers, 1));
    const apart = others.slice(0, random.int(1, others.length - 1)).sort((a, b) => a - b);
    const value = String(random.int(1, 9));
    const asked = { when: 30, act: writeXAction(value) };
    const steps: Steps = {
      none: [asked, { when: whenRuleFires('commitWhenAll'), act: crashServerAction(1) }],
      some: [
        asked,
        { when: whenRuleFires('commitWhenAll'), act: apart.map((id) => cutLinkAction(1, id)) },
        { when: whenDecided(1), after: 6, act: crashServerAction(1) },
      ],
      both: [
        asked,
        { when: whenRuleFires('commitWhenAll'), act: others.slice(1).map((id) => cutLinkAction(1, id)) },
        { when: whenDecided(others[0]), after: 3, act: [crashServerAction(1), crashServerAction(others[0])] },
      ],
      refused: [
        { when: 10, act: voteNoAction(others[0]) },
        asked,
        { when: whenRuleFires('voteNo'), after: 2, act: crashServerAction(1) },
      ],
    }[kind];
    const posed = runFromPlanSteps({ protocol: 'two-phase-commit', seed: random.runSeed, servers, steps });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const until = moment + ms(1000);
    const count = instantOfTrace(trace, until).who('inDoubt').length;
    const part = howManyQuestion('waiting', 0, servers - 1, count);
    const isExpected = count === { none: servers - 1, some: 0, refused: 0, both: servers - 2 }[kind];
    if (part === null || !isExpected) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [part],
      ask: kind,
      facts: {
        first: serversFact(1),
        apart: serversFact(...apart),
        who: serversFact(others[0]),
        value: textFact(`x=${value}`),
      },
      outcome: kind,
      section: MOHAN,
      change: { run: forkedWithAction(trace, until, restartServerAction(1)), time: moment },
    };
  },
};

/** After a restart, the coordinator answers from what is on its disk. */
export const backAgainChallenge: Challenge = {
  id: 'back-again',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['writing', 'written', 'early'] as const);
    const servers = random.int(4, 5);
    const value = String(random.int(1, 9));
    const apart = { type: 'isolate', server: 1 } as const;
    const before: Steps = {
      early: [{ when: whenRuleFires('askAll'), after: random.int(12, 18), act: [apart, crashServerAction(1)] }],
      writing: [{ when: whenRuleFires('commitWhenAll'), after: 0.2, act: [apart, crashServerAction(1)] }],
      written: [
        { when: whenRuleFires('commitWhenAll'), act: apart },
        { when: whenDecided(1), after: 1, act: crashServerAction(1) },
      ],
    }[kind];
    const steps: Steps = [
      { when: 30, act: writeXAction(value) },
      ...before,
      { when: 'then', after: random.int(200, 400), act: [{ type: 'rejoin', server: 1 }, restartServerAction(1)] },
    ];
    const posed = runFromPlanSteps({ protocol: 'two-phase-commit', seed: random.runSeed, servers, steps });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = time - 2;
    const until = time + ms(60);
    const text = `x=${value}`;
    const says = fateOf(instantOfTrace(trace, until), text);
    const choices = ['stored', 'dropped', 'again'].map(wordChoice);
    const part = singleChoiceQuestion('says', choices, (choice) => 'id' in choice && choice.id === says);
    const isExpected = says === (kind === 'written' ? 'stored' : 'dropped');
    if (part === null || !isExpected || instantOfTrace(trace, moment).who('inDoubt').length !== servers - 1)
      return null;
    return {
      ...situationFrom(trace, moment, until),
      parts: [part],
      ask: kind === 'early' ? 'early' : 'late',
      facts: { first: serversFact(1), value: textFact(text) },
      outcome: kind,
      section: MOHAN,
      change: { run: withoutActionsFrom(trace, moment), time: moment },
    };
  },
};

const PATTERNS = ['xxy', 'xyx', 'xyy', 'xxx', 'xyz'];

/** Three writes at once, some of them to the same key. */
export const threeWritesChallenge: Challenge = {
  id: 'three-writes',
  logs: true,
  client: false,
  draw: (random) => {
    const servers = random.int(3, 5);
    const keys = [...random.cycle(PATTERNS)];
    const values = random.shuffle(['1', '2', '3', '4', '5', '6', '7']).slice(0, 3);
    const texts = keys.map((key, i) => `${key}=${values[i]}`);
    const steps: Steps = keys.map((key, i) => ({ when: 30 + 3 * i, act: putAction(key, values[i], i + 1) }));
    const config = { ...CONSTANT_LATENCY, clients: patientClients(3) };
    const posed = runFromPlanSteps({ protocol: 'two-phase-commit', seed: random.runSeed, servers, config, steps });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = timeAfterRule(trace, time + ms(14.5), 'askAll', 6);
    const until = moment + ms(110);
    const end = instantOfTrace(trace, until);
    const isFirst = (i: number) => keys.indexOf(keys[i]) === i;
    if (texts.some((text, i) => (fateOf(end, text) === 'stored') !== isFirst(i))) return null;
    const repeated = keys.findIndex((key, i) => keys.lastIndexOf(key) > i);
    return {
      ...situationFrom(trace, moment, until),
      parts: [multipleChoiceQuestion('through', texts.map(valueChoice), (_, i) => isFirst(i))],
      facts: {
        first: serversFact(1),
        one: textFact(texts[0]),
        two: textFact(texts[1]),
        three: textFact(texts[2]),
        locked: textFact(texts[repeated] ?? ''),
      },
      outcome: repeated < 0 ? 'free' : 'locked',
      section: GRAY,
      change: { run: forkedWithAction(trace, moment, crashServerAction(1)), time: moment },
    };
  },
};
