/** Everything a figure says, apart from its author's captions. */
import { startupTexts } from '../core/startup-texts';
import { sameTimeouts, situationSentences, slowMessages } from '../explanations/situations';
import { refusalTexts } from '../scenario-text/scenario-errors';

export const figureTexts = {
  stage: startupTexts.stage,
  errors: refusalTexts,
  situations: situationSentences,
  slowMessages,
  sameTimeouts,
  back: 'Back',
  next: 'Next',
  again: 'Start over',
  fromStart: 'Play from the start',
  takeBack: 'Try again',
  replay: 'Replay this step',
  play: 'Play',
  pause: 'Pause',
  reset: 'Reset',
  step: (number: number, count: number): string => `Step ${number} of ${count}`,
  right: 'Correct',
  wrong: 'Incorrect',
  description: 'Text description of the figure',
  /** Resets a live cluster. “Reset” would look too much like the button that restarts a server. */
  startOver: 'Start over',
  overBudget: 'There’s too much to simulate, so the cluster stopped here. Start over to try again.',
  bothSides: (leader: string, committed: string, stranded: string, stuck: string): string =>
    `${leader} has a majority, so ${committed} commits. ${stranded} doesn’t, so ${stuck} can’t.`,
  open: 'Open in the sandbox',
  noStep: (step: string, last: number): string =>
    `There is no step ${step}. ${last === 0 ? 'The scenario has no steps.' : `The last one is ${last}.`}`,
};
