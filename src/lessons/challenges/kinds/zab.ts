import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { decideEventsOf } from '../../../engine/protocols/protocol-definition';
import { PROTOCOL_KIT as ZAB } from '../../../engine/protocols/zab';
import type { ClusterAtCue } from '../../chapters';
import { serversCaptionValue, textCaptionValue } from '../../chapters/chapter-types';
import {
  CONSTANT_LATENCY_CONFIG,
  crashServerAction,
  cutLinkAction,
  matchRuleFired,
  nextMatchingTransition,
  putKeyXAction,
  restartServerAction,
  type ScenarioPlan,
} from '../../protocols/scenario-plan';
import {
  type Challenge,
  multipleChoiceQuestion,
  questionPartsIfNoneMissing,
  singleChoiceQuestion,
  valueAnswerChoice,
  whichServerQuestion,
  yesOrNoQuestion,
} from '../challenge-builders';
import {
  challengeRunFromTrace,
  ms,
  nonRetryingClientsConfig,
  runForkedWithAction,
  runFromPlanSteps,
  traceStateAt,
  withRuleDisabled,
} from '../plan-run-helpers';
import { serversExcept } from '../run-queries';

registerProtocolKit(ZAB);

const PAPER = 'Junqueira et al. (2011)';
const THESIS = 'Medeiros (2012)';
const VALUES = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];

/** In a fresh cluster the greatest id leads. */
const FIRST_LEADER = 5;

type Steps = ScenarioPlan['steps'];

/** Servers with histories of different lengths elect a leader. */
export const zabElectionChallenge: Challenge = {
  id: 'who-leads',
  logs: true,
  client: false,
  draw: (random) => {
    const isMissing = random.cycle([true, true, false]);
    const away = isMissing ? [4, ...(random.chance(50) ? [random.int(1, 3)] : [])] : [random.int(1, 3)];
    const [value] = random.shuffle(VALUES);
    const [helper] = serversExcept(4, ...away);
    const steps: Steps = [
      { when: matchRuleFired('activate'), after: 80, act: away.map(crashServerAction) },
      { when: matchRuleFired('ping'), after: 20, act: putKeyXAction(value, 1, helper) },
      { when: matchRuleFired('deliver', helper), after: 60, act: crashServerAction(FIRST_LEADER) },
      { when: matchRuleFired('leaderSilent'), after: 1, act: away.map(restartServerAction) },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { clients: nonRetryingClientsConfig(1) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const active = nextMatchingTransition(trace, moment, matchRuleFired('activate'));
    const best = Math.max(...serversExcept(4, ...away));
    const part = whichServerQuestion('leader', serversExcept(4), best);
    if (part === null || active?.server !== best) return null;
    return {
      ...challengeRunFromTrace(trace, moment, active.at + ms(10)),
      parts: [part],
      facts: {
        old: serversCaptionValue(FIRST_LEADER),
        away: serversCaptionValue(...away.sort((a, b) => a - b)),
        value: textCaptionValue(`x=${value}`),
        best: serversCaptionValue(best),
      },
      outcome: isMissing ? 'history' : 'number',
      section: THESIS,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: moment },
    };
  },
};

/** Keeps variant numbers stable: released links name variants that were chosen by this count of transitions. */
const quartersOf = ({ cluster }: ClusterAtCue): number => Math.floor(cluster.transitions / 400);

/** An old leader comes back with writes of its own. */
export const zabTruncationChallenge: Challenge = {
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
      { when: matchRuleFired('activate'), after: 80, act: putKeyXAction(values[0], 1, 3) },
      { when: matchRuleFired('deliver', 1), after: 40, act: { type: 'isolate', server: FIRST_LEADER } },
      ...alone.map((value, i) => ({ when: 'then' as const, after: 4, act: putKeyXAction(value, 2 + i, FIRST_LEADER) })),
      ...(isBusy ? [{ when: matchRuleFired('activate'), after: 80, act: putKeyXAction(values[1 + count], 4, 3) }] : []),
      {
        when: isBusy ? matchRuleFired('deliver', 3) : matchRuleFired('activate'),
        after: 60,
        act: { type: 'rejoin', server: FIRST_LEADER },
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY_CONFIG, clients: nonRetryingClientsConfig(4) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const moment = time - 1;
    const joined = nextMatchingTransition(trace, moment, matchRuleFired('takeHistory', FIRST_LEADER));
    if (joined === null) return null;
    const until = joined.at + ms(30);
    const asked = texts.slice(0, isBusy ? texts.length : -1);
    const [now, end] = [traceStateAt(trace, moment), traceStateAt(trace, until)];
    if (quartersOf(now) === quartersOf(end)) return null;
    const isGone = (text: string) =>
      now.serversStoring(text).includes(FIRST_LEADER) && !end.serversStoring(text).includes(FIRST_LEADER);
    if (asked.some((text, i) => isGone(text) !== (i > 0 && i <= count))) return null;
    const choices = random.shuffle(asked);
    return {
      ...challengeRunFromTrace(trace, moment, until),
      parts: [multipleChoiceQuestion('gone', choices.map(valueAnswerChoice), (_, i) => isGone(choices[i]))],
      facts: {
        old: serversCaptionValue(FIRST_LEADER),
        leader: serversCaptionValue(...now.who('leads').filter((id) => id !== FIRST_LEADER)),
        common: textCaptionValue(texts[0]),
      },
      outcome: 'cut',
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'cutExtra'), time: moment },
    };
  },
};

/** A server crashes, then a client writes: which zxid does the write get? */
export const zabNextZxidChallenge: Challenge = {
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
      { when: matchRuleFired('activate'), after: 80, act: putKeyXAction(values[0], 1, asked) },
      ...values
        .slice(1, count)
        .map((value) => ({ when: matchRuleFired('deliver', asked), after: 5, act: putKeyXAction(value, 1, asked) })),
      {
        when: matchRuleFired('deliver', asked),
        after: 40,
        act: crashServerAction(kind === 'follower' ? follower : FIRST_LEADER),
      },
      ...(kind === 'twice' ? [{ when: matchRuleFired('activate'), after: 30, act: crashServerAction(4) }] : []),
      {
        when: kind === 'follower' ? matchRuleFired('ping') : matchRuleFired('activate'),
        after: 60,
        act: putKeyXAction(values[count], 2, asked),
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { clients: nonRetryingClientsConfig(2) },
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
      numbers.map(valueAnswerChoice),
      (choice) => choice.type === 'text' && choice.text === id,
    );
    const expected = { leader: '2.1', follower: `1.${count + 1}`, twice: '3.1' }[kind];
    if (part === null || id !== expected) return null;
    return {
      ...challengeRunFromTrace(trace, moment, stored.at + ms(10)),
      parts: [part],
      ask: kind,
      facts: {
        leader: serversCaptionValue(FIRST_LEADER),
        next: serversCaptionValue(4),
        who: serversCaptionValue(kind === 'follower' ? follower : FIRST_LEADER),
        last: textCaptionValue(`1.${count}`),
        value: textCaptionValue(text),
      },
      outcome: kind,
      section: PAPER,
      change: {
        run: runForkedWithAction(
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
export const zabCrashDuringWriteChallenge: Challenge = {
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
      { when: matchRuleFired('activate'), after: 80, act: putKeyXAction(before, 1, 2) },
      { when: matchRuleFired('deliver', 2), after: 40, act: rest.map((id) => cutLinkAction(FIRST_LEADER, id)) },
      { when: 'then', after: 2, act: putKeyXAction(value, 2, FIRST_LEADER) },
      {
        when: kind === 'unheard' ? matchRuleFired('propose', FIRST_LEADER) : matchRuleFired('storeProposal', holder),
        after: 5,
        act: dead.map(crashServerAction),
      },
    ];
    const posed = runFromPlanSteps({
      protocol: 'zab',
      seed: random.runSeed,
      config: { ...CONSTANT_LATENCY_CONFIG, clients: nonRetryingClientsConfig(2) },
      steps,
    });
    if (posed === null) return null;
    const { trace, time: moment } = posed;
    const active = nextMatchingTransition(trace, moment, matchRuleFired('activate'));
    const best = kind === 'heard' ? holder : 4;
    if (active?.server !== best) return null;
    const until = active.at + ms(60);
    const text = `x=${value}`;
    const survives = traceStateAt(trace, until).serversStoring(text, 'sure').length > 2;
    const live = serversExcept(4, ...dead);
    const parts = questionPartsIfNoneMissing(
      yesOrNoQuestion('survives', survives),
      whichServerQuestion('leader', live, best),
    );
    if (parts === null || survives !== (kind === 'heard')) return null;
    return {
      ...challengeRunFromTrace(trace, moment, until),
      parts,
      ask: kind,
      facts: {
        old: serversCaptionValue(FIRST_LEADER),
        holder: serversCaptionValue(holder),
        value: textCaptionValue(text),
        best: serversCaptionValue(best),
      },
      outcome: kind,
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: moment },
    };
  },
};
