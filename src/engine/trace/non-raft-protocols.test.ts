/** The sandbox's tools, used on protocols other than Raft. */
import { beforeAll, describe, expect, test } from 'vitest';
import { nonRaftScenarioById, scenarioPlansOf } from '../../content/protocols';
import { act } from '../../content/vocabulary';
import { nonRaftProtocolTexts as texts } from '../../i18n/en/protocols/protocols';
import { noticeTextBundle } from '../../i18n/en/sandbox/notice-bundle';
import { sequenceDiagramTexts } from '../../i18n/en/sandbox/sequence-diagram';
import { serverName } from '../../i18n/server-display-names';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { answerLabel } from '../../picture/sequence/message-labels';
import type { SequenceWording } from '../../picture/sequence/sequence-types';
import { transitionSentence } from '../../picture/texts/protocol-sentences';
import { actionRefusalReason } from '../../store/action-refusal';
import { transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { ANY, en, facts, inOrder, matching } from '../../testing/wording';
import { loadNarrator } from '../../views/explain/load-narrator';
import { emptyRun, withRulesDisabled } from '../protocols/default-config';
import { loadAllProtocols, protocolKitOf } from '../protocols/kit-registry';
import { NON_RAFT_PROTOCOL_IDS } from '../protocols/protocol-registry';
import { type AnyRun, type ClientResponse, SECOND } from '../sim';
import { type Breakpoint, firstBreakpointHit } from './breakpoints';
import { serverDifferences } from './compare-runs';
import { roundEventIdOf } from './explain/protocol-rounds';
import { findSentMessage } from './find-transitions';
import { frameAt } from './frame-at';
import { keyMomentOf } from './record-key-moments';
import { causalChain, clusterAt, createTrace, extendTrace, transitionsBetween } from './trace-operations';

const crashOf = (s: string) => en.protocols.actionsDone.crash(facts({ s }));
const ruleOf = (rule: keyof typeof en.protocols.rules, s: string) =>
  en.protocols.rules[rule](facts({ s, value: 'x=5' }));

beforeAll(loadAllProtocols);

test('playback stops for a leader of Zab when it takes requests, not when it is elected', () => {
  const { run } = nonRaftScenarioById('zab', 'first-leader');
  const steps = transitionsOf(run, SECOND);
  const rules: Breakpoint[] = [{ type: 'leader' }, { type: 'role', server: 0, role: 'leader' }];
  for (const rule of rules) {
    const stop = firstBreakpointHit(createTrace(run), [rule], 0, SECOND);
    expect(steps.find(({ seq }) => seq === stop?.seq)?.rules).toContain('activate');
    expect(stop?.facts.term).toBe(1);
  }
});

test('side by side, a server differs where it has decided an entry in one run only', () => {
  const { run, climax } = nonRaftScenarioById('viewstamped-replication', 'alone-in-view');
  const [broken, right] = [run, withRulesDisabled(run, [])].map((one) => frameAt(createTrace(one), climax));
  expect(serverDifferences(broken, right)).toContainEqual(expect.objectContaining({ server: 1, facets: ['log'] }));
  expect(serverDifferences(broken, frameAt(createTrace(run), climax))).toEqual([]);
});

describe.each(NON_RAFT_PROTOCOL_IDS)('%s', (id) => {
  const scenario = () => nonRaftScenarioById(id, null);

  test('each message and each write to disk has a sentence of its own', () => {
    const { run, climax } = scenario();
    const silent = transitionsOf(run, climax).filter((step) => transitionSentence(texts, id, step) === texts.routine);
    expect(silent.map(({ kind }) => kind).filter((kind) => kind !== 'heartbeatTimeout')).toEqual([]);
  });

  test('what clients ask for by themselves is told with its value', () => {
    const asked = transitionsOf(chaosProtocolRun(id, 5, 5, SECOND), SECOND).filter(({ kind }) => kind === 'client');
    expect(asked.length).toBeGreaterThan(0);
    for (const step of asked) {
      expect(transitionSentence(texts, id, step)).toMatch(
        step.events.length === 0 ? en.protocols.busy : /client.* \w=\d/i,
      );
    }
  });

  test('playback stops at the first decision of each scenario, and that is a key moment', () => {
    const firsts = scenarioPlansOf(id).flatMap((plan) => {
      const { run, climax } = nonRaftScenarioById(id, plan.id);
      const steps = transitionsOf(run, climax + SECOND);
      const first = steps.find(({ events }) => events.some(({ type }) => type === 'decide'));
      // A participant that votes no decides before the coordinator has counted, so such scenarios are skipped.
      if (first === undefined || (protocolKitOf(run).refusal !== undefined && first.server !== 1)) return [];
      const isStop = firstBreakpointHit(createTrace(run), [{ type: 'commit' }], 0, climax + SECOND)?.seq === first.seq;
      return { id: plan.id, isFound: isStop && keyMomentOf(protocolKitOf(run), first) !== null };
    });
    expect(firsts.length).toBeGreaterThan(0);
    expect(firsts.filter(({ isFound }) => !isFound)).toEqual([]);
  });

  test('a message is found by its number and time', () => {
    const { run, climax } = scenario();
    const trace = createTrace(run);
    const sent = transitionsOf(run, climax).flatMap(({ events }) =>
      events.flatMap((event) => (event.type === 'send' ? [event.flight] : [])),
    );
    const found = sent.map(({ key, sentAt }) => findSentMessage(trace, key, sentAt)?.type);
    expect(found).toEqual(sent.map(({ packet }) => (/^Client/.test(packet.type) ? undefined : packet.type)));
  });

  test('servers ask, lead and wait as its kit says', () => {
    const kit = protocolKitOf(scenario().run);
    const { roles } = kit;
    const steps = scenarioPlansOf(id).flatMap((plan) => {
      const { run, climax } = nonRaftScenarioById(id, plan.id);
      return transitionsOf(run, climax);
    });
    const changes = steps.filter(
      ({ before, after }) => before?.role !== after?.role && !(after?.isAppointed && after.role === 'leader'),
    );
    expect([...new Set(changes.flatMap(({ after }) => after?.role ?? []))].sort()).toEqual([...roles].sort());
    expect(steps.some((step) => keyMomentOf(kit, step) === 'leader')).toBe(roles.includes('leader'));
  });

  test('a refused write looks refused wherever its end is drawn', () => {
    const kit = protocolKitOf(scenario().run);
    const wording = { kit, texts: sequenceDiagramTexts, nameOf: serverName } as SequenceWording;
    for (const plan of scenarioPlansOf(id)) {
      const { run, climax } = nonRaftScenarioById(id, plan.id);
      for (const step of transitionsOf(run, climax)) {
        const answers = step.events.flatMap((event) =>
          event.type === 'send' && event.flight.packet.type === 'ClientResponse' ? [event.flight.packet] : [],
        );
        for (const packet of answers as ClientResponse[]) {
          const isDone = packet.answer.type === 'done' && packet.answer.ok;
          expect(answerLabel(packet, undefined, wording) === wording.texts.message.ok).toBe(isDone);
          // In Paxos, a request can also fail because another value was chosen, which is still a decision.
          const isNothingChosen = packet.answer.type === 'done' && packet.answer.value === null;
          if (!isDone && isNothingChosen) expect(keyMomentOf(kit, step)).not.toBe('decision');
        }
      }
    }
  });

  test('what just happened belongs to the key moment that one stands at', async () => {
    for (const run of [scenario().run, chaosProtocolRun(id, 5, 5, 4 * SECOND)]) {
      const trace = createTrace(run);
      extendTrace(trace, 4 * SECOND);
      const narrator = await loadNarrator(trace, 'en');
      for (const { seq, at } of trace.marks) {
        // A decision counts once it's on disk, but the headline is the step that caused the write.
        const step = causalChain(trace, seq).find(({ kind }) => kind !== 'diskWrite');
        expect(narrator.headline(trace, at)?.seq, `at ${at}`).toBe(step?.seq);
      }
    }
  });

  test('who waits in vain knows who has crashed, and what was cut or lost', async () => {
    const empty = emptyRun(id, 5, 5);
    const at = 3 * SECOND;
    const before = createTrace(empty);
    extendTrace(before, at);
    const leader = before.spans.findIndex((all) => all.at(-1)?.role === 'leader') + 1;
    const quality = { ...empty.config.network, loss: 600_000 };
    const causesOf = async (action: AnyRun['actions'][number]['action']) => {
      const asked = { at: at - SECOND / 50, action: act.put('x', '7', { to: leader }) };
      const trace = createTrace({ ...empty, actions: [asked, { at, action }] });
      const narrator = await loadNarrator(trace, 'en');
      const waited = transitionsBetween(trace, at, at + SECOND).find(
        (step) => step.kind === 'electionTimeout' && roundEventIdOf(trace, step) !== null,
      );
      return waited === undefined ? [] : narrator.explain(trace, waited).steps.map(({ text }) => text);
    };
    expect(await causesOf({ type: 'crash', server: leader })).toContain(
      texts.actionsDone.crash({ s: `S${leader}` } as never),
    );
    expect(await causesOf({ type: 'isolate', server: leader })).toContain(
      texts.actionsDone.isolate({ s: `S${leader}` } as never),
    );
    expect(await causesOf({ type: 'partition', groups: [[leader, 2]] })).toContain(
      texts.actionsDone.partition({} as never),
    );
    expect((await causesOf({ type: 'setNetwork', quality })).join()).toMatch(
      matching(en.protocols.lost(facts({ from: `S${ANY}`, to: `S${ANY}` }))),
    );
  });

  test('more patience lets servers wait longer', () => {
    const run = emptyRun(id, 5, 5);
    const timing = { electionMin: SECOND, electionMax: 2 * SECOND, heartbeat: SECOND / 2 };
    const timers = (actions: AnyRun['actions']) =>
      transitionsOf({ ...run, actions }, 4 * SECOND).filter(({ kind }) => kind.endsWith('Timeout')).length;
    const begin = [
      { at: 1, action: { type: 'crash', server: 3 } },
      { at: 2, action: act.put('x', '1', { to: 1 }) },
    ] as const;
    expect(timers([{ at: 0, action: { type: 'setTiming', timing } }, ...begin])).toBeLessThan(timers(begin) / 2);
  });

  test('clients can only write', () => {
    const { run, climax } = scenario();
    const cluster = clusterAt(createTrace(run), climax);
    const ask = (type: 'get' | 'put') =>
      actionRefusalReason(
        protocolKitOf(run),
        cluster,
        { type: 'clientRequest', client: 1, operation: { type, key: 'x', value: '1' }, to: null } as never,
        null,
      );
    expect([ask('get'), ask('put')]).toEqual(['onlyWrites', null]);
  });
});

test('playback stops when something is decided, and at messages by their own names', () => {
  const { run, climax } = nonRaftScenarioById('two-phase-commit', null);
  const names = { ...noticeTextBundle.stops.names, commit: texts.decided };
  const said = (rule: Breakpoint) => {
    const stop = firstBreakpointHit(createTrace(run), [rule], 0, climax);
    return stop === null
      ? null
      : noticeTextBundle.stops.stopped(rule, stop.facts, stop.at, names).replace(/^.*?: /, '');
  };
  expect(said({ type: 'commit' })).toMatchInlineSnapshot(`"a decision is reached."`);
  expect(said({ type: 'message', server: 1, fate: 'received', message: 'Vote' })).toMatchInlineSnapshot(
    `"S1 received a Vote from S5."`,
  );
  expect(said({ type: 'truncation' })).toBeNull();
});

test('a duel goes back to the request with which it began, and tells once what happened again and again', async () => {
  const { run, climax } = nonRaftScenarioById('paxos', 'duel');
  const trace = createTrace(run);
  const narrator = await loadNarrator(trace, 'en');
  const latest = narrator.headline(trace, climax);
  expect(latest === null ? [] : narrator.explain(trace, latest).steps.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "A client asks S5 to store x=7.",
      "S5 picks ballot 25 and asks the others to promise to ignore lower ones.",
      "Another proposer has used a higher ballot, so S1 has to start over.",
      "Another proposer has used a higher ballot, so S5 has to start over.",
    ]
  `);
});

test.each([
  [
    'two-phase-commit',
    'one-knows',
    [ruleOf('commitWhenAll', 'S1'), ruleOf('obey', 'S2'), crashOf('S1'), ruleOf('answerInquiry', 'S2')],
  ],
  [
    'two-phase-commit',
    'forgotten-promise',
    [
      ruleOf('voteYes', 'S2'),
      en.protocols.crashWhileWriting(2),
      en.protocols.actionsDone.restart(facts({ s: 'S2' })),
      ruleOf('commitWhenAll', 'S1'),
    ],
  ],
  ['zab', 'latest-history', [crashOf('S4'), ruleOf('deliver', 'S3'), crashOf('S5'), ruleOf('elected', 'S3')]],
  ['viewstamped-replication', 'power-cut', [crashOf('S1'), crashOf('S5'), ruleOf('askRecovery', 'S1')]],
] as const)('after a crash, the causes tell who knew what: %s, %s', async (protocol, scenario, parts) => {
  const { run, climax } = nonRaftScenarioById(protocol, scenario);
  const trace = createTrace(run);
  const narrator = await loadNarrator(trace, 'en');
  const { steps } = narrator.explain(trace, narrator.headline(trace, climax) ?? expect.fail());
  expect(steps.map(({ text }) => text).join(' ')).toMatch(inOrder(...parts));
});

test('a new leader goes back to the crash of the old one', async () => {
  const { run, climax } = nonRaftScenarioById('zab', 'leader-dies');
  const trace = createTrace(run);
  const narrator = await loadNarrator(trace, 'en');
  const latest = narrator.headline(trace, climax);
  const steps = latest === null ? [] : narrator.explain(trace, latest).steps.map(({ text }) => text);
  expect(steps.at(-1)).toMatchInlineSnapshot(
    `"A majority has acknowledged S4’s history. It’s now the leader and can accept requests."`,
  );
  expect(steps).toContain(crashOf('S5'));
});
