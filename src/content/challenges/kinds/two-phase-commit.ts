import { registerProtocolKit } from '../../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as TWO_PHASE_COMMIT } from '../../../engine/protocols/two-phase-commit';
import type { ClusterAtStep } from '../../chapters';
import { CONSTANT_LATENCY_CONFIG, type ScenarioPlan } from '../../protocols/scenario-plan';
import { act, fact, ms, on } from '../../vocabulary';
import {
  type Challenge,
  howManyQuestion,
  multipleChoiceQuestion,
  pausedRun,
  valueAnswerChoice,
  whichWordQuestion,
} from '../challenge-builders';
import {
  nonRetryingClientsConfig,
  runForkedWithAction,
  runFromPlanSteps,
  timeAfterRuleFires,
  traceStateAt,
  withoutActionsFrom,
} from '../plan-run-helpers';
import { serversExcept } from '../run-queries';

registerProtocolKit(TWO_PHASE_COMMIT);

const GRAY = 'Gray (1978)';
const MOHAN = 'Mohan et al. (1986)';

type Steps = ScenarioPlan['steps'];

/** A write's outcome according to the coordinator: committed (`stored`), aborted (`dropped`), or undecided (`open`). */
function fateOf(cluster: ClusterAtStep, text: string): string {
  if (cluster.storedValues(1).some((cell) => cell.text === text && cell.look === 'sure')) return 'stored';
  return cluster.storedValues(1).some((cell) => cell.text === text && cell.look === 'void') ? 'dropped' : 'open';
}

/** All participants have been asked to prepare, and one of them may fail or refuse. */
export const twoPhaseCommitOrAbortChallenge: Challenge = {
  id: 'all-or-none',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['after', 'no', 'down', 'fine'] as const);
    const servers = random.int(4, 5);
    const who = random.int(2, servers);
    const value = String(random.int(1, 9));
    const asked = { when: 30, act: act.put('x', value) };
    const steps: Steps = {
      fine: [asked],
      no: [{ when: 10, act: act.voteNo(who) }, asked],
      down: [{ when: 10, act: act.crash(who) }, asked],
      after: [asked, { when: on.diskWrite(who), act: act.crash(who) }],
    }[kind];
    const posed = runFromPlanSteps('two-phase-commit', random, steps, { servers });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = kind === 'after' ? time : timeAfterRuleFires(trace, time, 'askAll', 8);
    const until = instant + ms(420);
    const text = `x=${value}`;
    const end = fateOf(traceStateAt(trace, until), text);
    if (fateOf(traceStateAt(trace, instant), text) !== 'open') return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [whichWordQuestion('end', ['stored', 'dropped', 'open'], end)],
      ask: kind,
      facts: { first: fact.servers(1), who: fact.servers(who), value: fact.text(text) },
      outcome: kind,
      section: GRAY,
      change: { run: runForkedWithAction(trace, instant, act.crash(1)), time: instant },
    };
  },
};

/** The coordinator crashes. Participants that voted yes block, unless a running one knows the decision. */
export const twoPhaseBlockingChallenge: Challenge = {
  id: 'who-waits',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['some', 'none', 'refused', 'both'] as const);
    const servers = random.int(4, 5);
    const others = random.shuffle(serversExcept(servers, 1));
    const apart = others.slice(0, random.int(1, others.length - 1)).sort((a, b) => a - b);
    const value = String(random.int(1, 9));
    const asked = { when: 30, act: act.put('x', value) };
    const steps: Steps = {
      none: [asked, { when: on.rule('commitWhenAll'), act: act.crash(1) }],
      some: [
        asked,
        { when: on.rule('commitWhenAll'), act: apart.map((id) => act.cut(1, id)) },
        { when: on.decision(1), after: 6, act: act.crash(1) },
      ],
      both: [
        asked,
        { when: on.rule('commitWhenAll'), act: others.slice(1).map((id) => act.cut(1, id)) },
        { when: on.decision(others[0]), after: 3, act: [act.crash(1), act.crash(others[0])] },
      ],
      refused: [
        { when: 10, act: act.voteNo(others[0]) },
        asked,
        { when: on.rule('voteNo'), after: 2, act: act.crash(1) },
      ],
    }[kind];
    const posed = runFromPlanSteps('two-phase-commit', random, steps, { servers });
    if (posed === null) return null;
    const { trace, time: instant } = posed;
    const until = instant + ms(1000);
    const count = traceStateAt(trace, until).who('inDoubt').length;
    const isExpected = count === { none: servers - 1, some: 0, refused: 0, both: servers - 2 }[kind];
    if (!isExpected) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [howManyQuestion('waiting', 0, servers - 1, count)],
      ask: kind,
      facts: {
        first: fact.servers(1),
        apart: fact.servers(...apart),
        who: fact.servers(others[0]),
        value: fact.text(`x=${value}`),
      },
      outcome: kind,
      section: MOHAN,
      change: { run: runForkedWithAction(trace, until, act.restart(1)), time: instant },
    };
  },
};

/** After a restart, the coordinator answers from what is on its disk. */
export const twoPhaseCoordinatorRestartChallenge: Challenge = {
  id: 'back-again',
  logs: true,
  client: false,
  draw: (random) => {
    const kind = random.cycle(['writing', 'written', 'early'] as const);
    const servers = random.int(4, 5);
    const value = String(random.int(1, 9));
    const apart = act.isolate(1);
    const before: Steps = {
      early: [{ when: on.rule('askAll'), after: random.int(12, 18), act: [apart, act.crash(1)] }],
      writing: [{ when: on.rule('commitWhenAll'), after: 0.2, act: [apart, act.crash(1)] }],
      written: [
        { when: on.rule('commitWhenAll'), act: apart },
        { when: on.decision(1), after: 1, act: act.crash(1) },
      ],
    }[kind];
    const steps: Steps = [
      { when: 30, act: act.put('x', value) },
      ...before,
      { when: 'then', after: random.int(200, 400), act: [act.rejoin(1), act.restart(1)] },
    ];
    const posed = runFromPlanSteps('two-phase-commit', random, steps, { servers });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = time - 2;
    const until = time + ms(60);
    const text = `x=${value}`;
    const says = fateOf(traceStateAt(trace, until), text);
    const isExpected = says === (kind === 'written' ? 'stored' : 'dropped');
    if (!isExpected || traceStateAt(trace, instant).who('inDoubt').length !== servers - 1) return null;
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [whichWordQuestion('says', ['stored', 'dropped', 'again'], says)],
      ask: kind === 'early' ? 'early' : 'late',
      facts: { first: fact.servers(1), value: fact.text(text) },
      outcome: kind,
      section: MOHAN,
      change: { run: withoutActionsFrom(trace, instant), time: instant },
    };
  },
};

const PATTERNS = ['xxy', 'xyx', 'xyy', 'xxx', 'xyz'];

/** Three writes at once. In most variants, at least two of them are to the same key. */
export const twoPhaseConflictingWritesChallenge: Challenge = {
  id: 'three-writes',
  logs: true,
  client: false,
  draw: (random) => {
    const servers = random.int(3, 5);
    const keys = [...random.cycle(PATTERNS)];
    const values = random.shuffle(['1', '2', '3', '4', '5', '6', '7']).slice(0, 3);
    const texts = keys.map((key, i) => `${key}=${values[i]}`);
    const steps: Steps = keys.map((key, i) => ({ when: 30 + 3 * i, act: act.put(key, values[i], { client: i + 1 }) }));
    const config = { ...CONSTANT_LATENCY_CONFIG, clients: nonRetryingClientsConfig(3) };
    const posed = runFromPlanSteps('two-phase-commit', random, steps, { servers, ...config });
    if (posed === null) return null;
    const { trace, time } = posed;
    const instant = timeAfterRuleFires(trace, time + ms(14.5), 'askAll', 6);
    const until = instant + ms(110);
    const end = traceStateAt(trace, until);
    const isFirst = (i: number) => keys.indexOf(keys[i]) === i;
    if (texts.some((text, i) => (fateOf(end, text) === 'stored') !== isFirst(i))) return null;
    const repeated = keys.findIndex((key, i) => keys.lastIndexOf(key) > i);
    return {
      ...pausedRun(trace.run, instant, until),
      parts: [multipleChoiceQuestion('through', texts.map(valueAnswerChoice), (_, i) => isFirst(i))],
      facts: {
        first: fact.servers(1),
        one: fact.text(texts[0]),
        two: fact.text(texts[1]),
        three: fact.text(texts[2]),
        locked: fact.text(texts[repeated] ?? ''),
      },
      outcome: repeated < 0 ? 'free' : 'locked',
      section: GRAY,
      change: { run: runForkedWithAction(trace, instant, act.crash(1)), time: instant },
    };
  },
};
