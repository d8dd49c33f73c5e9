/** Formats a moment of a run as text to paste elsewhere. */
import { linkWithoutSpeakerNotes } from '../../engine/protocols/run-link';
import { iframeSnippet } from '../../engine/share/embed-snippet';

export const CLIPBOARD_FORMATS = ['link', 'text', 'iframe', 'markdown'] as const;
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
    case 'iframe':
      return iframeSnippet(embedAddress(address), { options: {}, title, width: 800, height: 500 });
    case 'markdown':
      return [`[${bracketed(title)}](${address})`, sentence === '' ? '' : `> ${bracketed(sentence)}`]
        .filter((line) => line !== '')
        .join('\n\n');
  }
}

/** The URL of an embed that shows the same run at the same time. */
function embedAddress(address: string): string {
  const [page, fields = ''] = address.split('#');
  const all = new URLSearchParams(fields);
  const embed = `${page.replace(/[^/]*$/, '')}embed.html`;
  const [run, t] = [all.get('run'), all.get('t') ?? '0'];
  if (run !== null) return `${embed}#t=${t}&run=${linkWithoutSpeakerNotes(run)}`;
  // The link has no `run` field, so it identifies a scenario by name.
  return `${embed}#protocol=${all.get('protocol')}&scenario=${all.get('scenario')}&t=${t}`;
}

/** Escapes Markdown. */
const bracketed = (text: string): string => text.replaceAll(/[\\[\]<>*_`]/g, '\\$&');
