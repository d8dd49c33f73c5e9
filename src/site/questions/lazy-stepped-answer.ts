import { TOUR_TEXTS } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';

/** Lazy, because few answers need the tours' reader components. */
export const SteppedAnswerPage = lazyComponent(
  async (language) =>
    (await Promise.all([import('./SteppedAnswerPage'), TOUR_TEXTS.load(language)]))[0].SteppedAnswerPage,
);
