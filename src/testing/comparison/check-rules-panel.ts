/** Checks everything that the Rules panel and its comparisons say about a run. */
import { expect } from 'vitest';
import { createSafetyMonitor } from '../../engine/invariants';
import { isRuleOn } from '../../engine/protocols/rule-state';
import { lastActionTime, type Run, SECOND } from '../../engine/sim';
import { type ComparedRuns, compareNearMiss, compareRuns } from '../../engine/trace/compare/compared-runs';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { findNeededRules, type NearMiss, type NeededRules, runGeneratorToEnd } from '../../lab';
import { stagePicture } from '../../picture/stage/stage-picture';
import type { StageMoment } from '../../picture/stage/stage-view';
import { outcomeOf } from '../../tools/compare/outcome';
import { sideView } from '../../tools/compare/side-view';
import { en } from '../wording';
import { falseNearMissSentences } from './false-near-miss';
import { falseSentences, recordOf } from './false-sentences';

const texts = { comparison: en.dialogs.comparison, safety: en.safety };
const { comparison } = texts;

export const rulesOf = (run: Run) => runGeneratorToEnd(findNeededRules, { run, group: 1, seen: 0 });

/** Each side's caption, view, and record at the outcome of a comparison, or some time after it. */
export function sidesOf(run: Run, rule: string, { later = 0, luck = '' } = {}) {
  const trace = createTrace(run, createSafetyMonitor) as Trace;
  const runs = (luck ? compareNearMiss(trace, rule, luck) : compareRuns(run, 1, trace, { rule })) as ComparedRuns;
  const time = (runs.contrast.scene?.end ?? 0) + later;
  const sides = runs.traces.map((trace, side) => ({
    caption: outcomeOf(runs, side, frameAt(trace, time), texts),
    moment: { trace, time, view: sideView(runs, side, frameAt(trace, time)) },
    record: recordOf(trace.run as Run, time),
  }));
  return { runs, sides };
}

/** The texts of a near miss, and the records to check them against. */
export function nearMissOf(run: Run, nearMiss: NearMiss) {
  const { really, ifNot, whatIf } = comparison.nearMiss;
  const { sides } = sidesOf(run, nearMiss.rule, nearMiss);
  const end = lastActionTime(run) + 3 * SECOND;
  return {
    text: [really(nearMiss.story), ifNot(nearMiss), whatIf(nearMiss.story)].join(' '),
    // The harm has to stay away with the rule on, long after the other side shows it.
    records: { own: recordOf(run, end), withRule: recordOf(sides[0].record.run, end), without: sides[1].record },
  };
}

const PHONE = { size: { width: 366, height: 170 }, texts: loadAllTextsSync('en').stage };

export const phoneMarksOf = (moment: StageMoment) => stagePicture(moment, null, PHONE).marks;

function checkComparison(run: Run, rule: string, luck = '') {
  const { runs, sides } = sidesOf(run, rule, { luck });
  const [safe, harmed] = [runs.withRule, 1 - runs.withRule];
  const harm = runs.contrast.harms[harmed];
  if (!harm || harm.type === 'violation') return expect.unreachable(`Nothing goes wrong without ${rule}.`);
  for (const { caption, record } of sides) expect(falseSentences(caption, record), rule).toEqual([]);
  expect(sides[harmed].caption, rule).toContain(comparison.harm(harm));
  if (harm.type !== 'deposed') {
    expect(falseSentences(comparison.harm(harm), sides[safe].record), `${rule} prevents it`).toHaveLength(1);
    expect(runs.contrast.decisions[harmed], `${rule} has a cause`).not.toBeNull();
  }
  const isRed = sides.map(({ moment }) =>
    phoneMarksOf(moment).some((mark) => 'look' in mark && ['broken', 'lost'].includes(mark.look)),
  );
  expect([isRed[safe], isRed[harmed]], `only the ${harm.type} without ${rule} is marked`).toEqual([false, true]);
  return sides;
}

export function checkRulesPanel(run: Run): NeededRules {
  const found = rulesOf(run);
  for (const { rule, harm, decision } of found.needed) {
    const sides = checkComparison(run, rule);
    const outcome = comparison.needed.consequence(harm);
    expect(falseSentences(outcome, sides[Number(isRuleOn(run, rule))].record), rule).toEqual([]);
    expect(sides[Number(isRuleOn(run, rule))].caption, 'the row and the comparison agree').toContain(
      comparison.harm(harm),
    );
    // A drop names its message by number, so it hits another one if the rule is switched in the middle of the run.
    if (run.actions.every(({ action }) => action.type !== 'drop')) expect(decision, `${rule} decided`).not.toBeNull();
    if (decision) expect(falseSentences(comparison.decision(decision), sides[0].record), rule).toEqual([]);
  }
  if (found.nearMiss !== null) {
    checkComparison(run, found.nearMiss.rule, found.nearMiss.luck);
    const { text, records } = nearMissOf(run, found.nearMiss);
    expect(falseNearMissSentences(text, records)).toEqual([]);
  }
  return found;
}
