import type { EmbedModel } from '../embed-model';

/** Opens the lecture view. Also called when the page is reloaded during a lecture. */
export function openLecture(embed: EmbedModel, again: boolean): void {
  import('./lecture-view').then((lecture) => lecture.mountLectureView(embed, { again })).catch(embed.fail);
}
