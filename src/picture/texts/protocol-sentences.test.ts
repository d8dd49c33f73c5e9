import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { defaultNonRaftRunConfig } from '../../engine/protocols/protocol-definition';
import { NON_RAFT_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { type AnyRun, isServerToServerPacket, MILLISECOND, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { nonRaftProtocolTexts as en } from '../../i18n/en/protocols/protocols';
import { nonRaftProtocolTexts as zh } from '../../i18n/zh/protocols/protocols';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { facts, matching } from '../../testing/wording';
import {
  isNotableTransition,
  legendMessageExamples,
  messageReasonSentence,
  messageSentence,
  notableTransitionSentence,
} from './protocol-sentences';

/** Matches the signs that a value is missing from a sentence, such as "undefined" or two spaces in a row. */
const GAPS = /undefined|null| {2}| [.,:?，。]|S0|[一-龥] ?[：] ?[。]/;

test.each(sampleUnlessFull(NON_RAFT_PROTOCOL_IDS, 2))('%s: every message and every event can be told', (id) => {
  const transitions = transitionsOf(chaosProtocolRun(id, 5, 5, 20 * SECOND), 20 * SECOND);
  for (const texts of [en, zh]) {
    const told = new Set<string>();
    const faulty = new Map<string, string>();
    const hear = (what: string, sentence: string | null) => {
      told.add(what);
      if (sentence === null || !/[.?。？]$/.test(sentence) || GAPS.test(sentence)) faulty.set(what, sentence ?? '');
    };
    for (const step of transitions) {
      const { rules, action, flight } = step;
      if (isNotableTransition(texts, step))
        hear(rules.join() || `${action?.type}`, notableTransitionSentence(texts, id, step));
      if (flight !== null && isServerToServerPacket(flight.packet)) {
        hear(flight.packet.type, messageSentence(texts, id, flight.packet));
      }
    }
    expect(Object.keys(texts.messages[id]).filter((type) => !told.has(type))).toEqual([]);
    expect([...faulty]).toEqual([]);
  }
});

test.each(NON_RAFT_PROTOCOL_IDS)('%s: the legend has each message with each mark that it takes', (id) => {
  const run = chaosProtocolRun(id, 5, 5, 20 * SECOND);
  const kit = protocolKitOf(run);
  const seen = transitionsOf(run, 20 * SECOND).flatMap(({ flight }) =>
    flight !== null && isServerToServerPacket(flight.packet)
      ? `${flight.packet.type} ${kit.appearanceOf(flight.packet).mark}`
      : [],
  );
  for (const texts of [en, zh]) {
    const examples = legendMessageExamples(texts, kit);
    expect(examples.map(({ type, mark }) => `${type} ${mark}`).sort()).toEqual([...new Set(seen)].sort());
    expect(examples.filter(({ says }) => GAPS.test(says) || /S\d/.test(says))).toEqual([]);
  }
});

test('a client that asks a server that is down is not left without a word', () => {
  const run: AnyRun = {
    version: 1,
    protocol: 'two-phase-commit',
    seed: 1,
    config: defaultNonRaftRunConfig(3),
    actions: [
      { at: 0, action: { type: 'crash', server: 1 } },
      {
        at: 1,
        action: { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to: null },
      },
    ],
  };
  const last = transitionsOf(run, SECOND / 10).findLast((step) => isNotableTransition(en, step));
  expect(last === undefined ? null : notableTransitionSentence(en, 'two-phase-commit', last)).toMatchInlineSnapshot(
    `"S1 is down, so the client gets no reply. It will retry."`,
  );
});

test('whoever says no says why', () => {
  const writeAt = (at: number, value: string) =>
    ({
      at: at * MILLISECOND,
      action: { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value }, to: null },
    }) as const;
  const told = (actions: AnyRun['actions']) => {
    const run: AnyRun = {
      version: 1,
      protocol: 'two-phase-commit',
      seed: 1,
      config: defaultNonRaftRunConfig(3),
      actions,
    };
    const refusals = transitionsOf(run, SECOND / 5).filter(({ rules }) => rules.includes('voteNo'));
    return refusals.map((step) => notableTransitionSentence(en, 'two-phase-commit', step));
  };
  const refuse = { at: 0, action: { type: 'refuse', server: 2, refuses: true } } as const;
  expect(told([refuse, writeAt(1, '5')])).toMatchInlineSnapshot(`
    [
      "S2 isn’t accepting writes right now. It votes no on x=5, and that vote is final.",
    ]
  `);
  expect(told([writeAt(1, '5'), writeAt(20, '8')])[0]).toMatchInlineSnapshot(
    `"S3 votes no on x=8, because the key is locked by an earlier write that’s still undecided."`,
  );
});

test('in Paxos, whoever asks for the chosen value again does not come too late', () => {
  const write = (at: number, value: string) =>
    ({
      at,
      action: { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value }, to: 1 },
    }) as const;
  const answers = (value: string) => {
    const actions = [write(1, '8'), write(250 * MILLISECOND, value)];
    const config = { ...defaultNonRaftRunConfig(3), options: { off: [], mode: 'one' } };
    const run: AnyRun = { version: 1, protocol: 'paxos', seed: 1, config, actions };
    return transitionsOf(run, SECOND)
      .filter((step) => isNotableTransition(en, step))
      .map((step) => notableTransitionSentence(en, 'paxos', step));
  };
  expect(answers('8')).toContain(en.requestNews.fail(facts({ value: 'x=8', description: '8' })));
  expect(answers('5')).toContain(en.requestNews.fail(facts({ value: 'x=5', description: '8' })));
});

test('in Zab, a follower that has copied the history hears who leads, not that there is a write', () => {
  const run = chaosProtocolRun('zab', 5, 5, SECOND);
  const said = transitionsOf(run, SECOND).flatMap(({ flight }) =>
    flight?.packet.type === 'Commit' ? [messageSentence(en, 'zab', flight.packet)] : [],
  );
  expect(said[0]).toMatchInlineSnapshot(`"S5 tells S2 that their histories match and epoch 1 has started."`);
  expect(said).toContainEqual(expect.stringMatching(matching(en.messages.zab.Commit(facts({ n: '' })))));
});

test('where a message is lost, a client is not taken for a server', () => {
  const lost = transitionsOf(chaosProtocolRun('zab', 5, 5, 20 * SECOND), 20 * SECOND).filter(
    (step) => step.kind === 'lose' && step.flight !== null && !isServerToServerPacket(step.flight.packet),
  );
  expect(lost.length).toBeGreaterThan(0);
  const aboutClient = matching(en.lostRequest(facts({})), en.lostAnswer(facts({})));
  for (const step of lost) expect(messageReasonSentence(en, 'zab', step)).toMatch(aboutClient);
});

test('in Paxos, whoever ignores what was accepted is not said to propose a value that it does not have', () => {
  const { run } = nonRaftScenarioById('paxos', 'nobody-knows');
  const config = { ...run.config, options: { ...run.config.options, off: ['adoptValue'] } };
  const step = transitionsOf({ ...run, config }, SECOND).find(({ rules }) => rules.includes('ignoreValue'));
  expect(step && notableTransitionSentence(en, 'paxos', step)).toMatchInlineSnapshot(
    `"S4 ignores what others have accepted. It has no value of its own, so it proposes nothing."`,
  );
});

test('in two-phase commit, a decision is not shown as made before it is on disk', () => {
  const { run } = nonRaftScenarioById('two-phase-commit', 'all-say-yes');
  const at = transitionsOf(run, SECOND).find(({ rules }) => rules.includes('commitWhenAll'))?.at ?? 0;
  const shown = (time: number) => {
    const [{ stateLabel, commitIndex }] = frameAt(createTrace(run), time).servers;
    return [stateLabel?.state, commitIndex];
  };
  expect(shown(at)).toEqual(['writingCommit', 0]);
  expect(shown(at + 5 * MILLISECOND)).toEqual(['tellingCommit', 1]);
});
