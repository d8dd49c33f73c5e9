import { describe, expect, test } from 'vitest';
import { SECOND } from '../../engine/sim';
import { allFeaturesChaosRun } from '../../lab';
import {
  allFeaturesTrace,
  editLineMessage,
  editLineState,
  editTrace,
  editTraceHeader,
  exportedTraceLines,
  isHeaderLine,
  isReceiveLine,
  isSendLine,
  NINE_SERVER_NAMES,
  parseTraceLines,
  scenarioTrace,
  type TraceCheckerTestCase,
  type TraceLine,
  type TraceLineEdit,
  type TraceLineMatcher,
  violatedRulesOf,
} from './trace-editing-helpers';

const wide = allFeaturesTrace();
const features =
  (fields: object): TraceLineEdit =>
  (line) => [{ ...line, features: { ...(line.features as object), ...fields } }];
const receives =
  (type: string): TraceLineMatcher =>
  (line, _, lines) =>
    isReceiveLine(line, type, lines);
describe('the independent checker detects faults in elections:', () => {
  const sticky = parseTraceLines(exportedTraceLines(allFeaturesChaosRun(2, 5, 6 * SECOND), 6 * SECOND));
  const calm = scenarioTrace('first-election');
  const handOver = scenarioTrace('transfer');
  const cases: TraceCheckerTestCase[] = [
    [
      'a pre-vote raises the term of who is asked',
      'prevote',
      wide,
      receives('PreVote'),
      editLineState({ currentTerm: 99 }),
    ],
    ['a pre-vote restarts a timer', 'prevote', wide, isLaterPreVote, (line) => withDeadline(line, 200)],
    ['a refused pre-vote is granted', 'prevote', wide, isRefusal, editLineMessage(() => ({ granted: true }))],
    [
      'too few would vote for who stands',
      'prevote',
      scenarioTrace('prevote'),
      isHeaderLine,
      editTraceHeader({ voters: NINE_SERVER_NAMES }),
    ],
    ['a pre-vote asks with another log', 'send', wide, sends('PreVote'), editLineMessage(() => ({ lastLogIndex: 99 }))],
    ['pre-votes count as votes', 'quorum', wide, isRole('precandidate'), editLineState({ votesGranted: ['S1', 'S2'] })],
    ['nobody asks for pre-votes', 'prevote', calm, isHeaderLine, features({ preVote: true })],
    [
      'requests are ignored though nobody leads',
      'sticky',
      sticky,
      isHeaderLine,
      editTraceHeader({ electionTimeout: { min: 1, max: 999 } }),
    ],
    [
      'votes are given while a leader is heard',
      'sticky',
      wide,
      isHeaderLine,
      editTraceHeader({ electionTimeout: { min: 999, max: 9999 } }),
    ],
    ['requests are ignored without leave to', 'term', sticky, isHeaderLine, features({ stickyLeader: false })],
    [
      'a leader gives up though all answer',
      'role',
      calm,
      isHeartbeat,
      editLineState({ role: 'follower', votesGranted: [], nextIndex: {}, matchIndex: {} }),
    ],
    ['a voter calls itself a learner', 'role', calm, receives('AppendEntries'), editLineState({ role: 'learner' })],
    ['a timer is set for too short', 'timer', calm, isTimerSet, (line) => withDeadline(line, 9)],
    [
      'a candidate says that it was told to stand',
      'transfer',
      calm,
      sends('RequestVote'),
      editLineMessage(() => ({ transfer: true })),
    ],
    [
      'a server is told to stand that lacks entries',
      'transfer',
      handOver,
      sends('TimeoutNow'),
      (line) => [acknowledging(line), line],
    ],
    [
      'a server is told to stand that does not vote',
      'transfer',
      handOver,
      isHeaderLine,
      editTraceHeader({ voters: ['S1'] }),
    ],
    [
      'who was not told stands at once',
      'role',
      handOver,
      receives('TimeoutNow'),
      (line) => [{ ...line, id: undefined, kind: 'tick' }],
    ],
  ];

  test.each(cases)('%s', (_, rule, lines, fits, change) => {
    expect(violatedRulesOf(editTrace(lines, fits, change))).toContain(rule);
  });

  function sends(type: string): TraceLineMatcher {
    return (line) => isSendLine(line, type);
  }
  function isRole(role: string): TraceLineMatcher {
    return ({ state }) => state?.role === role;
  }
  function isLaterPreVote(line: TraceLine, at: number, lines: readonly TraceLine[]): boolean {
    return at > 1000 && isReceiveLine(line, 'PreVote', lines);
  }
  function isRefusal({ msg }: TraceLine): boolean {
    return msg?.granted === false;
  }
  function isHeartbeat({ kind }: TraceLine, at: number, lines: readonly TraceLine[]): boolean {
    return kind === 'tick' && lines.slice(0, at).filter((line) => line.kind === 'tick').length > 1;
  }
  function isTimerSet({ state, node }: TraceLine, at: number, lines: readonly TraceLine[]): boolean {
    const known = lines.slice(0, at).some((line) => line.node === node && line.state?.electionDeadline !== undefined);
    return known && state?.electionDeadline !== undefined;
  }
  function withDeadline(line: TraceLine, after: number) {
    return editLineState({ electionDeadline: Number(line.t) + after })(line);
  }
  /** The leader appends one more entry. */
  function acknowledging({ t, node }: TraceLine) {
    return {
      t,
      node,
      kind: 'clientRequest',
      cmd: 'more',
      state: { logDelta: { from: 3, terms: [1], cmds: ['more'] } },
    };
  }
});
