import { type Chapter, type CuePosition, clusterAtCue, raftGroupOfCue, runOfChapterAct } from '../../lessons/chapters';
import type { Step } from '../steps/step';
import { createStepPlayer, type StepPlayer, type StepPlayerOptions } from '../steps/step-player';
import { storePlayback } from '../steps/store-playback';
import type { AppStore } from '../store';
import { pictureOfCue } from './chapter-picture';

/** A cue of a chapter as a step, without its sentence. */
export function stepOfCue(chapter: Chapter, position: CuePosition) {
  const { cue, time, since, act } = position;
  const { run, id: scenario } = runOfChapterAct(chapter, act);
  return {
    id: cue.id,
    run,
    time,
    scenario,
    group: raftGroupOfCue(cue),
    about: { since, ...cue.about },
    picture: pictureOfCue(chapter, position),
    point: () => cue.point?.(clusterAtCue(chapter, position)) ?? null,
    figure: cue.figure ?? null,
  } satisfies Step;
}

/** Plays these cues of a chapter in a page's store. */
export function createChapterPlayer(
  store: AppStore,
  chapter: Chapter,
  cues: readonly CuePosition[],
  options?: StepPlayerOptions,
): StepPlayer {
  const steps: readonly Step[] = cues.map((cue) => stepOfCue(chapter, cue));
  return createStepPlayer(storePlayback(store), steps, options);
}
