import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { decideEventsOf } from '../../../engine/protocols/protocol-definition';
import { KIT as ZAB } from '../../../engine/protocols/zab';
import type { CueState } from '../../chapters';
import { serversFact, textFact } from '../../chapters/chapter-types';
import {
  CONSTANT_LATENCY,
  crashServerAction,
  cutLinkAction,
  nextMatchingTransition,
  restartServerAction,
  type ScenarioPlan,
  whenRuleFires,
  writeXAction,
} from '../../protocols/scenario-plan';
import {
  allQuestionsOrNull,
  type Challenge,
  multipleChoiceQuestion,
  singleChoiceQuestion,
  valueChoice,
  whichServerQuestion,
  yesOrNoQuestion,
} from '../challenge';
import {
  forkedWithAction,
  instantOfTrace,
  ms,
  patientClients,
  runFromPlanSteps,
  situationFrom,
  withRuleDisabled,
} from '../planned-situations';
import { serversExcept } from '../run-queries';

registerProtocolKit(ZAB);

const PAPER = 'Junqueira et al. (2011)';
const THESIS = 'Medeiros (2012)';
const VALUES = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];

/** In a fresh cluster the greatest id leads. */
const FIRST_LEADER = 5;

type Steps = ScenarioPlan['steps'];

/** Servers with histories of different lengths elect a leader. */
export const whoLeadsChallenge: Challenge = {
  id: 'who-leads',
  logs: true,
  client: false,
  draw: (random) => {
    const isMissing = random.cycle([true, true, false]);
    const away = isMissing ? [4, ...(random.chance(50) ? [random.int(1, 3)] : [])] : [random.int(1, 3)];
    const [value] = random.shuffle(VALUES);
    const [helper] = serversExcept(4, ...away);
    const steps: Steps = [
      { when: whenRuleFires('activate'), after: 80, act: away.map(crashServerAction) },
      { when: whenRuleFires('ping'), after: 20, act: writeXAction(value, 1, helper) },
      { when: whenRuleFires('deliver', helper), after: 60, act: crashServerAction(FIRST_LEADER) },
      { when: whenRuleFires('leaderSilent'), after: 1, act: away.map(restartServerAction) },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { clients: patientClients(1) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const active = nextMatchingTransition(trace, moment, whenRuleFires('activate'));
    const best = Math.max(...serversExcept(4, ...away));
    const part = whichServerQuestion('leader', serversExcept(4), best);
    if (part === null || active?.server !== best) return null;
    return {
      ...situationFrom(trace, moment, active.at + ms(10)),
      parts: [part],
      facts: {
        old: serversFact(FIRST_LEADER),
        away: serversFact(...away.sort((a, b) => a - b)),
        value: textFact(`x=${value}`),
        best: serversFact(best),
      },
      outcome: isMissing ? 'history' : 'number',
      section: THESIS,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: moment },
    };
  },
};

/** Keeps variant numbers stable: released links name variants that were chosen by this count of transitions. */
const quartersOf = ({ cluster }: CueState): number => Math.floor(cluster.transitions / 400);

/** An old leader comes back with writes of its own. */
export const whatIsCutChallenge: Challenge = {
  id: 'what-is-cut',
  logs: true,
  client: false,
  draw: (random) => {
    const count = random.cycle([1, 2]);
    const isBusy = random.chance(60);
    const values = random.shuffle(VALUES).slice(0, 2 + count);
    const texts = values.map((value) => `x=${value}`);
    const alone = values.slice(1, 1 + count);
    const steps: Steps = [
      { when: whenRuleFires('activate'), after: 80, act: writeXAction(values[0], 1, 3) },
      { when: whenRuleFires('deliver', 1), after: 40, act: { type: 'isolate', server: FIRST_LEADER } },
      ...alone.map((value, i) => ({ when: 'then' as const, after: 4, act: writeXAction(value, 2 + i, FIRST_LEADER) })),
      ...(isBusy ? [{ when: whenRuleFires('activate'), after: 80, act: writeXAction(values[1 + count], 4, 3) }] : []),
      {
        when: isBusy ? whenRuleFires('deliver', 3) : whenRuleFires('activate'),
        after: 60,
        act: { type: 'rejoin', server: FIRST_LEADER },
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, clients: patientClients(4) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = time - 1;
    const joined = nextMatchingTransition(trace, moment, whenRuleFires('takeHistory', FIRST_LEADER));
    if (joined === null) return null;
    const until = joined.at + ms(30);
    const asked = texts.slice(0, isBusy ? texts.length : -1);
    const [now, end] = [instantOfTrace(trace, moment), instantOfTrace(trace, until)];
    if (quartersOf(now) === quartersOf(end)) return null;
    const isGone = (text: string) =>
      now.keepers(text).includes(FIRST_LEADER) && !end.keepers(text).includes(FIRST_LEADER);
    if (asked.some((text, i) => isGone(text) !== (i > 0 && i <= count))) return null;
    const choices = random.shuffle(asked);
    return {
      ...situationFrom(trace, moment, until),
      parts: [multipleChoiceQuestion('gone', choices.map(valueChoice), (_, i) => isGone(choices[i]))],
      facts: {
        old: serversFact(FIRST_LEADER),
        leader: serversFact(...now.who('leads').filter((id) => id !== FIRST_LEADER)),
        common: textFact(texts[0]),
      },
      outcome: 'cut',
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'cutExtra'), time: moment },
    };
  },
};

/** A server crashes, then a client writes: which zxid does the write get? */
export const whichNumberChallenge: Challenge = {
  id: 'which-number',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['leader', 'follower', 'twice'] as const);
    const count = random.int(1, 3);
    const values = random.shuffle(VALUES).slice(0, count + 1);
    const follower = random.int(1, 4);
    const [asked] = serversExcept(3, follower);
    const text = `x=${values[count]}`;
    const steps: Steps = [
      { when: whenRuleFires('activate'), after: 80, act: writeXAction(values[0], 1, asked) },
      ...values
        .slice(1, count)
        .map((value) => ({ when: whenRuleFires('deliver', asked), after: 5, act: writeXAction(value, 1, asked) })),
      {
        when: whenRuleFires('deliver', asked),
        after: 40,
        act: crashServerAction(kind === 'follower' ? follower : FIRST_LEADER),
      },
      ...(kind === 'twice' ? [{ when: whenRuleFires('activate'), after: 30, act: crashServerAction(4) }] : []),
      {
        when: kind === 'follower' ? whenRuleFires('ping') : whenRuleFires('activate'),
        after: 60,
        act: writeXAction(values[count], 2, asked),
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { clients: patientClients(2) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = trace.run.actions.find(({ action }) => action.type === 'crash')?.at ?? 0;
    const stored = nextMatchingTransition(trace, time, (step) =>
      decideEventsOf(step).some(({ value }) => value === text),
    );
    if (stored === null) return null;
    const [{ id }] = decideEventsOf(stored);
    const numbers = [...new Set([`1.${count + 1}`, '2.1', `2.${count + 1}`, '3.1', `3.${count + 1}`])].sort();
    const part = singleChoiceQuestion(
      'number',
      numbers.map(valueChoice),
      (choice) => choice.type === 'text' && choice.text === id,
    );
    const expected = { leader: '2.1', follower: `1.${count + 1}`, twice: '3.1' }[kind];
    if (part === null || id !== expected) return null;
    return {
      ...situationFrom(trace, moment, stored.at + ms(10)),
      parts: [part],
      ask: kind,
      facts: {
        leader: serversFact(FIRST_LEADER),
        next: serversFact(4),
        who: serversFact(kind === 'follower' ? follower : FIRST_LEADER),
        last: textFact(`1.${count}`),
        value: textFact(text),
      },
      outcome: kind,
      section: PAPER,
      change: {
        run: forkedWithAction(
          trace,
          stored.at + ms(10),
          restartServerAction(kind === 'follower' ? follower : FIRST_LEADER),
        ),
        time: moment,
      },
    };
  },
};

/** The leader crashes in the middle of a write. */
export const lastWordsChallenge: Challenge = {
  id: 'last-words',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['heard', 'unheard', 'gone'] as const);
    const holder = random.int(1, 3);
    const [before, value] = random.shuffle(VALUES);
    const rest = serversExcept(4, ...(kind === 'unheard' ? [] : [holder]));
    const dead = kind === 'gone' ? [FIRST_LEADER, holder] : [FIRST_LEADER];
    const steps: Steps = [
      { when: whenRuleFires('activate'), after: 80, act: writeXAction(before, 1, 2) },
      { when: whenRuleFires('deliver', 2), after: 40, act: rest.map((id) => cutLinkAction(FIRST_LEADER, id)) },
      { when: 'then', after: 2, act: writeXAction(value, 2, FIRST_LEADER) },
      {
        when: kind === 'unheard' ? whenRuleFires('propose', FIRST_LEADER) : whenRuleFires('storeProposal', holder),
        after: 5,
        act: dead.map(crashServerAction),
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY, clients: patientClients(2) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const active = nextMatchingTransition(trace, moment, whenRuleFires('activate'));
    const best = kind === 'heard' ? holder : 4;
    if (active?.server !== best) return null;
    const until = active.at + ms(60);
    const text = `x=${value}`;
    const survives = instantOfTrace(trace, until).keepers(text, 'sure').length > 2;
    const live = serversExcept(4, ...dead);
    const parts = allQuestionsOrNull(yesOrNoQuestion('survives', survives), whichServerQuestion('leader', live, best));
    if (parts === null || survives !== (kind === 'heard')) return null;
    return {
      ...situationFrom(trace, moment, until),
      parts,
      ask: kind,
      facts: {
        old: serversFact(FIRST_LEADER),
        holder: serversFact(holder),
        value: textFact(text),
        best: serversFact(best),
      },
      outcome: kind,
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: moment },
    };
  },
};
