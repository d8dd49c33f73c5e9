import { currentStepId } from './renamed-steps';

/** The lists that the Practice page replaced, each with the kind of exercise that it showed. */
const LISTS: Readonly<Record<string, string>> = {
  failures: 'story',
  challenges: 'challenge',
  levels: 'level',
  games: 'puzzle',
  write: 'code',
};

/**
 * Rewrites a URL hash from an earlier release in today's form, and leaves any other hash as it is. `parseRoute` calls
 * this on every page, so keep it small.
 *
 * @param hash without the `#`
 */
export function upgradeUrl(hash: string): string {
  const story = /(?:^|&)(?:story|lecture|handout)=([\w-]+)/.exec(hash)?.[1] ?? '';
  return hash
    .replace(/^(failures|challenges|levels|games|write)=?(?=&|$)/, (_, list) => `practice&kind=${LISTS[list]}`)
    .replace(/^practise\b/, 'practice')
    .replace(/(&cue=|&t=cue:)([\w-]+)/, (_, field, stepId) => field + currentStepId(story, stepId));
}

/** Before a lecture's steps had IDs, a URL's `slide` held only the hash that now ends a slide's key. */
export const isEarlierSlideKey = (inUrl: string, key = ''): boolean => key.endsWith(`-${inUrl}`);
