/** Formats a moment of a run as text to paste elsewhere. */

export const CLIPBOARD_FORMATS = ['link', 'text', 'markdown'] as const;
export type ClipboardFormat = (typeof CLIPBOARD_FORMATS)[number];

export interface ClipboardContent {
  readonly address: string;
  /** A title, such as "Seed 8, at 600 ms". */
  readonly title: string;
  /** The stage's caption, or an empty string if there's none. */
  readonly sentence: string;
  /** A description of the cluster's state. */
  readonly description: readonly string[];
}

export function formatForClipboard(
  kind: ClipboardFormat,
  { address, title, sentence, description }: ClipboardContent,
): string {
  switch (kind) {
    case 'link':
      return address;
    case 'text':
      return [title, sentence, ...description, address].filter((line) => line !== '').join('\n');
    case 'markdown':
      return [`[${escapeMarkdown(title)}](${address})`, sentence === '' ? '' : `> ${escapeMarkdown(sentence)}`]
        .filter((line) => line !== '')
        .join('\n\n');
  }
}

const escapeMarkdown = (text: string): string => text.replaceAll(/[\\[\]<>*_`]/g, '\\$&');
