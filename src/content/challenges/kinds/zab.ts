import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { decideEventsOf } from '../../../engine/protocols/protocol-definition';
import { PROTOCOL_KIT as ZAB } from '../../../engine/protocols/zab';
import type { ClusterAtStep } from '../../chapters';
import { CONSTANT_LATENCY_CONFIG, nextMatchingTransition, type ScenarioPlan } from '../../protocols/scenario-plan';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  multipleChoiceQuestion,
  pausedRun,
  valueAnswerChoice,
  whichServerQuestion,
  whichValueQuestion,
  yesOrNoQuestion,
} from '../challenge-builders';
import {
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

/** In a new cluster, the server with the highest ID becomes the leader. */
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
      { when: on.rule('activate'), after: 80, act: away.map(act.crash) },
      { when: on.rule('ping'), after: 20, act: act.put('x', value, { to: helper }) },
      { when: on.rule('deliver', helper), after: 60, act: act.crash(FIRST_LEADER) },
      { when: on.rule('leaderSilent'), after: 1, act: away.map(act.restart) },
    ];
    const posed = runFromPlanSteps('zab', random, steps, { clients: nonRetryingClientsConfig(1) });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const active = nextMatchingTransition(trace, instant, on.rule('activate'));
    const best = Math.max(...serversExcept(4, ...away));
    if (active?.server !== best) return null;
    return {
      ...pausedRun(trace.run, instant, active.at + ms(10)),
      parts: [whichServerQuestion('leader', serversExcept(4), best)],
      facts: {
        old: fact.servers(FIRST_LEADER),
        away: fact.servers(...away.sort((a, b) => a - b)),
        value: fact.text(`x=${value}`),
        best: fact.servers(best),
      },
      outcome: isMissing ? 'history' : 'number',
      section: THESIS,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: instant },
    };
  },
};

/**
 * The number of transitions so far, in blocks of 400. The challenge below skips runs that end in the block where they
 * paused, only because released links name variants that were chosen that way.
 */
const quartersOf = ({ cluster }: ClusterAtStep): number => Math.floor(cluster.transitions / 400);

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
      { when: on.rule('activate'), after: 80, act: act.put('x', values[0], { to: 3 }) },
      { when: on.rule('deliver', 1), after: 40, act: act.isolate(FIRST_LEADER) },
      ...alone.map((value, i) => ({
        when: 'then' as const,
        after: 4,
        act: act.put('x', value, { client: 2 + i, to: FIRST_LEADER }),
      })),
      ...(isBusy
        ? [{ when: on.rule('activate'), after: 80, act: act.put('x', values[1 + count], { client: 4, to: 3 }) }]
        : []),
      {
        when: isBusy ? on.rule('deliver', 3) : on.rule('activate'),
        after: 60,
        act: act.rejoin(FIRST_LEADER),
      },
    ];
    const posed = runFromPlanSteps('zab', random, steps, {
      ...CONSTANT_LATENCY_CONFIG,
      clients: nonRetryingClientsConfig(4),
    });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = time - 1;
    const joined = nextMatchingTransition(trace, instant, on.rule('takeHistory', FIRST_LEADER));
    if (joined === null) return null;
    const until = joined.at + ms(30);
    const asked = texts.slice(0, isBusy ? texts.length : -1);
    const [now, end] = [traceStateAt(trace, instant), traceStateAt(trace, until)];
    if (quartersOf(now) === quartersOf(end)) return null;
    const isGone = (text: string) =>
      now.serversStoring(text).includes(FIRST_LEADER) && !end.serversStoring(text).includes(FIRST_LEADER);
    if (asked.some((text, i) => isGone(text) !== (i > 0 && i <= count))) return null;
    const choices = random.shuffle(asked);
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [multipleChoiceQuestion('gone', choices.map(valueAnswerChoice), (_, i) => isGone(choices[i]))],
      facts: {
        old: fact.servers(FIRST_LEADER),
        leader: fact.servers(...now.who('leads').filter((id) => id !== FIRST_LEADER)),
        common: fact.text(texts[0]),
      },
      outcome: 'cut',
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'cutExtra'), time: instant },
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
      { when: on.rule('activate'), after: 80, act: act.put('x', values[0], { to: asked }) },
      ...values
        .slice(1, count)
        .map((value) => ({ when: on.rule('deliver', asked), after: 5, act: act.put('x', value, { to: asked }) })),
      {
        when: on.rule('deliver', asked),
        after: 40,
        act: act.crash(kind === 'follower' ? follower : FIRST_LEADER),
      },
      ...(kind === 'twice' ? [{ when: on.rule('activate'), after: 30, act: act.crash(4) }] : []),
      {
        when: kind === 'follower' ? on.rule('ping') : on.rule('activate'),
        after: 60,
        act: act.put('x', values[count], { client: 2, to: asked }),
      },
    ];
    const posed = runFromPlanSteps('zab', random, steps, { clients: nonRetryingClientsConfig(2) });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = trace.run.actions.find(({ action }) => action.type === 'crash')?.at ?? 0;
    const stored = nextMatchingTransition(trace, time, (step) =>
      decideEventsOf(step).some(({ value }) => value === text),
    );
    if (stored === null) return null;
    const [{ id }] = decideEventsOf(stored);
    const numbers = [...new Set([`1.${count + 1}`, '2.1', `2.${count + 1}`, '3.1', `3.${count + 1}`])].sort();
    const expected = { leader: '2.1', follower: `1.${count + 1}`, twice: '3.1' }[kind];
    if (id !== expected) return null;
    return {
      ...pausedRun(trace.run, instant, stored.at + ms(10)),
      parts: [whichValueQuestion('number', numbers, id)],
      ask: kind,
      facts: {
        leader: fact.servers(FIRST_LEADER),
        next: fact.servers(4),
        who: fact.servers(kind === 'follower' ? follower : FIRST_LEADER),
        last: fact.text(`1.${count}`),
        value: fact.text(text),
      },
      outcome: kind,
      section: PAPER,
      change: {
        run: runForkedWithAction(trace, stored.at + ms(10), act.restart(kind === 'follower' ? follower : FIRST_LEADER)),
        time: instant,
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
      { when: on.rule('activate'), after: 80, act: act.put('x', before, { to: 2 }) },
      { when: on.rule('deliver', 2), after: 40, act: rest.map((id) => act.cut(FIRST_LEADER, id)) },
      { when: 'then', after: 2, act: act.put('x', value, { client: 2, to: FIRST_LEADER }) },
      {
        when: kind === 'unheard' ? on.rule('propose', FIRST_LEADER) : on.rule('storeProposal', holder),
        after: 5,
        act: dead.map(act.crash),
      },
    ];
    const posed = runFromPlanSteps('zab', random, steps, {
      ...CONSTANT_LATENCY_CONFIG,
      clients: nonRetryingClientsConfig(2),
    });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const active = nextMatchingTransition(trace, instant, on.rule('activate'));
    const best = kind === 'heard' ? holder : 4;
    if (active?.server !== best) return null;
    const until = active.at + ms(60);
    const text = `x=${value}`;
    const survives = traceStateAt(trace, until).serversStoring(text, 'sure').length > 2;
    const live = serversExcept(4, ...dead);
    if (survives !== (kind === 'heard')) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [yesOrNoQuestion('survives', survives), whichServerQuestion('leader', live, best)],
      ask: kind,
      facts: {
        old: fact.servers(FIRST_LEADER),
        holder: fact.servers(holder),
        value: fact.text(text),
        best: fact.servers(best),
      },
      outcome: kind,
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'latestHistory'), time: instant },
    };
  },
};
