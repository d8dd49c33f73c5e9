import { findChapter } from '../../content/chapters/catalogue';
import { loadFaqIllustration } from '../../content/faq/load-faq-illustration';
import { THUMBNAIL_STEPS } from '../../content/thumbnail-steps';
import type { Step } from '../../steps/step';
import { stepOfLocated } from './chapter-steps';

/**
 * The step for a chapter's thumbnail. A list shows many, so the run is simulated only up to that step, and no texts are
 * loaded.
 */
export async function loadThumbnailStep(id: string): Promise<Step | null> {
  const entry = findChapter(id);
  if (entry === null) return null;
  await entry.load();
  // Yields to the event loop, so that the list can be scrolled meanwhile.
  await new Promise((resolve) => setTimeout(resolve));
  const { chapter, position } = await loadFaqIllustration({ chapter: id, stepId: THUMBNAIL_STEPS[id] });
  return stepOfLocated(chapter, position);
}
