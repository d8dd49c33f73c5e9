import { currentStepId } from './renamed-steps';

/**
 * Rewrites a URL hash from an earlier release in today's form, and leaves any other hash as it is. `parseRoute` calls
 * this on every page, so keep it small.
 *
 * @param hash without the `#`
 */
export function upgradeUrl(hash: string): string {
  const story = /(?:^|&)(?:story|lecture|handout)=([\w-]+)/.exec(hash)?.[1] ?? '';
  return hash.replace(/(&cue=|&t=cue:)([\w-]+)/, (_, field, stepId) => field + currentStepId(story, stepId));
}
