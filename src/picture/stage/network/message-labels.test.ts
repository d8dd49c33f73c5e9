/** Compares the label on every message with that message's own fields. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { decodeAnyRun } from '../../../engine/protocols/run-link';
import { type Flight, lastActionTime, type Run, SECOND } from '../../../engine/sim';
import { formatOperation } from '../../../engine/sim/operation-text';
import { createTrace, transitionsBetween } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { messyRun } from '../../../testing/comparison/messy-run';
import { sampleUnlessFull } from '../../../testing/seeded-sample';
import { stagePicture } from '../stage-picture';
import type { StageView } from '../stage-view';

const options = { size: { width: 1280, height: 480 }, texts: loadAllTextsSync('en').stage };

const VIEWS: readonly StageView[] = [
  { arrangement: 'ring', look: 'sandbox', expectsClient: true },
  { arrangement: 'ring', without: ['logs'] },
  { arrangement: 'rows' },
];

/** Whether a label is true of a message. A label that isn't listed here never is. */
function isTrue(label: string, packet: Flight['packet'], flights: readonly Flight[]): boolean {
  switch (packet.type) {
    case 'RequestVote':
      return ['vote?', `vote? term ${packet.term}`].includes(label);
    case 'RequestVoteResponse':
      return label === (packet.voteGranted ? 'yes' : 'no');
    case 'PreVote':
      return label === `would you vote for S${packet.from}? pre-vote for term ${packet.nextTerm}`;
    case 'PreVoteResponse':
      return label === (packet.voteGranted ? 'I would' : 'I wouldn’t');
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm } = packet;
      return ['still leader?', `entry ${prevLogIndex}?`, `term ${prevLogTerm}?`, `${prevLogTerm}?`].includes(label);
    }
    case 'AppendEntriesResponse': {
      if (packet.success) return label === 'yes';
      const request = flights.find((one) => one.packet.id === packet.re)?.packet;
      return label === `no: term ${packet.term}` && request?.type === 'AppendEntries' && request.term < packet.term;
    }
    case 'ClientRequest': {
      const { operation } = packet.command;
      const asked = operation.type === 'read' ? `${operation.key}?` : formatOperation(operation);
      return [asked, `${asked} again`].includes(label);
    }
    case 'ClientResponse': {
      const { answer } = packet;
      if (answer.type === 'redirect') return label === (answer.leader === null ? 'try later' : `ask S${answer.leader}`);
      return answer.ok ? ['✓ done', `reads ${answer.value ?? '∅'}`].includes(label) : label === 'failed';
    }
    default:
      return false;
  }
}

function expectTrueLabels(run: Run): void {
  const trace = createTrace(run);
  const flights = transitionsBetween(trace, 0, lastActionTime(run) + SECOND / 2).flatMap(({ events }) =>
    events.flatMap((event) => (event.type === 'send' ? event.flight : [])),
  );
  let labels = 0;
  for (const { key, packet, sentAt, due } of flights) {
    const time = Math.round((sentAt + due) / 2);
    for (const mark of VIEWS.flatMap((view) => stagePicture({ trace, time, view }, null, options).marks)) {
      if (mark.type !== 'pill' || mark.lines.length === 0 || ![`message ${key}`, `check ${key}`].includes(mark.key))
        continue;
      const label = mark.lines.join(' ');
      expect(isTrue(label, packet, flights), `“${label}” on a ${packet.type} at ${time}`).toBe(true);
      labels++;
    }
  }
  expect(labels).toBeGreaterThan(0);
}

test.each(sampleUnlessFull(range(1, 21), 1))('every message’s label is true in messy run %i', (seed) =>
  expectTrueLabels(messyRun(seed)),
);

test('a leader that steps down and accepts the request doesn’t seem to reject it', () => {
  const run = decodeAnyRun('AfDFePbQqNX2x8YCioq5fgmKmH_GAjrB1H_jAS1R736yHw');
  if (!run.ok) throw new Error(run.error);
  expectTrueLabels(run.value as Run);
});
