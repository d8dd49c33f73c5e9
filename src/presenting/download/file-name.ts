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

export interface ImageVariant {
  /** Which steps the image shows, unless they're the usual ones. */
  readonly steps?: string;
  readonly theme?: string;
  readonly isNarrow?: boolean;
}

/** Names one of a story's images, so that saving it doesn't replace another. */
export const imageNameOf = (name: string, { steps, theme = 'auto', isNarrow }: ImageVariant): string =>
  [name, steps, theme !== 'auto' && theme, isNarrow && 'phone'].filter(Boolean).join('-');

/**
 * Names a range of steps, as in `steps-2-4`. A picture that shares its number with the one before it gets a letter.
 *
 * @param numbers the number of every step that the range could include
 */
export function rangeNameOf(numbers: readonly number[], first: number, last: number): string {
  const nameAt = (i: number) => {
    const repeats = i - numbers.indexOf(numbers[i]);
    return `${numbers[i]}${repeats === 0 ? '' : String.fromCharCode(97 + repeats)}`;
  };
  return first === last ? `step-${nameAt(first)}` : `steps-${nameAt(first)}-${nameAt(last)}`;
}
