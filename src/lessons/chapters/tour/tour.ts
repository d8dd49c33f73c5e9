/** "Raft in ten minutes": a chapter whose runs are compiled from the texts of its scenes. */
import { compileScenario, continueRun, subjectOfStep } from '../../../engine/scenario-text';
import type { Run } from '../../../engine/sim';
import { assert } from '../../../engine/utils';
import type { Chapter, ChapterAct } from '../chapter-types';
import { sceneText, TOUR_SCENES, type TourScene } from './scenes';

function actOf(scene: TourScene): ChapterAct {
  const compiled = compileScenario(sceneText(scene));
  assert(compiled.ok, `the tour's scene can be carried out: ${compiled.ok || JSON.stringify(compiled.error)}`);
  const { run, steps, end } = compiled.value;
  const cues = scene.steps.map(({ lines: _, about, ...cue }, i) => ({
    ...cue,
    when: steps[i].at,
    section: scene.section,
    about: { ...subjectOfStep(compiled.value, steps[i]), ...about },
    focus: steps[i].view.focus ?? undefined,
    without: steps[i].view.hidden,
  }));
  // Its text has no sentences, so it is no use to whoever takes the run over.
  return { scenario: { id: null, run: { ...run, text: undefined }, until: end }, cues };
}

export const chapter: Chapter = {
  id: 'tour',
  logs: true,
  client: true,
  stage: 'ring',
  words: true,
  thumbnailCue: 'committed',
  // Its timers stand still, and are not random.
  release: (run, time) => {
    const freed = continueRun(run as Run, time, 'timeout 150-300 ms');
    return freed.ok ? freed.value.run : run;
  },
  acts: TOUR_SCENES.map(actOf),
};
