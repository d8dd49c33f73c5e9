import { expect, test } from 'vitest';
import { nonRaftScenarioById } from '../../content/protocols';
import { MILLISECOND, withRecordedAction } from '../../engine/sim';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { nonRaftProtocolTexts } from '../../i18n/en/protocols/protocols';
import { protocolRoundNarrator } from './protocol-round-narrator';

test('among the causes, a crash is followed by its restart', () => {
  const { run, climax } = nonRaftScenarioById('two-phase-commit', 'coordinator-gone');
  const trace = createTrace(withRecordedAction(run, climax + 1, { type: 'restart', server: 1 }));
  const later = transitionsBetween(trace, climax, climax + 100 * MILLISECOND);
  const answer = later.find(({ rules }) => rules.includes('answerInquiry'));
  const steps = answer && protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, answer).steps;
  expect(steps?.map(({ text }) => text).join(' ')).toMatch(/S1 crashes.* S1 restarts and finds.* S1 knows the outcome/);
});

test('a server that joins an election late is told of only until it follows the winner', () => {
  const trace = createTrace(nonRaftScenarioById('viewstamped-replication', 'forgotten-word').run);
  transitionsBetween(trace, 0, 600 * MILLISECOND);
  const rulesAt = (ms: number) => protocolRoundNarrator(nonRaftProtocolTexts).headline(trace, ms * MILLISECOND)?.rules;
  expect(rulesAt(240)).toContain('doViewChange');
  expect(rulesAt(600)).toContain('startView');
});

test.each([
  [87, 'no “commit” for write #1 on its disk, so it aborts that write.'],
  [89, '“commit” for write #1 on its disk, so that decision stands.'],
])('a coordinator that crashed at %i ms says what it finds on its disk', (ms, finds) => {
  const { run } = nonRaftScenarioById('two-phase-commit', 'all-say-yes');
  const crashed = withRecordedAction(run, ms * MILLISECOND, { type: 'crash', server: 1 });
  const trace = createTrace(withRecordedAction(crashed, 200 * MILLISECOND, { type: 'restart', server: 1 }));
  const [restart] = transitionsBetween(trace, 200 * MILLISECOND - 1, 200 * MILLISECOND);
  expect(protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, restart).why).toBe(
    `S1 restarts and finds ${finds}`,
  );
});

test.each([
  [87, 'S1 crashes in the middle of a disk write, and that write is lost.'],
  [89, 'S1 crashes and loses everything that was only in memory.'],
])('a crash at %i ms says whether it cuts a write short', (ms, says) => {
  const { run } = nonRaftScenarioById('two-phase-commit', 'all-say-yes');
  const trace = createTrace(withRecordedAction(run, ms * MILLISECOND, { type: 'crash', server: 1 }));
  const [crash] = transitionsBetween(trace, ms * MILLISECOND - 1, ms * MILLISECOND);
  expect(protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, crash).why).toBe(says);
});

test('a proposal under load goes back to its client, and to the promises that its leader holds', () => {
  const { run, climax } = nonRaftScenarioById('paxos', 'one-leader');
  const trace = createTrace(withRecordedAction(run, climax + 1, { type: 'setClients', interval: 100 * MILLISECOND }));
  const later = transitionsBetween(trace, climax + 500 * MILLISECOND, climax + 1500 * MILLISECOND);
  const proposal = later.find(
    ({ rules, flight }) => rules.includes('proposeOwn') && flight?.packet.type === 'ClientRequest',
  );
  const steps = proposal && protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, proposal).steps;
  const [office, request, last] = steps?.map(({ text }) => text) ?? [];
  const value = /proposes (.*)\.$/.exec(last)?.[1];
  expect(office).toContain('A majority has promised. As long as S4 is the leader');
  expect(request).toBe(`A client wants to store ${value}.`);
});

test('a recovery that lacks only the primary says so, and names the cut that keeps its question away', () => {
  const { run } = nonRaftScenarioById('viewstamped-replication', 'next-view');
  const trace = createTrace(withRecordedAction(run, 900 * MILLISECOND, { type: 'restart', server: 1 }));
  const again = transitionsBetween(trace, 900 * MILLISECOND, 1200 * MILLISECOND).findLast(({ rules }) =>
    rules.includes('repeatRecovery'),
  );
  const told = again && protocolRoundNarrator(nonRaftProtocolTexts).explain(trace, again);
  expect(told?.why).toMatch(/^S1 has enough replies, but it also needs the log/);
  expect(told?.steps.map(({ text }) => text)).toContain('The link from S1 to S2 breaks.');
});
