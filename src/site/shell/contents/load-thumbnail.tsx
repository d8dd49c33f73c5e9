import { COMPILED_TOURS } from '../../../activities/chapter/load-lesson';
import { findPart } from '../../../content/course';
import type { StagePart } from '../../../engine/trace/step-subject';
import type { Language } from '../../../i18n';
import { StageDrawing } from '../../../picture/stage/Stage';
import type { StageTexts } from '../../../picture/stage/stage-types';
import { stepsOfLesson } from '../../../steps/scenario-steps';
import type { Step } from '../../../steps/step';
import { stillOfStep } from '../../../steps/step-stage';

/** A ring needs a desktop's width to put each log beside its server. */
const SIZES = { ringWithLogs: { width: 1000, height: 520 }, other: { width: 640, height: 360 } };

/** The parts of the picture that would be too small to read in a thumbnail. */
const LEFT_OUT: readonly StagePart[] = ['indexes', 'clock', 'verdicts'];

/** Returns a function that draws the thumbnail of a part or of any other `TOUR/STEP`. */
export async function loadThumbnail(language: Language, key: string) {
  const [tour, named] = key.split('/');
  const [stepId, ...servers] = findPart(key)?.thumbnail ?? ([named] as const);
  const lesson = await COMPILED_TOURS.load(language, tour);
  const scenes = lesson.scenes.filter(({ steps }) => steps.some(({ name }) => name === stepId));
  const step = stepsOfLesson({ ...lesson, scenes }).find(({ id }) => id === stepId);
  if (step === undefined) throw new Error(`There is no step ${tour}/${stepId}.`);
  return thumbnailOf(step, servers);
}

/** @param servers the only servers to draw, or none to draw them all */
function thumbnailOf(step: Step, servers: readonly number[]) {
  const { picture, about } = step;
  if (picture === undefined) throw new Error(`The step ${step.id} has no picture.`);
  // There's room for the client and for outlined entries only if the thumbnail zooms in on specific servers.
  const isClose = servers.length > 0;
  const client = isClose && about?.client === true;
  const without: StagePart[] = [...(picture.without ?? []), ...LEFT_OUT, ...(client ? [] : (['client'] as const))];
  // Only a server's caption says what its disk holds.
  if (!(isClose && about?.disk)) without.push('captions');
  const plain: Step = {
    ...step,
    about: { ...about, servers: about?.disk ? about.servers : undefined, cells: isClose ? about?.cells : undefined },
    picture: { ...picture, without, focus: isClose ? { servers, client } : null },
  };
  const still = stillOfStep(plain, [plain]);
  const size = picture.arrangement === 'ring' && !without.includes('logs') ? SIZES.ringWithLogs : SIZES.other;
  return (texts: StageTexts) => <StageDrawing {...still} texts={texts} size={size} />;
}
