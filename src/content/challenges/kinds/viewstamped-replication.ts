import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as VIEWSTAMPED_REPLICATION } from '../../../engine/protocols/viewstamped-replication';
import { CONSTANT_LATENCY_CONFIG, nextMatchingTransition, type ScenarioPlan } from '../../protocols/scenario-plan';
import { act, fact, ms, on } from '../../vocabulary';
import { type Challenge, pausedRun, whichServerQuestion, yesOrNoQuestion } from '../challenge-builders';
import {
  nonRetryingClientsConfig,
  runForkedWithAction,
  runFromPlanSteps,
  traceStateAt,
  withRuleDisabled,
} from '../plan-run-helpers';
import { serversExcept } from '../run-queries';

registerProtocolKit(VIEWSTAMPED_REPLICATION);

const PAPER = 'Liskov & Cowling (2012)';
const VALUES = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];
const protocol = 'viewstamped-replication';

type Steps = ScenarioPlan['steps'];

/** The primary crashes. The next primary follows from the view number, not from the logs. */
export const viewstampedNextPrimaryChallenge: Challenge = {
  id: 'next-in-line',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['next', 'behind', 'skipped'] as const);
    const views = random.int(0, 2);
    const old = views + 1;
    const next = old + 1;
    const [value] = random.shuffle(VALUES);
    const dead = kind === 'skipped' ? [old, next] : [old];
    // Each timeout of S5 starts the next view.
    const earlier = Array.from({ length: views }, (_, i) => ({
      when: i === 0 ? 20 : on.rule('startView'),
      after: 60,
      act: act.expireTimer(5),
    }));
    const steps: Steps = [
      ...earlier,
      {
        when: views === 0 ? 20 : on.rule('startView'),
        after: 60,
        act: [...(kind === 'behind' ? [act.cut(old, next)] : []), act.put('x', value, { to: old })],
      },
      { when: on.rule('commit', old), after: 40, act: [...dead.map(act.crash), act.heal()] },
    ];
    const posed = runFromPlanSteps(protocol, random, steps, { clients: nonRetryingClientsConfig(1) });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const begun = nextMatchingTransition(trace, instant, on.rule('startView'));
    const best = kind === 'skipped' ? next + 1 : next;
    if (begun?.server !== best) return null;
    const until = begun.at + ms(40);
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [whichServerQuestion('leader', serversExcept(5, ...dead), best)],
      ask: kind,
      facts: {
        old: fact.servers(old),
        next: fact.servers(next),
        best: fact.servers(best),
        value: fact.text(`x=${value}`),
      },
      outcome: kind,
      section: PAPER,
      change: { run: runForkedWithAction(trace, until, act.restart(old)), time: instant },
    };
  },
};

/** The primary crashes before a majority has its last request. */
export const viewstampedPartlySentRequestChallenge: Challenge = {
  id: 'half-sent',
  logs: true,
  client: false,
  draw: (random) => {
    const isKept = random.cycle([true, false]);
    const [holder, other] = random.shuffle([3, 4, 5]);
    const [before, value] = random.shuffle(VALUES);
    // Three servers remain, so the view change needs all of them.
    const dead = [1, isKept ? other : holder];
    const steps: Steps = [
      { when: 20, act: act.put('x', before, { to: 1 }) },
      {
        when: on.rule('commit', 1),
        after: 10,
        act: serversExcept(5, 1, holder).map((id) => act.cut(1, id)),
      },
      { when: 'then', after: 2, act: act.put('x', value, { client: 2, to: 1 }) },
      { when: on.rule('prepareOk', holder), after: 5, act: dead.map(act.crash) },
    ];
    const posed = runFromPlanSteps(protocol, random, steps, {
      ...CONSTANT_LATENCY_CONFIG,
      clients: nonRetryingClientsConfig(2),
    });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const text = `x=${value}`;
    const committed = nextMatchingTransition(trace, instant, on.rule('commit', 2));
    const begun = nextMatchingTransition(trace, instant, on.rule('startView', 2));
    const until = (committed ?? begun)?.at;
    if (until === undefined) return null;
    const survives = traceStateAt(trace, until + ms(100)).serversStoring(text, 'sure').length === 3;
    if (survives !== isKept) return null;
    return {
      ...pausedRun(trace.run, instant, until + ms(100)),
      parts: [yesOrNoQuestion('survives', survives)],
      ask: isKept ? 'kept' : 'lost',
      facts: {
        old: fact.servers(1),
        holder: fact.servers(holder),
        next: fact.servers(2),
        value: fact.text(text),
        ...(isKept ? { other: fact.servers(other) } : {}),
      },
      outcome: isKept ? 'kept' : 'lost',
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'bestLog'), time: instant },
    };
  },
};

/** Several servers lose their memory, at once or one after the other. */
export const viewstampedMemoryLossChallenge: Challenge = {
  id: 'all-at-once',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['three', 'turn', 'two'] as const);
    const forgetful = random.shuffle([1, 2, 3, 4, 5]).slice(0, kind === 'two' ? 2 : 3);
    const [value] = random.shuffle(VALUES);
    const inTurn: Steps = forgetful.flatMap((server, i) => [
      {
        when: i === 0 ? on.rule('execute', 5) : on.rule('recovered'),
        after: 40,
        act: act.crash(server),
      },
      { when: 'then', after: 20, act: act.restart(server) },
    ]);
    const together: Steps = [
      { when: on.rule('execute', 5), after: 40, act: forgetful.map(act.crash) },
      { when: 'then', after: 20, act: forgetful.map(act.restart) },
    ];
    const steps: Steps = [{ when: 20, act: act.put('x', value, { to: 1 }) }, ...(kind === 'turn' ? inTurn : together)];
    const posed = runFromPlanSteps(protocol, random, steps, { clients: nonRetryingClientsConfig(1) });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = (trace.run.actions.find(({ action }) => action.type === 'crash')?.at ?? 0) - 1;
    const until = time + ms(500);
    const end = traceStateAt(trace, until);
    const goesOn = end.who('leadsView').length === 1 && end.who('leadsView', 'backsUp').length === 5;
    if (goesOn !== (kind !== 'three')) return null;
    const sorted = [...forgetful].sort((a, b) => a - b);
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [yesOrNoQuestion('on', goesOn)],
      ask: kind,
      facts: {
        who: fact.servers(...(kind === 'turn' ? forgetful : sorted)),
        value: fact.text(`x=${value}`),
      },
      outcome: kind,
      section: PAPER,
      change: { run: withRuleDisabled(trace, 'recoverFirst'), time: instant },
    };
  },
};
