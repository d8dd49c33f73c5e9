import { describe, expect, test } from 'vitest';
import { entriesBetween } from '../../engine/cluster-model';
import { type Run, simulateRaftRun } from '../../engine/sim';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { LANGUAGES } from '../../i18n';
import { loadAnswerStep } from '../../site/questions/load-answer-step';
import type { Step } from '../../steps/step';
import { violationAt } from '../../steps/violation-at';
import { runStateAt } from '../challenges/run-queries';
import { findFaqQuestion } from '.';
import { REAL_BUGS } from './bugs';
import type { FaqIllustration } from './faq-types';

const HARMS: Readonly<Record<string, string>> = {
  'bug-vote-cleared': 'electionSafety',
  'bug-vote-not-saved': 'electionSafety',
  'bug-stale-vote': 'electionSafety',
  'bug-timer-reset': 'noLeader',
  'bug-log-comparison': 'noLeader',
  'bug-blind-truncation': 'deletesCommitted',
  'bug-commit-not-capped': 'stateMachineSafety',
  'bug-old-term-counted': 'leaderCompleteness',
  'bug-reply-before-disk': 'leaderCompleteness',
  'bug-match-too-high': 'leaderCompleteness',
  'bug-stale-snapshot': 'appliedGoesBack',
  'bug-read-unchecked': 'linearizability',
  'bug-read-before-no-op': 'linearizability',
  'bug-retry-twice': 'appliedTwice',
  'bug-early-change': 'leaderCompleteness',
};

/** Whether the last client command in S1's log repeats an earlier one, undoing the write between them. */
function isAppliedTwice(run: Run, time: number): boolean {
  const at = runStateAt(run, time);
  const { log } = at.server(1);
  const commands = entriesBetween(log, 1, log.index).flatMap(({ command }) =>
    command.type === 'client' ? [command] : [],
  );
  const last = commands.at(-1);
  const copies = commands.filter(({ client, serial }) => client === last?.client && serial === last.serial);
  return copies.length > 1 && last?.operation.type === 'put' && at.value(1, 'x') === last.operation.value;
}

/** The violated safety property, or some other damage that no property covers. */
function harmAt({ run, time }: Pick<Step, 'run' | 'time'>): string | undefined {
  const trace = createTrace(run);
  extendTrace(trace, time);
  const broken = violationAt(trace, time)?.property;
  if (broken) return broken;
  if (isAppliedTwice(run as Run, time)) return 'appliedTwice';
  const seen = { leader: runStateAt(run as Run, 0).leaders.length > 0, committed: 0, harm: '' };
  simulateRaftRun(run as Run, time, ({ kind, before, after }) => {
    if (!before || !after) return;
    seen.leader ||= after.role === 'leader';
    seen.committed = Math.max(seen.committed, after.commitIndex);
    if (kind !== 'deliver') return;
    if (after.commitIndex < before.commitIndex) seen.harm = 'appliedGoesBack';
    else if (after.log.index < Math.min(before.log.index, seen.committed)) seen.harm = 'deletesCommitted';
  });
  return seen.leader ? seen.harm || undefined : 'noLeader';
}

/**
 * Turns every rule back on. Some scenario lines reset the options, so the run's actions can list disabled rules too.
 */
const withAllRules = (run: Run): Run => JSON.parse(JSON.stringify(run, (key, value) => (key === 'off' ? [] : value)));

describe.each(LANGUAGES)('in %s', (language) => {
  const stepsOf = async (at: FaqIllustration | undefined) => (at ? (await loadAnswerStep(language, at)).steps : []);

  test.each(REAL_BUGS)('$id does its harm with the rule off, and none with it on', async ({ id, rule }) => {
    const question = findFaqQuestion(id);
    const [harm] = (await stepsOf(question?.at)).slice(-1);
    expect((harm.run as Run).config.options.off).toEqual([rule]);
    expect(harmAt(harm)).toBe(HARMS[id]);
    expect(harmAt({ run: withAllRules(harm.run as Run), time: harm.time })).toBeUndefined();
    const [safe] = (await stepsOf(question?.safeWay)).slice(-1);
    expect((safe.run as Run).config.options.off).toEqual([]);
    expect(harmAt(safe)).toBeUndefined();
  });

  test.each(['bug-vote-cleared', 'bug-stale-vote', 'bug-timer-reset'])(
    '%s lets the reader make the mistake',
    async (id) => {
      const [{ question }] = await stepsOf(findFaqQuestion(id)?.safeWay);
      expect(Object.values(question?.turn?.detours ?? {}).map(harmAt)).toEqual([HARMS[id]]);
    },
  );
});
