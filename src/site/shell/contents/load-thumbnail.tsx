import { COMPILED_TOURS } from '../../../activities/chapter/load-lesson';
import { findPart } from '../../../content/course';
import type { StagePart } from '../../../engine/trace/step-subject';
import type { Language } from '../../../i18n';
import { MarkView } from '../../../picture/marks/MarkView';
import { StageDrawing, UNTRANSLATED } from '../../../picture/stage/Stage';
import { stagePicture } from '../../../picture/stage/stage-picture';
import type { StageTexts } from '../../../picture/stage/stage-types';
import { stepsOfLesson } from '../../../steps/scenario-steps';
import type { Step } from '../../../steps/step';
import { stillOfStep } from '../../../steps/step-stage';
import { CLOSE_UPS } from './close-ups';

/** A ring needs a desktop's width to put each log beside its server. */
const SIZES = { ringWithLogs: { width: 1000, height: 520 }, other: { width: 640, height: 360 } };

/** The parts of the picture that would be too small to read in a thumbnail. */
const LEFT_OUT: readonly StagePart[] = ['indexes', 'clock', 'verdicts'];

/** Returns a function that draws the thumbnail of a part or of any other `TOUR/STEP`. */
export async function loadThumbnail(language: Language, key: string) {
  const [step, servers] = await loadStep(language, key);
  const plain = plainStep(step, servers);
  const still = stillOfStep(plain, [plain]);
  const hasLogs = !still.view.without?.includes('logs');
  const size = still.view.arrangement === 'ring' && hasLogs ? SIZES.ringWithLogs : SIZES.other;
  return (texts: StageTexts) => <StageDrawing {...still} texts={texts} size={size} />;
}

/** Like `loadThumbnail`, but draws only the marks that show the part's rule. */
export async function loadCloseUp(language: Language, key: string) {
  const [step, usual] = await loadStep(language, key);
  const { servers = usual, size, only = /./, without = [], arrangement } = CLOSE_UPS[key];
  const plain = plainStep(step, servers, without);
  const close = arrangement ? { ...plain, picture: { ...plain.picture, arrangement } } : plain;
  const still = stillOfStep(close, [close]);
  return (texts: StageTexts) => (
    <svg className={`stage-svg is-${still.view.arrangement} is-telling`} aria-hidden="true" {...UNTRANSLATED}>
      {stagePicture(still, null, { texts, size: { width: size[0], height: size[1] } })
        .marks.filter((mark) => only.test(mark.key))
        .map((mark) => (
          <MarkView key={mark.key} mark={mark} isSelected={false} isOnServer={false} reach="none" />
        ))}
    </svg>
  );
}

async function loadStep(language: Language, key: string) {
  const [tour, named] = key.split('/');
  const [stepId, ...servers] = findPart(key)?.thumbnail ?? ([named] as const);
  const lesson = await COMPILED_TOURS.load(language, tour);
  const scenes = lesson.scenes.filter(({ steps }) => steps.some(({ name }) => name === stepId));
  const step = stepsOfLesson({ ...lesson, scenes }).find(({ id }) => id === stepId);
  if (step === undefined) throw new Error(`There is no step ${tour}/${stepId}.`);
  return [step, servers] as const;
}

/** @param servers the only servers to draw, or none to draw them all */
function plainStep(step: Step, servers: readonly number[], hidden: readonly StagePart[] = []) {
  const { picture, about } = step;
  if (picture === undefined) throw new Error(`The step ${step.id} has no picture.`);
  // There's room for the client and for outlined entries only if the thumbnail zooms in on specific servers.
  const isClose = servers.length > 0;
  const client = isClose && about?.client === true;
  const without: StagePart[] = [
    ...(picture.without ?? []),
    ...LEFT_OUT,
    ...hidden,
    ...(client ? [] : (['client'] as const)),
  ];
  // Only a server's caption says what its disk holds.
  if (!(isClose && about?.disk)) without.push('captions');
  return {
    ...step,
    about: { ...about, servers: about?.disk ? about.servers : undefined, cells: isClose ? about?.cells : undefined },
    picture: { ...picture, without, focus: isClose ? { servers, client } : null },
  };
}
