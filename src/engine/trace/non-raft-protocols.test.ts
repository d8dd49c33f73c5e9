/** The sandbox's tools, used on protocols other than Raft. */
import { beforeAll, expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { nonRaftProtocolTexts as texts } from '../../i18n/en/protocols/protocols';
import { noticeTextBundle } from '../../i18n/en/sandbox/notice-bundle';
import { transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { en, facts, inOrder } from '../../testing/wording';
import { loadNarrator } from '../../views/explain/load-narrator';
import { loadAllProtocols } from '../protocols/kit-registry';
import { SECOND } from '../sim';
import { type Breakpoint, firstBreakpointHit } from './breakpoints';
import { createTrace } from './trace-operations';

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
