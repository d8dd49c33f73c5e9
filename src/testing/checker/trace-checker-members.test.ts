import { describe, expect, test } from 'vitest';
import {
  allFeaturesTrace,
  editLineMessage,
  editLineState,
  editTrace,
  editTraceHeader,
  isHeaderLine,
  isReceiveLine,
  isSendLine,
  NINE_SERVER_NAMES,
  removeTraceLine,
  scenarioTrace,
  type TraceCheckerTestCase,
  type TraceLine,
  type TraceLineEdit,
  type TraceLineMatcher,
  violatedRulesOf,
} from './trace-editing-helpers';

const wide = allFeaturesTrace();
const base = (line: TraceLine) => line.state?.base as { index: number; term: number; cfg?: unknown };
const withBase = (line: TraceLine, change: object) => editLineState({ base: { ...base(line), ...change } })(line);
const ofKind =
  (kind: string): TraceLineMatcher =>
  (line) =>
    line.kind === kind;
const isFirstPersistAfter =
  (kind: string): TraceLineMatcher =>
  (line, at, lines) => {
    const first = lines.findIndex((other) => other.kind === kind);
    return at > first && line.kind === 'persist' && line.node === lines[first].node;
  };

describe('the independent checker detects faults in membership changes:', () => {
  const added = scenarioTrace('add-server');
  const joint = scenarioTrace('joint-consensus');
  const removed = scenarioTrace('remove-leader');
  const isChange: TraceLineMatcher = ({ kind, cmd }) =>
    kind === 'clientRequest' && (cmd as { cfg?: unknown }).cfg !== undefined;
  const withMembers =
    (cfg: unknown): TraceLineEdit =>
    (line) =>
      editLineState({ logDelta: { ...(line.state?.logDelta as object), cmds: [{ cfg }] } })({ ...line, cmd: { cfg } });
  const isLeaving: TraceLineMatcher = ({ state }, at, lines) =>
    state?.role === 'follower' && at > lines.findIndex((line) => isChange(line, at, lines));
  const isFirstAnswer: TraceLineMatcher = (line, at, lines) =>
    at > lines.findIndex(({ state }) => JSON.stringify(state?.logDelta ?? '').includes('"old"')) &&
    isReceiveLine(line, 'AppendEntriesResponse', lines);
  const logOf = (lines: readonly TraceLine[], part: string): number => {
    const { state } = lines.find((line) => JSON.stringify(line.state?.logDelta ?? '').includes(part)) as TraceLine;
    return Number((state as { logDelta: { from: number } }).logDelta.from);
  };
  const cases: TraceCheckerTestCase[] = [
    ['a server does something that never appeared', 'format', added, ofKind('nodeAdded'), removeTraceLine],
    ['a server appears twice', 'format', added, ofKind('nodeAdded'), (line) => [line, line]],
    ['two leave at once', 'membership', removed, isChange, withMembers(['S3', 'S4'])],
    ['nobody is left', 'membership', removed, isChange, withMembers([])],
    [
      'a joint configuration begins with others',
      'membership',
      removed,
      isChange,
      withMembers({ old: ['S2'], new: ['S3'] }),
    ],
    [
      'a leader leaves before its removal is committed',
      'membership',
      removed,
      isLeaving,
      editLineState({ commitIndex: 2 }),
    ],
    ['a leader leads on that was removed', 'membership', removed, isLeaving, editLineState({ role: 'leader' })],
    [
      'one half decides for both',
      'commit',
      joint,
      isFirstAnswer,
      editLineState({ commitIndex: logOf(joint, '"old"') }),
    ],
    [
      'who does not vote stands',
      'membership',
      joint,
      isHeaderLine,
      editTraceHeader({ voters: ['S2', 'S3', 'S4', 'S5'] }),
    ],
    ['votes of others elect', 'quorum', joint, isHeaderLine, editTraceHeader({ voters: ['S1', 'S4', 'S5'] })],
    [
      'copies of others commit',
      'commit',
      scenarioTrace('replication'),
      isHeaderLine,
      editTraceHeader({ voters: NINE_SERVER_NAMES }),
    ],
  ];

  test.each(cases)('%s', (_, rule, lines, fits, change) => {
    expect(violatedRulesOf(editTrace(lines, fits, change))).toContain(rule);
  });
});

describe('the independent checker detects faults in snapshots:', () => {
  const tail = scenarioTrace('tail-stays');
  const sent = scenarioTrace('install-snapshot');
  const isSecond: TraceLineMatcher = ({ kind, node }, at, lines) =>
    kind === 'snapshot' && lines.slice(0, at).some((line) => line.kind === 'snapshot' && line.node === node);
  const isBack: TraceLineMatcher = ({ kind, state }) => kind === 'restart' && base({ state }).index > 0;
  const response: TraceLineMatcher = (line) => isSendLine(line, 'InstallSnapshotResponse');
  const back: TraceLineEdit = (line) => [line, { ...line, index: 5, state: { base: { index: 5, term: 1 } } }];
  const one =
    (change: (line: TraceLine) => object): TraceLineEdit =>
    (line) => [change(line)];
  const cases: TraceCheckerTestCase[] = [
    ['it goes back', 'snapshot', wide, isSecond, back],
    [
      'it covers what is not applied',
      'snapshot',
      tail,
      ofKind('snapshot'),
      one((line) => ({ ...line, index: 9, state: { base: { index: 9, term: 1 } } })),
    ],
    ['it says that others vote', 'snapshot', tail, ofKind('snapshot'), (line) => withBase(line, { cfg: ['S1'] })],
    ['it is not where it is said to be', 'snapshot', tail, ofKind('snapshot'), one((line) => ({ ...line, index: 1 }))],
    [
      'its own server drops entries with it',
      'snapshot',
      tail,
      ofKind('snapshot'),
      (line) => withBase({ ...line, state: { ...line.state, log: [], cmds: [] } }, { index: 3 }),
    ],
    [
      'entries that follow are dropped',
      'snapshot',
      tail,
      ofKind('installSnapshot'),
      editLineState({ log: [], cmds: [] }),
    ],
    [
      'entries that do not fit are kept',
      'snapshot',
      sent,
      ofKind('installSnapshot'),
      editLineState({ log: [1], cmds: ['other'] }),
    ],
    [
      'what it covers is not applied',
      'snapshot',
      sent,
      ofKind('installSnapshot'),
      editLineState({ lastApplied: 0, commitIndex: 0 }),
    ],
    ['it is not installed', 'snapshot', sent, ofKind('installSnapshot'), removeTraceLine],
    [
      'it is acknowledged before it is on disk',
      'durability',
      sent,
      isFirstPersistAfter('installSnapshot'),
      removeTraceLine,
    ],
    [
      'more is acknowledged than it covers',
      'reply',
      sent,
      response,
      editLineMessage((msg) => ({ matchIndex: Number(msg.matchIndex) + 1 })),
    ],
    [
      'a leader counts more than was acknowledged',
      'match-index',
      sent,
      response,
      editLineMessage(() => ({ matchIndex: 0 })),
    ],
    [
      'a leader sends one that it does not have',
      'send',
      sent,
      (line) => isSendLine(line, 'InstallSnapshot'),
      editLineMessage(() => ({ lastIncludedIndex: 99 })),
    ],
    [
      'it is gone after a restart',
      'restart',
      wide,
      isBack,
      editLineState({ base: { index: 0, term: 0 }, log: [], cmds: [] }),
    ],
    [
      'a restart forgets that it is applied',
      'restart',
      wide,
      isBack,
      editLineState({ commitIndex: 0, lastApplied: 0 }),
    ],
  ];

  test('the unchanged trace is valid', () => {
    for (const lines of [wide, tail, sent]) expect(violatedRulesOf(lines)).toEqual(new Set());
  });

  test.each(cases)('%s', (_, rule, lines, fits, change) => {
    expect(violatedRulesOf(editTrace(lines, fits, change))).toContain(rule);
  });
});
