/**
 * Code for embedding a figure in other pages. It always includes the size, so that the page does not shift while
 * loading.
 */
import type { EmbedOptions } from './embed-options';
import { defaultEmbedSize } from './embed-size';
import { embedRelativeUrl, serializeEmbedOptions } from './serialize-embed-options';
import { crc16, escapeHtml as escapeMarkup, escapeSymbols } from './text-encoding';

const escapeHtml = (text: string): string => escapeSymbols(escapeMarkup(text));

export const EMBED_SNIPPET_KINDS = ['iframe', 'element', 'react', 'reveal'] as const;
export type EmbedSnippetKind = (typeof EMBED_SNIPPET_KINDS)[number];

/** These snippets include a script that passes the page's theme to the frame, which can't read it itself. */
export const THEME_AWARE_SNIPPETS: readonly EmbedSnippetKind[] = ['element', 'reveal'];

/** In reveal.js's own pixels. At this scale, the smallest text is 24 pixels on a 1920 × 1080 projector. */
export const SLIDE_IFRAME_SIZE = { width: 960, height: 600, scale: 1.5 };

interface SnippetParts {
  readonly options: Partial<EmbedOptions>;
  /** The folder of `embed.html`, with a trailing slash. */
  readonly base: string;
  /** In pixels. */
  readonly width: number;
  readonly height: number;
  /** Names the figure for screen readers. */
  readonly title: string;
  /** Shown below the figure. */
  readonly caption: string;
  /** The URL that opens the same moment on the full site. */
  readonly link: string;
  /** Distinguishes the slide from others with the same embed. */
  readonly slide?: string;
}

/** The code for an author to paste. */
export function embedSnippet(kind: EmbedSnippetKind, parts: SnippetParts): string {
  switch (kind) {
    case 'iframe':
      return figure(parts);
    case 'element':
      return `${element(parts)}\n<script src="${parts.base}embed.js" async></script>`;
    case 'react':
      return react(parts);
    case 'reveal':
      return reveal(parts);
  }
}

const leastHeight = ({ options, height }: SnippetParts): string => defaultEmbedSize(options).least(height);

const box = (parts: SnippetParts): string => {
  const { width, height } = parts;
  return `width:${width}px;max-width:100%;aspect-ratio:${width}/${height};height:auto;min-height:${leastHeight(parts)};border:0`;
};

function figure(parts: SnippetParts): string {
  const { options, base, width, height, title, caption, link } = parts;
  const frame =
    `<iframe src="${escapeHtml(base + embedRelativeUrl(options))}" title="${escapeHtml(title)}" width="${width}" height="${height}" ` +
    `style="${box(parts)}" loading="lazy" allow="fullscreen; clipboard-write; screen-wake-lock"></iframe>`;
  const anchor = `<a href="${escapeHtml(link)}">${escapeHtml(displayUrl(link))}</a>`;
  // Browsers indent figures, which would make the frame narrower than the text.
  return `<figure style="margin:1em 0">\n  ${frame}\n  <figcaption>${escapeHtml(caption)} ${anchor}</figcaption>\n</figure>`;
}

/** The URL without its parameters, for display. A relative URL is shown as the product's name. */
const displayUrl = (link: string): string => /^https?:\/\/([^?#]*)/.exec(link)?.[1] ?? 'Raftarium';

function element(parts: SnippetParts): string {
  const { options, width, height, title, caption, link } = parts;
  const attributes = serializeEmbedOptions(options).map(([name, text]) => `${name}="${escapeHtml(text)}"`);
  return [
    // Markdown treats a custom element as a block only if its opening tag is on one line.
    `<raftarium-embed ${[...attributes, `width="${width}"`, `height="${height}"`, `title="${escapeHtml(title)}"`].join(' ')} ` +
      `style="display:block;width:${width}px;max-width:100%;aspect-ratio:${width}/${height};min-height:${leastHeight(parts)}">`,
    `  <a href="${escapeHtml(link)}">${escapeHtml(caption)}</a>`,
    '</raftarium-embed>',
  ].join('\n');
}

/** The `sync` name for the copies of this embed in the speaker view. It differs between slides. */
function nameInDeck({ options, slide }: SnippetParts): string {
  const { story, scenario, challenge } = options;
  const text = embedRelativeUrl(options);
  const sum = crc16(Array.from(text, (letter) => letter.charCodeAt(0) & 255));
  return [story ?? scenario ?? challenge ?? 'run', sum.toString(36), slide].filter(Boolean).join('.');
}

/** An iframe that reveal.js loads when its slide is near, and notifies when the slide is shown. */
function reveal(parts: SnippetParts): string {
  const { options, base, title } = parts;
  const { height, scale } = SLIDE_IFRAME_SIZE;
  const source =
    base + embedRelativeUrl({ ...options, sync: options.sync ?? nameInDeck(parts), scale: options.scale ?? scale });
  return `<section>
  <iframe data-src="${escapeHtml(source)}" data-preload title="${escapeHtml(title)}"
    width="100%" height="${height}" style="border:0" allow="fullscreen; screen-wake-lock"></iframe>
</section>

<!-- once in the deck: PageDown and PageUp walk through the embed, too -->
<script src="${base}embed-deck.js"></script>`;
}

function react({ options, base, width, height, title }: SnippetParts): string {
  const parameters = serializeEmbedOptions(options).flatMap(([name, text]): [string, unknown][] => {
    if (name === 'load') return text === 'eager' ? [['loading', text]] : [];
    const value = options[name];
    // Times are in milliseconds, as in URLs.
    const isNumber = typeof value === 'number' || (name === 't' && options.t?.type === 'time');
    const isPlain = typeof value === 'boolean' || Array.isArray(value);
    return [[name, isNumber ? Number(text) : isPlain ? value : text]];
  });
  const props = [...parameters, ...Object.entries({ base, title, width, height })].map(([name, value]) => {
    const json = JSON.stringify(value);
    // JSX attribute strings have no backslash escapes, and decode HTML entities.
    return `    ${name}=${/^"[^\\&]*"$/.test(json) ? json : `{${json}}`}`;
  });
  return [
    "import { Raftarium } from 'raftarium/react';",
    '',
    'export const Cluster = () => (',
    '  <Raftarium',
    ...props,
    '  />',
    ');',
  ].join('\n');
}
