/** Every rule, event, rejection and action has texts in all languages, and the texts fit the runs. */

import { expect, describe as group, test } from 'vitest';
import { SCENARIOS } from '../content/scenarios';
import { SAFETY_PROPERTY_IDS } from '../engine/invariants/property-ids';
import { RAFT_RULES, RULE_IDS, type RuleId } from '../engine/raft';
import {
  type Action,
  type AnyAction,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  simulateRaftRun,
  type Transition,
  withRecordedAction,
} from '../engine/sim';
import { ACTION_REFUSAL_REASONS } from '../engine/trace/action-refusal-reasons';
import { explainTransition, type TransitionExplanation } from '../engine/trace/explain/explain-transition';
import { transitionFacts } from '../engine/trace/explain/transition-facts';
import { explanationTopicOf, mostNotableTransition } from '../engine/trace/explain/transition-topics';
import { clusterAt, createTrace, transitionsBetween } from '../engine/trace/trace-operations';
import type { RaftTrace } from '../engine/trace/trace-types';
import { describeInLines } from '../picture/stage/describe-marks';
import { type NoticeContent, UI_COMMAND_GROUPS, UI_COMMAND_REGISTRY, uiCommandLabel } from '../store';
import { expectGolden } from '../testing/golden';
import { RAFT_EXTENSION_TEST_RUNS } from '../testing/runs/raft-extension-test-runs';
import { noticeText } from '../views/notices/NoticeToast';
import { LANGUAGES, topicTextsOf } from '.';
import { type AllTexts, loadAllTextsSync } from './all-texts-eager';
import { languageInfo } from './language';

const MS = MILLISECOND;
/** A language gets its golden files when it is complete. */
const languages = LANGUAGES.filter((language) => languageInfo(language).isComplete).map(
  (language) => [language, loadAllTextsSync(language)] as const,
);

/** Matches a Chinese character. */
const CHINESE = /[\u3400-\u9fff]/;
const isClean = (sentence: string): boolean =>
  sentence.length > 0 && !/undefined|NaN|Infinity|null|S0\b|\[object/.test(sentence);

/** A run with many kinds of events: elections, partitions, crashes, writes on both sides, healing. */
function eventfulRun(): Run {
  let run = createRaftRun(4127, {
    ...defaultRunConfig(5),
    clients: { ...defaultRunConfig(5).clients, interval: 90 * MS },
  });
  const actions: [number, Action][] = [
    [420, { type: 'partition', groups: [[1, 2]] }],
    [700, { type: 'crash', server: 3 }],
    [900, { type: 'restart', server: 3 }],
    [1100, { type: 'heal' }],
    [1300, { type: 'pause', server: 4 }],
    [1500, { type: 'resume', server: 4 }],
    [1600, { type: 'isolate', server: 5 }],
    [1700, { type: 'expireTimer', server: 5 }],
    [1900, { type: 'rejoin', server: 5 }],
    [2000, { type: 'cut', from: 1, to: 2 }],
    [2050, { type: 'hold', from: 2, to: 3 }],
    [2100, { type: 'release', from: 2, to: 3 }],
    [2150, { type: 'repair', from: 1, to: 2 }],
  ];
  for (const [at, action] of actions) run = withRecordedAction(run, at * MS, action);
  return run;
}

const eventful = createTrace(eventfulRun());
const transitions = transitionsBetween(eventful, 0, 2500 * MS);

function print(texts: AllTexts, { at, topic, facts, section, steps }: TransitionExplanation): string[] {
  const words = topicTextsOf(texts, topic);
  return [
    `${(at / 1000).toFixed(3)} ${words.question(facts)}`,
    `  ${words.why(facts)}`,
    ...(section === null ? [] : [`  ${texts.citation(section)}`]),
    ...steps.map((step) => `  - ${(step.at / 1000).toFixed(3)} ${topicTextsOf(texts, step.topic).step(step.facts)}`),
  ];
}

const beyond = RAFT_EXTENSION_TEST_RUNS.map(({ name, run, until }) => ({
  name,
  trace: createTrace(run),
  until: until * MS,
}));

const scenes = [
  { trace: eventful, until: 2500 * MS },
  ...beyond,
  ...SCENARIOS.map(({ run, until }) => ({ trace: createTrace(run), until })),
].map(({ trace, until }) => [trace, transitionsBetween(trace, 0, until)] as const);

function firstFiring(id: RuleId): [RaftTrace, Transition] {
  for (const [trace, all] of scenes) {
    const found = all.find(({ rules }) => rules.includes(id));
    if (found !== undefined) return [trace, found];
  }
  throw new Error(`No scenario shows ${id}.`);
}

/** Explains the most notable recent transition every 10 ms, and lists each transition once. */
function headlines(trace: RaftTrace, until: number): TransitionExplanation[] {
  const found = new Map<number, TransitionExplanation>();
  for (let time = 0; time <= until; time += 10 * MS) {
    const transition = mostNotableTransition(transitionsBetween(trace, time - 500 * MS, time));
    if (transition !== null) found.set(transition.seq, explainTransition(trace, transition));
  }
  return [...found.values()];
}

group.each(languages)('%s', (language, texts) => {
  const isInLanguage = (sentence: string) => isClean(sentence) && (language === 'zh-CN') === CHINESE.test(sentence);

  const described = (trace: RaftTrace, at: number) =>
    describeInLines({ trace, time: at * MS, view: { arrangement: 'rows' } }, { texts: texts.stage }).map(
      (line) => `  ${line}`,
    );

  test('headlines of an eventful run read like this', () => {
    expectGolden(
      `words/headlines-${language}`,
      headlines(eventful, 2500 * MS)
        .flatMap((e) => print(texts, e))
        .join('\n'),
    );
  });

  test('descriptions of an eventful run read like this', () => {
    const lines = [0, 230, 600, 800, 1250, 1400, 1750, 2080].flatMap((at) => [`${at} ms`, ...described(eventful, at)]);
    expectGolden(`words/descriptions-${language}`, lines.join('\n'));
  });

  test('every rule, where it first fires, reads like this', () => {
    const lines = RULE_IDS.map((id) => {
      const [trace, transition] = firstFiring(id);
      const facts = transitionFacts(transition, id, clusterAt(trace, transition.at));
      const { question, why, step, neutral } = texts.rules[id];
      return `${id}\n  ${question(facts)}\n  ${why(facts)}\n  ${step(facts)}\n  ${neutral}`;
    });
    for (const line of lines) expect(line).toSatisfy(isInLanguage);
    expectGolden(`words/rules-${language}`, lines.join('\n'));
  });

  test('runs beyond Figure 2 read like this', () => {
    const lines = beyond.flatMap(({ name, trace, until }) => [
      `== ${name}`,
      ...headlines(trace, until).flatMap((e) => print(texts, e)),
    ]);
    for (const line of lines) expect(line).toSatisfy(isClean);
    expectGolden(`words/beyond-${language}`, lines.join('\n'));
  });

  test('descriptions of runs beyond Figure 2 read like this', () => {
    const lines = beyond.flatMap(({ name, trace, until }) => [
      `== ${name}`,
      ...[0.2, 0.35, 0.8]
        .map((part) => Math.round((until / MS) * part))
        .flatMap((at) => [`${at} ms`, ...described(trace, at)]),
    ]);
    for (const line of lines) expect(line).toSatisfy(isClean);
    expectGolden(`words/told-${language}`, lines.join('\n'));
  });

  test('every rule has a clean text wherever it fires', () => {
    const sentences = new Set<string>();
    for (const { trace, until } of beyond) {
      for (const transition of transitionsBetween(trace, 0, until)) {
        const cluster = clusterAt(trace, transition.at);
        for (const topic of [...transition.rules, explanationTopicOf(transition)]) {
          const words = topicTextsOf(texts, topic);
          const facts = transitionFacts(transition, topic, cluster, trace.run);
          for (const say of [words.question, words.why, words.step]) sentences.add(say(facts));
        }
      }
    }
    expect(sentences.size).toBeGreaterThan(100);
    expect([...sentences].filter((sentence) => !isInLanguage(sentence))).toEqual([]);
  });

  test('an added server is mentioned', () => {
    const run = withRecordedAction(createRaftRun(1, defaultRunConfig(3)), 10 * MS, { type: 'addServer' });
    const { why, step } = texts.events.addServer;
    const told: Transition[] = [];
    const cluster = simulateRaftRun(run, 10 * MS, (transition) => told.push(transition));
    const facts = transitionFacts(told[0], explanationTopicOf(told[0]), cluster, run);
    for (const say of [why, step]) expect(say(facts)).toContain('S4');
  });

  test('every transition can be explained', () => {
    for (const transition of transitions) {
      const explanation = explainTransition(eventful, transition);
      for (const line of print(texts, explanation)) expect(line).toSatisfy(isClean);
      expect(explanation.steps.at(-1)?.seq).toBe(transition.seq);
      expect(explanation.steps.map(({ at }) => at)).toEqual(
        explanation.steps.map(({ at }) => at).sort((a, b) => a - b),
      );
    }
  });

  test('every rule has a text', () => {
    expect(Object.keys(texts.rules).sort()).toEqual([...RULE_IDS].sort());
    for (const id of RULE_IDS) {
      expect(texts.rules[id].neutral).toSatisfy(isInLanguage);
      expect(texts.citation(RAFT_RULES[id].section)).toSatisfy(language === 'zh-CN' ? isClean : isInLanguage);
    }
  });

  test('every rejection has a sentence', () => {
    for (const reason of ACTION_REFUSAL_REASONS) {
      expect(texts.refusals[reason]({ server: 2, from: 1, to: 3, client: 1 })).toSatisfy(isInLanguage);
    }
  });

  test('every action has a label and a hint, and every group a name', () => {
    expect(Object.keys(texts.actions).sort()).toEqual(UI_COMMAND_REGISTRY.map(({ id }) => id).sort());
    for (const entry of UI_COMMAND_REGISTRY) {
      expect(uiCommandLabel(entry, texts.actions)).toSatisfy(isInLanguage);
      expect(texts.hints[entry.id]).toSatisfy(isInLanguage);
      expect(texts.actions[entry.id].states !== undefined).toBe(entry.state !== undefined);
      for (const key of entry.keys) expect(texts.keyName(key)).toSatisfy(isClean);
    }
    for (const name of UI_COMMAND_GROUPS) expect(texts.groups[name]).toSatisfy(isInLanguage);
  });

  test('labels are distinct', () => {
    const labels = UI_COMMAND_REGISTRY.map((entry) => uiCommandLabel(entry, texts.actions));
    expect(new Set(labels).size).toBe(labels.length);
  });

  test('every notice has a sentence', () => {
    const contents: Exclude<
      NoticeContent,
      { type: 'refused' | 'broken' | 'stopped' | 'notRecorded' | 'noLog' | 'recordingEnds' }
    >[] = [
      { type: 'branchKept', branch: 1, name: 'A' },
      { type: 'branchOpened', branch: { id: 1, name: 'A', title: null } },
      { type: 'undone', at: 1_044_000 },
      { type: 'nothingToUndo' },
      { type: 'queued', count: 2 },
      { type: 'howToCut' },
      { type: 'noMoment', direction: -1 },
      { type: 'noMoment', direction: 1 },
      { type: 'noEvent' },
      { type: 'overBudget', limit: 'events' },
      { type: 'runFull' },
      { type: 'noServer' },
      { type: 'noStep' },
      { type: 'bookmarkUndone' },
      { type: 'branchMade', name: 'A' },
      { type: 'branchDeleted', branch: { id: 1, name: 'A', title: null } },
      { type: 'oneFile', name: 'n1.jsonl' },
      { type: 'offerPlay' },
      ...(['link', 'time', 'servers', 'seed', 'scenario'] as const).map(
        (part) => ({ type: 'badLink', part, error: null }) as const,
      ),
      ...(['tooLong', 'notALink', 'damaged', 'newer', 'notJson', 'invalid'] as const).map(
        (code) => ({ type: 'badLink', part: 'run', error: { code, detail: 'seed must be an integer.' } }) as const,
      ),
    ];
    for (const content of contents) expect(noticeText({ id: 1, ...content }, texts)).toSatisfy(isInLanguage);
  });

  test('every safety property and every part of a proof has a text', () => {
    const { properties, proof } = texts.safety;
    const counts = { elections: 1, leaders: 2, leaderEntries: 3, entries: 4, commits: 5, applied: 6 };
    const facts = { server: 1, other: 2, client: 3, term: 4, index: 5, entryTerm: 3, isRead: true, value: null };
    for (const id of SAFETY_PROPERTY_IDS) {
      const { statement, section = '', checked, broken } = properties[id];
      expect(statement).toSatisfy(isInLanguage);
      expect(texts.citation(section)).toSatisfy(isClean);
      expect(checked?.({ ...counts, operations: 7, answers: 1 })).toSatisfy(isInLanguage);
      expect(broken({ ...facts, operation: 'x?' }, [1, 2])).toSatisfy(isInLanguage);
    }
    for (const say of Object.values(proof)) {
      for (const isRead of [true, false]) {
        expect(say({ ...facts, isRead, operation: isRead ? 'x?' : 'x←7' })).toSatisfy(isInLanguage);
      }
    }
  });
});

test('every type of action is in the registry', () => {
  // Actions on another group are recorded as one of these actions inside `inGroup`. No command in the registry lists
  // the other excluded types. Rules sends `setOptions`, but listing it would hide that panel from other protocols.
  const types: Record<
    Exclude<
      AnyAction['type'],
      | 'inGroup'
      | 'decide'
      | 'setElectionTimeout'
      | 'setElectionMin'
      | 'retryRequest'
      | 'askVote'
      | 'setOptions'
      | 'resetLink'
      | 'resetTimeout'
      | 'setClientTimeout'
      | 'awaitHeartbeats'
      | 'talk'
      | 'submit'
      | 'letRun'
      | 'lead'
    >,
    true
  > = {
    crash: true,
    restart: true,
    pause: true,
    resume: true,
    expireTimer: true,
    setClock: true,
    setDisk: true,
    partition: true,
    isolate: true,
    rejoin: true,
    cut: true,
    repair: true,
    heal: true,
    hold: true,
    release: true,
    setNetwork: true,
    setLink: true,
    setRoundTrip: true,
    drop: true,
    duplicate: true,
    deliver: true,
    clientRequest: true,
    setClients: true,
    setTiming: true,
    wipe: true,
    crashClient: true,
    restartClient: true,
    alignTimers: true,
    spreadTimers: true,
    addServer: true,
    changeMembers: true,
    transfer: true,
    compact: true,
    refuse: true,
  };
  const reached = new Set(UI_COMMAND_REGISTRY.flatMap(({ acts }) => acts));
  expect([...reached].sort()).toEqual(Object.keys(types).sort());
});

test('a run with many events has many topics', () => {
  expect(new Set(transitions.map(explanationTopicOf)).size).toBeGreaterThan(25);
});
