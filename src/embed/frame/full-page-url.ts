import { toldStepIndex } from '../../steps/step';
import { chapterAddress } from '../../store/route';
import type { EmbedModel } from './embed-state-types';

/** The address of the full page, which is in the folder of the embed. */
export function fullPageUrl(hash: string): string {
  return new URL(`./${hash}`, window.location.href.replace(/[?#].*$/, '')).href;
}

/** The address of the same challenge, or of the same step in the reader. Null where only a run can say what is shown. */
export function lessonAddressOf({ state, isUntouched }: EmbedModel): string | null {
  const { content, player } = state();
  const { challenge, story, what } = content;
  if (challenge !== null) return challenge.address;
  if (story === null || player === null || !isUntouched()) return null;
  const { id, standsAt: stepId = id } = player.steps[toldStepIndex(player.position())];
  return chapterAddress(
    story.id === null ? { chapter: 'own', run: what.run ?? '', stepId } : { chapter: story.id, stepId },
  );
}

/** The address of what the embed shows, on the full page. Null until it is known. */
export const fullPageUrlForEmbed = (embed: EmbedModel): string | null =>
  lessonAddressOf(embed) ?? embed.store.address();
