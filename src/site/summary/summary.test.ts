import { describe, expect, test } from 'vitest';
import { loadStory } from '../../activities/chapter/load-story';
import { COURSE } from '../../content/course';
import { GLOSSARY_TERMS } from '../../content/faq/glossary';
import { SUMMARY_FIGURES, type SummaryFigureId, summaryFigureText } from '../../content/summary/summary-figures';
import { findSummaryLine, SUMMARY_LINES } from '../../content/summary/summary-lines';
import { isTour } from '../../content/tours/catalog';
import { RAFT_RULES, RULE_IDS } from '../../engine/raft';
import { compileScenario } from '../../engine/scenario-text';
import type { Run } from '../../engine/sim';
import { createTrace, extendTrace, simulateRun } from '../../engine/trace/trace-operations';
import { LANGUAGES, SUMMARY_TEXTS } from '../../i18n';
import { violationAt } from '../../steps/violation-at';
import { USER_FUNCTION_IDS } from '../../user-code/rules';
import { brokenFigure, counterexampleOf } from './broken-figure';

const { figures } = await SUMMARY_TEXTS.load('en');

function compiled(id: SummaryFigureId, sentences = figures[id]) {
  const result = compileScenario(summaryFigureText(id, sentences));
  if (!result.ok) throw new Error(`${id}: ${JSON.stringify(result.error)}`);
  return result.value;
}

function brokenAt(run: Run, time: number): string | undefined {
  const trace = createTrace(run);
  extendTrace(trace, time);
  return violationAt(trace, time)?.property;
}

test.each(LANGUAGES)('each step of each figure has its sentence in %s', async (language) => {
  const words = await SUMMARY_TEXTS.load(language);
  for (const id of Object.keys(SUMMARY_FIGURES) as SummaryFigureId[])
    expect(compiled(id, words.figures[id]).steps.map(({ sentence }) => sentence.text)).toEqual(words.figures[id]);
});

test('every rule of Figure 2 has its line', () => {
  const ofFigure = RULE_IDS.filter((id) => RAFT_RULES[id].section.startsWith('Figure 2, '));
  expect(ofFigure.filter((id) => findSummaryLine(id) === undefined)).toEqual([]);
});

test('the glossary leads to the tours, but for the words that they do not use', async () => {
  for (const { chapter, stepId } of Object.values(GLOSSARY_TERMS))
    expect((await loadStory('en', chapter))?.steps.map(({ id }) => id)).toContain(stepId);
  const others = Object.keys(GLOSSARY_TERMS).filter((id) => !isTour(GLOSSARY_TERMS[id].chapter));
  expect(others).toEqual(['pre-vote', 'check-quorum', 'multi-raft', 'lease']);
});

test('each function of "Write a rule" has its line', () => {
  const named = new Set(SUMMARY_LINES.flatMap(({ write }) => write ?? []));
  expect(named).toEqual(new Set(USER_FUNCTION_IDS));
});

test.each(LANGUAGES)('in %s, each part states its rule in the same words as the summary', async (language) => {
  const { lines } = await SUMMARY_TEXTS.load(language);
  // The summary's line for applying also names lastApplied, which the course introduces later.
  for (const { tour, steps, line } of COURSE) {
    if (line === undefined || line === 'apply') continue;
    const first = (await loadStory(language, tour))?.steps.find(({ id }) => id === steps[0]);
    expect(first?.teaching?.rule).toBe(lines[line].says.replaceAll('`', ''));
  }
});

test.each([
  [
    'en',
    /current term has committed.*commitIndex.*heartbeats sent after the read arrived.*applied/,
    /last entry.*last entry/,
  ],
  ['zh-CN', /当前任期有条目提交.*commitIndex.*到达之后发出的心跳.*应用/, /候选人最后一个条目的任期/],
])('in %s, the read rule and the election restriction state all their conditions', async (language, read, vote) => {
  const { lines } = await SUMMARY_TEXTS.load(language);
  expect(lines.read.says).toMatch(read);
  expect(lines['up-to-date'].says).toMatch(vote);
});

test.each([
  ['en', 'current term', 'both directions'],
  ['zh-CN', '当前任期', '双向'],
])('in %s, the election rule and the availability guarantee state their conditions', async (language, term, links) => {
  const [{ lines }, tour] = await Promise.all([SUMMARY_TEXTS.load(language), loadStory(language, 'tour')]);
  const ruleAt = (step: string) => tour?.steps.find(({ id }) => id === step)?.teaching?.rule;
  expect(lines.win.says).toContain(term);
  expect(ruleAt('raft')).toContain(term);
  expect(ruleAt('kept')).toContain(links);
});

test('a citation finds its line', () => {
  expect(findSummaryLine('State')?.id).toBe('on-disk');
  expect(findSummaryLine('AppendEntries 3')?.id).toBe('conflict');
  expect(findSummaryLine('constructor')).toBeUndefined();
});

describe.each(SUMMARY_LINES)('$id', ({ step: [tour, name], figure, rules, without }) => {
  test('it leads to a step of a tour', async () => {
    expect((await loadStory('en', tour))?.steps.map(({ id }) => id)).toContain(name);
  });

  test('its figure shows it, and breaks nothing', () => {
    const { run, start, end } = compiled(figure);
    const fired = new Set<string>();
    simulateRun(run, end, (transition) => {
      if (transition.at >= start) for (const rule of transition.rules) fired.add(rule);
    });
    if (rules !== undefined) expect(fired).toContain(rules[0]);
    expect(brokenAt(run, end)).toBeUndefined();
  });

  if (without === undefined) return;
  test('without it, the last step breaks a property', () => {
    const { run, steps } = brokenFigure(without, 'It breaks.').scenes[0];
    const broken = steps.map(({ at }) => brokenAt(run, at));
    expect(steps.length).toBeGreaterThan(0);
    expect(broken).toEqual([...steps.slice(1).map(() => undefined), counterexampleOf(without).breaking?.property]);
  });
});
