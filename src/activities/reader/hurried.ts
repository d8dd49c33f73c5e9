import type { StepPlayback } from '../../steps/step';

/** Wraps a playback so that its animations run `speed()` times as fast. */
export const hurried = (playback: StepPlayback, speed: () => number): StepPlayback => ({
  ...playback,
  animate: (step) => playback.animate((passed) => step(passed * speed())),
  playTo: ({ pace, ...request }) => playback.playTo({ ...request, pace: pace && ((passed) => pace(passed * speed())) }),
});
