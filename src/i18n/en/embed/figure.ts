/** All that a figure says besides its author's sentences. */
import { startupTexts } from '../core/startup-texts';
import { refusalTexts } from '../scenario-text/scenario-errors';

export const figureTexts = {
  stage: startupTexts.stage,
  errors: refusalTexts,
  back: 'Back',
  next: 'Next',
  again: 'Start over',
  takeBack: 'Take it back',
  replay: 'Play this step again',
  play: 'Play',
  pause: 'Pause',
  reset: 'Reset',
  step: (number: number, count: number): string => `Step ${number} of ${count}`,
  right: 'Right',
  wrong: 'Wrong',
  crash: (server: string): string => `Crash ${server}`,
  restart: (server: string): string => `Restart ${server}`,
  resume: (server: string): string => `Resume ${server}`,
  timeOut: 'Time out',
  write: 'Write',
  cut: 'Cut off',
  heal: 'Heal',
  open: 'Open in free play',
  noStep: (step: string, last: number): string =>
    `There is no step ${step}. ${last === 0 ? 'The text has no steps.' : `The last one is ${last}.`}`,
};
