/** A phone's first screen has no figure, so the summary's text doesn't wait for the simulator and the stage. */
import type { Language } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';

export const LazySummaryFigure = lazyComponent(async () => (await import('./SummaryFigure')).SummaryFigure);
export const LazyRolesFigure = lazyComponent<object>(async () => (await import('./SummaryFigure')).RolesFigure);

export const loadFigures = (language: Language) =>
  Promise.all([LazySummaryFigure.load(language), LazyRolesFigure.load(language)]);
