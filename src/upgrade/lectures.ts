/** Converts lectures from earlier releases. Their steps get IDs from `createLecture`, when the file is read. */
import { isReadyLecture, readyLectureOf } from '../content/tours/catalog';
import type { Lecture, LectureStep } from '../engine/share/lecture-file';
import { currentStepId } from './renamed-steps';

export const upgradeLectureStep = <Step extends LectureStep>(step: Step): Step =>
  'chapter' in step ? { ...step, cue: currentStepId(step.chapter, step.cue) } : step;

/** Converts a lecture's URL that `upgradeUrl` can't, because a protocol has to be loaded first. */
export const upgradeLectureUrl = async (hash: string): Promise<string> =>
  (await import('./protocol-lecture-url')).upgradeProtocolLectureUrl(hash);

/** A saved lecture's record may have no origin. It counts as a copy if most of its steps come from the same ready-made lecture. */
export function guessOrigin({ steps }: Lecture): string | null {
  const stories = steps.flatMap((step) => ('chapter' in step && isReadyLecture(step.chapter) ? step.chapter : []));
  const isMost = (matches: (story: string) => boolean) => 2 * stories.filter(matches).length > steps.length;
  return (
    stories.find((story) => isMost((other) => other === story)) ??
    stories.find((story) => isMost((other) => readyLectureOf(other) === readyLectureOf(story))) ??
    null
  );
}
