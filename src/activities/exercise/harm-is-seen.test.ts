/**
 * Checks that a wrong answer stops at a picture that shows what went wrong. It covers tour questions, figures, and
 * levels, on a laptop and on a phone.
 */
import { describe, expect, test } from 'vitest';
import { allLevelDecisions, levelRunWithAnswers, withLevelAnswer } from '../../content/levels/judge-decisions';
import { LEVELS } from '../../content/levels/levels';
import { consequenceOfMistake } from '../../content/levels/mistake-consequences';
import { TOURS } from '../../content/tours/catalog';
import { entryAt } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import { stageHeightOf, stepsOfFigure, USUAL_WIDTH } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Size } from '../../picture/primitives/geometry';
import { stagePicture } from '../../picture/stage/stage-picture';
import type { StageMoment } from '../../picture/stage/stage-view';
import type { Step } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import { stepsBehindTurn, stepsInTurn } from '../../steps/turns';
import { violationAt } from '../../steps/violation-at';
import { LAPTOP_STAGE, PHONE_STAGE } from '../../testing/pictures/chapter-films';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { loadStory } from '../chapter/load-story';
import { clusterStep, decisionStep } from '../level/level-steps';

const { stage: texts } = loadAllTextsSync('en');

/** Lists what the picture of a wrong answer's outcome fails to show. */
function unseenIn(still: StageMoment, size: Size): string[] {
  const { trace, time, view } = still;
  const broken = violationAt(trace, time);
  const { marks, layout } = stagePicture(still, null, { size, texts, broken });
  const { servers, eventHighlights } = frameAt(trace, time);
  const hasMark = (key: RegExp) => marks.some((mark) => key.test(mark.key) && mark.opacity > 0.5);
  const faults = marks.some((mark) => mark.type === 'text' && mark.look === 'fault') ? [] : ['no red words'];
  for (const event of eventHighlights) {
    const isNew = event.type === 'truncate' && time - event.age > Math.max(view.playedFrom ?? 0, time - 50_000);
    if (isNew && layout.seating.includes(event.server) && !hasMark(new RegExp(`^cell ${event.server} .* deleted$`)))
      faults.push(`what S${event.server} deleted is left out`);
  }
  if (broken === null || !hasMark(/^violation/)) return faults;
  const index = Math.max(...broken.proof.map((step) => step.index));
  const [one, other] = broken.servers.map((id) => servers[id - 1]);
  const isSame = one !== other && entryAt(one.log, index) === entryAt(other.log, index);
  // If the leader's entry was deleted later, the picture shows it beside the row, so the logs needn't differ.
  const needsDifference = broken.property === 'leaderCompleteness' ? !hasMark(/ deleted$/) : index > 0;
  if (isSame && needsDifference) faults.push(`entry ${index} is the same on both`);
  if (broken.property === 'electionSafety' && (one.role !== 'leader' || other.role !== 'leader'))
    faults.push('only one leads');
  return faults;
}

const harmsOf = (steps: readonly Step[]) =>
  steps
    .flatMap((_, index) => stepsBehindTurn(steps, index))
    .filter(({ turn }) => turn.detour !== null)
    .map(({ index, turn }) => {
      const shown = stepsInTurn(steps, turn);
      return { id: `${shown[index].id} ${turn.phase} ${turn.detour}`, still: stillOfStep(shown[index], shown) };
    });

const faultsOf = (harms: ReturnType<typeof harmsOf>, sizesOf: (still: StageMoment) => readonly Size[]) =>
  harms.flatMap(({ id, still }) =>
    sizesOf(still).flatMap((size) => unseenIn(still, size).map((fault) => `${id} at ${size.width}: ${fault}`)),
  );

const ofPage = () => [LAPTOP_STAGE, PHONE_STAGE];

/** The sizes of a figure. The narrow one fits a column of text on a 390-pixel phone. */
const ofFigure = ({ trace, view }: StageMoment) =>
  [USUAL_WIDTH, 342].map((width) => ({ width, height: stageHeightOf(trace.run.config.servers, view.arrangement) }));

describe.each(TOURS.map(({ id }) => id))('in %s', (tour) => {
  test('every wrong option of a turn shows its harm, also as a figure', async () => {
    const story = await loadStory('en', tour);
    const harms = harmsOf(story?.steps ?? []);
    expect(harms).not.toEqual([]);
    expect(faultsOf(harms, ofPage)).toEqual([]);
    expect(faultsOf(harmsOf(stepsOfFigure(lessonOrThrow(story?.lesson?.text ?? ''))), ofFigure)).toEqual([]);
  });
});

test.each(LEVELS)('every mistake that breaks a promise in the level $id shows it', (level) => {
  const harms = allLevelDecisions(level).flatMap((due) =>
    due.choices.flatMap((choice) => {
      if (choice === due.raftAnswer.answer) return [];
      const answers = withLevelAnswer([], due, choice);
      const harm = consequenceOfMistake(level, answers);
      const run = levelRunWithAnswers(level, answers);
      const steps = [decisionStep(level, run, due), clusterStep(level, run, harm.at, harm)];
      return harm.type === 'broken' ? { id: `${due.at} ${choice}`, still: stillOfStep(steps[1], steps) } : [];
    }),
  );
  expect(faultsOf(harms, ofPage)).toEqual([]);
});
