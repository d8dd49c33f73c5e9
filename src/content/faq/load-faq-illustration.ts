import { assert } from '../../engine/utils';
import { type Chapter, findChapter, type LocatedStep, locateSteps } from '../chapters';
import type { FaqIllustration } from './faq-types';

/** Loads a question's illustration. Rejects if the chapter or the scenarios can't be fetched. */
export async function loadFaqIllustration(at: FaqIllustration): Promise<{ chapter: Chapter; position: LocatedStep }> {
  if ('scenario' in at) {
    const [{ findScenario }, { findScenarioClimaxTransition }] = await Promise.all([
      import('../scenarios'),
      import('../scenarios/scenario-climaxes'),
    ]);
    const scenario = findScenario(at.scenario);
    const found = scenario === null ? null : findScenarioClimaxTransition(scenario);
    assert(scenario !== null && found !== null, `the scenario ${at.scenario} has a climax`);
    const { about, stage, without, hidesCommands, earlier = 0 } = at;
    const time = found.at - earlier;
    const step = { id: at.scenario, when: () => true, section: '', holds: () => true, about, stage, without };
    const chapter: Chapter = { id: at.scenario, showsAll: true, acts: [{ scenario, hidesCommands, steps: [step] }] };
    return { chapter, position: { step, index: 0, act: 0, time, since: time, seq: found.seq } };
  }
  const entry = findChapter(at.chapter);
  assert(entry !== null, `there is a chapter ${at.chapter}`);
  const { chapter } = await entry.load();
  const acts = chapter.acts.filter(({ steps }) => steps.some(({ id }) => id === at.stepId));
  // Steps depend only on those before them in the same run.
  const before = acts.map((act) => ({
    ...act,
    steps: act.steps.slice(0, 1 + act.steps.findIndex(({ id }) => id === at.stepId)),
  }));
  const positions = locateSteps({ ...chapter, acts: before });
  const position = positions.ok ? positions.value.find(({ step }) => step.id === at.stepId) : undefined;
  assert(position !== undefined, `the chapter ${at.chapter} has a moment for ${at.stepId}`);
  return { chapter: { ...chapter, acts }, position: { ...position, index: 0 } };
}
