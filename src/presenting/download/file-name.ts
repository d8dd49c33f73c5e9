import { hashText } from '../../engine/utils';

const MAX_LENGTH = 48;

/**
 * A file's name without its extension. It has only letters, digits, and hyphens, which no blog tool takes for markup.
 *
 * @param identity stays the same when the story is fixed, and differs between stories with the same title. It's null for
 * our own lessons, whose titles are enough.
 */
export function fileNameOf(title: string, identity: string | null): string {
  const words = [...title.toLowerCase().replace(/['’]/g, '')]
    .slice(0, MAX_LENGTH)
    .join('')
    .match(/[\p{L}\p{M}\p{N}]+/gu);
  return [...(words ?? ['raft']), ...(identity === null ? [] : [hashText(identity).slice(0, 5)])].join('-');
}
