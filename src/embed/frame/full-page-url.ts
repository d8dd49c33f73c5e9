import { narratedStepIndex } from '../../steps/step';
import { chapterAddress } from '../../store/route';
import type { EmbedModel } from './embed-model';

/** The URL of the full page, which is in the same folder as the embed. */
export function fullPageUrl(hash: string): string {
  return new URL(`./${hash}`, window.location.href.replace(/[?#].*$/, '')).href;
}

/**
 * The URL hash that opens the same challenge or step on the full page. Null if the link has to encode the run instead.
 */
export function lessonAddressOf({ state, isUntouched }: EmbedModel): string | null {
  const { content, player } = state();
  const { challenge, story, what } = content;
  if (challenge !== null) return challenge.address;
  if (story === null || player === null || !isUntouched()) return null;
  const { id, standsAt: stepId = id } = player.steps[narratedStepIndex(player.position())];
  return chapterAddress(
    story.id === null ? { chapter: 'own', run: what.run ?? '', stepId } : { chapter: story.id, stepId },
  );
}

/** The URL hash that opens the embed's current content on the full page. Null until it's known. */
export const fullPageUrlForEmbed = (embed: EmbedModel): string | null =>
  lessonAddressOf(embed) ?? embed.store.address();
