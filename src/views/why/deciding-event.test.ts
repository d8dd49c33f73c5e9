/** "Why?" must explain the event that its sentence is about, not whatever happened last. */
import { expect, test } from 'vitest';
import { SCENARIOS } from '../../content/scenarios';
import { MILLISECOND as MS, type Run, type Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { reasonTexts } from '../../i18n/en/explanations/reasons';
import { reasonText, type Situation } from '../../i18n/situation-text-params';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { deletedIn, isWin, textOf } from '../../testing/narration/facts';
import { entriesOf } from '../../testing/narration/history';
import { narrationAt, narrator, readAlong } from '../../testing/narration/read-along';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { ledTrace } from '../../testing/runs/led-trace';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import { decidingEvent } from './deciding-event';
import { hasAnswer } from './narrate-situation';

const committedBy = ({ before, after }: Transition) =>
  entriesOf(after!.log).filter(({ index }) => index > before!.commitIndex && index <= after!.commitIndex);

/** Whether a situation's sentence is about this event, as explained by this rule. */
function isSubject(told: Situation, event: Transition, rule: string): boolean {
  const { server, after, flight } = event;
  switch (told.type) {
    case 'heartbeats':
    case 'stream':
    case 'alone':
    case 'recovered':
      return isWin(event) && server === told.leader && rule === 'winElection';
    case 'elected':
      return (
        isWin(event) && server === told.leader.id && after?.currentTerm === told.leader.term && rule === 'winElection'
      );
    case 'twoLeaders':
      return isWin(event) && server === told.leaders.at(-1)?.id && rule === 'winElection';
    case 'election':
      return (
        told.candidates.includes(server ?? 0) &&
        after?.currentTerm === told.term &&
        /beginElection|electAgain|electAtOnce/.test(rule)
      );
    case 'preVote':
      return told.candidates.includes(server ?? 0) && rule === 'askPreVote';
    case 'staleCandidate':
      return flight?.packet.from === told.server && after?.currentTerm === told.term && rule === 'refuseStaleLog';
    case 'deposed':
      return server === told.server && rule === 'leaderStepsDown';
    case 'disrupted':
    case 'changeDropped':
      return server === told.leader && flight?.packet.from === told.server && rule === 'leaderStepsDown';
    case 'back':
      return told.servers.includes(server ?? 0) && rule === 'restartFromDisk';
    case 'snapshotSent':
      return server === told.leader && rule === 'sendSnapshot';
    case 'committed':
      return (
        server === told.server &&
        committedBy(event).some(({ command }) => textOf(command) === told.write) &&
        rule === 'commitByCounting'
      );
    case 'joined':
    case 'changed':
    case 'left':
      return committedBy(event).some(({ command }) => command.type === 'configuration') && rule === 'commitByCounting';
    case 'lostWrite':
      return (
        deletedIn(event).some(({ command }) => told.writes.includes(textOf(command) ?? '')) &&
        /truncateConflict|installSnapshot/.test(rule)
      );
    case 'reading':
      return (
        server === told.server &&
        event.events.some((one) => one.type === 'send' && one.flight.packet.type === 'ClientResponse')
      );
    case 'read':
    case 'staleRead': {
      const isInLog = event.events.some(
        (one) =>
          one.type === 'apply' &&
          one.entry.command.type === 'client' &&
          formatOperation(one.entry.command.operation) === `${told.key}?`,
      );
      const isLogRead = told.type === 'read' ? told.how === 'log' : isInLog;
      return (
        server === told.server &&
        (isLogRead ? isInLog && rule === 'commitByCounting' : /^read|Read$|Unchecked$/.test(rule))
      );
    }
    default:
      return false;
  }
}

const reasonOf = ({ situation, hasReason }: NarratedSituation) =>
  hasReason && !('transition' in situation) ? reasonText(reasonTexts, situation) : null;

function isAnswered(trace: RaftTrace, told: NarratedSituation, time: number): boolean {
  const event = decidingEvent(trace, told);
  const { situation } = told;
  if (event === null) return hasAnswer(told) === (reasonOf(told) !== null);
  const { rule = '', why, steps } = narrator.explain(trace, event);
  if (event.at > time || why === '' || situation.type === 'trouble' || situation.type === 'byHand') return false;
  return situation.type === 'event' ? `${steps.at(-1)?.text}.` === told.says : isSubject(situation, event, rule);
}

test.each(sampleUnlessFull(THEME_NAMES, 3))('each answer is about its sentence: %s', (theme) => {
  for (const run of seedsOfTest(IS_FULL_TEST ? 10 : 1).map((seed) => readerRun(theme, seed))) {
    const trace = createTrace(run);
    let last = '';
    for (const { time, paused } of readAlong(run, READER_RUN_LENGTH)) {
      if (paused.says !== last)
        expect(isAnswered(trace, paused, time), `${paused.says} at ${time} with seed ${run.seed}`).toBe(true);
      last = paused.says;
    }
  }
});

const twoLeaders = () =>
  createTrace(
    ledTrace(
      [200, { type: 'partition', groups: [[1]] }],
      [260, { type: 'expireTimer', server: 3 }],
      [400, { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '2' }, to: 1, once: true }],
      [800, { type: 'heal' }],
    ).run as Run,
  );

test('a lost write is explained by its deletion', () => {
  const trace = twoLeaders();
  const told = narrationAt(trace, 1100 * MS);
  const { question, why } = narrator.explain(trace, decidingEvent(trace, told)!);
  expect([told.says, reasonOf(told), question, why]).toMatchInlineSnapshot(`
    [
      "Your write x←2 was lost. It never reached a majority, and S3 overwrote it.",
      "S1 accepted x←2 but needed a majority to commit it. S3 won term 2 without it, and followers replace any entries that conflict with the leader’s. The client has no way to know, but it was never told that the write succeeded.",
      "Why did S1 delete entries?",
      "Entry 2 on S1 conflicted with S3’s log. S3 is the leader in term 2, so its log wins.",
    ]
  `);
});

test('a read under a lease is explained by the lease, not by replies from a majority', () => {
  const trace = createTrace(SCENARIOS.find(({ id }) => id === 'lease-read')!.run);
  const told = narrationAt(trace, 219 * MS);
  expect([told.says, reasonOf(told)]).toEqual(['The client reads from S1.', null]);
  expect(narrator.explain(trace, decidingEvent(trace, told)!).rule).toBe('readByLease');
});

test('a follower’s read names its client, although the reply waits for a disk write', () => {
  const trace = createTrace(readerRun('reads', 445587136));
  extendTrace(trace, READER_RUN_LENGTH + 500 * MS);
  expect(narrationAt(trace, 3095 * MS).says).toBe('S5 answered client 1’s read itself.');
});

test('a read in the log is explained by its commit, although the same reply confirms another read', () => {
  const trace = createTrace(readerRun('reads', 200302));
  const headline = narrationAt(trace, 750 * MS);
  expect(headline.says).toBe('S3 answered that x is empty. The read went through the log, like a write.');
  expect(narrator.explain(trace, decidingEvent(trace, headline)!).rule).toBe('commitByCounting');
});

test('an answer about another event is caught', () => {
  const trace = twoLeaders();
  const told = narrationAt(trace, 700 * MS);
  expect(isAnswered(trace, told, 700 * MS)).toBe(true);
  expect(isAnswered(trace, { ...told, decidedAt: narrator.headline(trace, 700 * MS)?.at }, 700 * MS)).toBe(false);
});
