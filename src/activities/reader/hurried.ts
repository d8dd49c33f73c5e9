import type { StepPlayback } from '../../steps/step';

/** A playback on which moves take less real time, by the factor `speed`. */
export const hurried = (playback: StepPlayback, speed: () => number): StepPlayback => ({
  ...playback,
  animate: (step) => playback.animate((passed) => step(passed * speed())),
  playTo: ({ pace, ...request }) => playback.playTo({ ...request, pace: pace && ((passed) => pace(passed * speed())) }),
});
