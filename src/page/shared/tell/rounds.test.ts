import { expect, test } from 'vitest';
import { MILLISECOND, record } from '../../../engine/sim';
import { createTrace, transitionsBetween } from '../../../engine/trace/history';
import { protocols } from '../../../i18n/en/protocols';
import { protocolScenario } from '../../../lessons/protocols';
import { tellInRounds } from './rounds';

test('among the causes, a crash is followed by its restart', () => {
  const { run, moment } = protocolScenario('two-phase-commit', 'coordinator-gone');
  const trace = createTrace(record(run, moment + 1, { type: 'restart', server: 1 }));
  const later = transitionsBetween(trace, moment, moment + 100 * MILLISECOND);
  const answer = later.find(({ rules }) => rules.includes('answerInquiry'));
  const steps = answer && tellInRounds(protocols).explain(trace, answer).steps;
  expect(steps?.map(({ text }) => text).join(' ')).toMatch(/S1 crashes.* S1 is back and reads its log.* By now S1/);
});

test('a server that joins an election late is told of only until it follows the winner', () => {
  const trace = createTrace(protocolScenario('viewstamped-replication', 'forgotten-word').run);
  transitionsBetween(trace, 0, 600 * MILLISECOND);
  const rulesAt = (ms: number) => tellInRounds(protocols).headline(trace, ms * MILLISECOND)?.rules;
  expect(rulesAt(240)).toContain('doViewChange');
  expect(rulesAt(600)).toContain('startView');
});
