import { lazyComponent } from '../../store/loading/lazy-component';
import type { NextStepLinkProps } from './NextStepLink';

/** Lazy, because the pages that use this link don't show it to every reader. */
export const LazyNextStepLink = lazyComponent<NextStepLinkProps>(
  async () => (await import('./NextStepLink')).NextStepLink,
);

export const LazyMainLinks = lazyComponent<object>(async () => (await import('./MainLinks')).MainLinks);
