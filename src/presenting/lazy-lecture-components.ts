import { SHARE_TEXTS, TEACH_PAGE_TEXTS } from '../i18n';
import { lazyComponent } from '../store/loading/lazy-component';

const loadForms = () => import('./AddToLecture');

export const LazyAddChapterStepToLecture = lazyComponent(async () => (await loadForms()).AddChapterStepToLecture);
export const LazyAddChallengeToLecture = lazyComponent(async () => (await loadForms()).AddChallengeToLecture);
export const LazyAddRunToLecture = lazyComponent(async () => (await loadForms()).AddRunToLecture);

export const LazyShareDialog = lazyComponent(
  async (language) => (await Promise.all([import('./share/Share'), SHARE_TEXTS.load(language)]))[0].ShareDialog,
);

export const LazyAddScenarioToLecture = lazyComponent(
  async () => (await import('./AddToLecture')).AddScenarioToLecture,
);

export const LazyClassDialog = lazyComponent(
  async (language) => (await Promise.all([import('./ClassDialog'), TEACH_PAGE_TEXTS.load(language)]))[0].ClassDialog,
);
