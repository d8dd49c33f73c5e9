import { describe, expect, test } from 'vitest';
import { FAILURE_RULES } from '../../content/failure-stories';
import { failureStoryId } from '../../content/tours/catalog';
import { findViolations } from '../../engine/invariants';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import { listingStepsBetween, needsRule } from '../../engine/listing/listing-step';
import type { Run } from '../../engine/sim';
import { clusterAt, createTrace } from '../../engine/trace/trace-operations';
import { FAILURE_TEXTS, LANGUAGES } from '../../i18n';
import type { Step } from '../../steps/step';
import { narratedStep } from '../../steps/turns';
import { loadFailureStory } from './assemble-failure';

const runOf = ({ run }: Step) => run as Run;

/** Whether safety has been violated, or every running server has tried and failed to become the leader. */
function isDamaged(step: Step): boolean {
  const up = clusterAt(createTrace(runOf(step)), step.time).hosts.filter(({ status }) => status !== 'crashed');
  const candidates = listingStepsBetween(createTrace(runOf(step)), 0, step.time).flatMap(({ after }) =>
    after.server.role === 'candidate' ? after.id : [],
  );
  const isStalled = up.every(({ id, server }) => server.role !== 'leader' && candidates.includes(id));
  return isStalled || findViolations(runOf(step), step.time).length > 0;
}

test('every switch of the pseudocode has a story', () => {
  expect(FAILURE_RULES.toSorted()).toEqual(Object.values(LINE_SWITCHES).flat().toSorted());
});

describe.each(LANGUAGES)('in %s', (language) => {
  test.each(FAILURE_RULES)(
    'the story of %s stops on its line before the damage, which the line then prevents',
    async (rule) => {
      const { steps } = (await loadFailureStory(language, failureStoryId(rule)))!;
      const harm = steps.findIndex(({ next }) => next !== undefined);
      const [off, on] = [steps.slice(0, harm + 1), steps.slice(harm + 1)];
      expect(new Set(off.map((step) => runOf(step).config.options.off.join()))).toEqual(new Set([rule]));
      expect(new Set(on.map((step) => runOf(step).config.options.off.join()))).toEqual(new Set(['']));
      expect(new Set(steps.map(({ id }) => id)).size).toBe(steps.length);

      const [stop, ...otherStops] = off.filter(({ code }) => code?.isLit);
      expect(otherStops).toEqual([]);
      expect(on.filter(({ code }) => code?.isLit)).toHaveLength(1);
      expect(isDamaged(stop)).toBe(false);
      expect(isDamaged(steps[harm])).toBe(true);
      expect(isDamaged(on.at(-1)!)).toBe(false);
      expect(narratedStep(steps, { index: harm - 1, goal: harm })).toBe(steps[harm]);

      // The disabled line must be skipped within one step of `stop`, the step that highlights it.
      const at = off.indexOf(stop);
      const around = listingStepsBetween(createTrace(runOf(stop)), off[at - 2]?.time ?? 0, off[at + 1].time);
      expect(around.some((step) => needsRule(step, rule))).toBe(true);

      const { captions = {} } = (await FAILURE_TEXTS.load(language)).stories[rule];
      expect(steps.map(({ id }) => id)).toEqual(expect.arrayContaining(Object.keys(captions)));
    },
  );
});
