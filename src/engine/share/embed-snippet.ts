/**
 * Code for embedding a figure in other pages. It always includes the size, so that the page does not shift while
 * loading.
 */
import type { EmbedOptions } from './embed-options';
import { defaultEmbedSize } from './embed-size';
import { embedRelativeUrl, serializeEmbedOptions } from './serialize-embed-options';
import { crc16, escapeHtml as escapeMarkup, escapeSymbols } from './text-encoding';

const escapeHtml = (text: string): string => escapeSymbols(escapeMarkup(text));

export const EMBED_SNIPPET_KINDS = [
  'iframe',
  'element',
  'react',
  'markdown',
  'reveal',
  'quarto',
  'slidev',
  'mdx',
  'hugo',
  'jekyll',
  'jupyter',
] as const;
export type EmbedSnippetKind = (typeof EMBED_SNIPPET_KINDS)[number];

/** These snippets include a script that passes the page's theme to the frame, which can't read it itself. */
export const THEME_AWARE_SNIPPETS: readonly EmbedSnippetKind[] = ['element', 'reveal', 'quarto', 'slidev'];

/**
 * Iframe sizes in each deck's own pixels. At these scales, the smallest text is 24 pixels on a 1920 × 1080 projector.
 */
export const SLIDE_IFRAME_SIZES: Partial<
  Record<EmbedSnippetKind, { readonly width: number; readonly height: number; readonly scale: number }>
> = {
  reveal: { width: 960, height: 600, scale: 1.5 },
  quarto: { width: 1050, height: 600, scale: 1.5 },
  slidev: { width: 980, height: 420, scale: 1.25 },
};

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
  /** The figure as SVG, for print, feeds, and browsers without JavaScript. If null, only the link is shown. */
  readonly picture: string | null;
  /** Distinguishes the slide from others with the same embed. */
  readonly slide?: string;
}

/** The code for an author to paste. */
export function embedSnippet(kind: EmbedSnippetKind, parts: SnippetParts): string {
  switch (kind) {
    case 'iframe':
      return figure(parts, iframe(parts));
    case 'element':
      return `${element(parts)}\n<script src="${parts.base}embed.js" async></script>`;
    case 'react':
      return react(parts);
    case 'markdown':
      return `${iframe(parts)}\n\n[${escapeHtml(parts.caption.replaceAll(/[[\]]/g, ''))}](${parts.link})`;
    case 'reveal':
      return `<section>\n  ${slide(parts, 'reveal')}\n</section>\n\n${keys(parts)}`;
    case 'quarto':
      return quarto(parts);
    case 'slidev':
      return slidev(parts);
    case 'mdx':
      return mdx(parts);
    case 'hugo':
      return hugo(parts);
    case 'jekyll':
      return `{% raw %}\n${figure(parts, iframe(parts))}\n{% endraw %}`;
    case 'jupyter':
      return jupyter(parts);
  }
}

const address = ({ options, base }: SnippetParts): string => `${base}${embedRelativeUrl(options)}`;

type FrameParts = Pick<SnippetParts, 'options' | 'width' | 'height' | 'title'>;

const leastHeight = ({ options, height }: FrameParts): string => defaultEmbedSize(options).least(height);

const box = (parts: FrameParts): string => {
  const { width, height } = parts;
  return `width:${width}px;max-width:100%;aspect-ratio:${width}/${height};height:auto;min-height:${leastHeight(parts)};border:0`;
};

const iframe = (parts: SnippetParts): string => iframeSnippet(address(parts), parts);

export function iframeSnippet(source: string, parts: FrameParts): string {
  const { width, height, title } = parts;
  return (
    `<iframe src="${escapeHtml(source)}" title="${escapeHtml(title)}" width="${width}" height="${height}" ` +
    `style="${box(parts)}" loading="lazy" allow="fullscreen; clipboard-write; screen-wake-lock"></iframe>`
  );
}

function figure({ caption, link }: SnippetParts, frame: string): string {
  const anchor = `<a href="${escapeHtml(link)}">${escapeHtml(displayUrl(link))}</a>`;
  // Browsers indent figures, which would make the frame narrower than the text.
  return `<figure style="margin:1em 0">\n  ${frame}\n  <figcaption>${escapeHtml(caption)} ${anchor}</figcaption>\n</figure>`;
}

/** The URL without its parameters, for display. A relative URL is shown as the product's name. */
const displayUrl = (link: string): string => /^https?:\/\/([^?#]*)/.exec(link)?.[1] ?? 'Raftarium';

function element(parts: SnippetParts): string {
  const { options, width, height, title, caption, link, picture } = parts;
  const attributes = serializeEmbedOptions(options).map(([name, text]) => `${name}="${escapeHtml(text)}"`);
  const image =
    picture === null
      ? ''
      : `<img src="${dataUri(picture)}" alt="${escapeHtml(title)}" width="${width}" height="${height}" style="max-width:100%;height:auto">`;
  return [
    // Markdown treats a custom element as a block only if its opening tag is on one line.
    `<raftarium-embed ${[...attributes, `width="${width}"`, `height="${height}"`, `title="${escapeHtml(title)}"`].join(' ')} ` +
      `style="display:block;width:${width}px;max-width:100%;aspect-ratio:${width}/${height};min-height:${leastHeight(parts)}">`,
    `  <a href="${escapeHtml(link)}">${image}${escapeHtml(caption)}</a>`,
    '</raftarium-embed>',
  ].join('\n');
}

/** Encodes an SVG as a compact data URI that's safe inside a double-quoted attribute. */
function dataUri(svg: string): string {
  // Values that contain an apostrophe, such as font names, keep their double quotes.
  const quoted = svg.replaceAll(/<[^>]*>/g, (tag) => tag.replaceAll(/="([^"']*)"/g, "='$1'"));
  const text = encodeURIComponent(quoted.replaceAll(/\s+/g, ' '));
  return `data:image/svg+xml,${text.replaceAll(/%(20|3D|3A|2F|2C|3B)/g, (code) => decodeURIComponent(code))}`;
}

/** The `sync` name for the copies of this embed in the speaker view. It differs between slides. */
function nameInDeck({ options, slide }: SnippetParts): string {
  const { story, scenario, challenge } = options;
  const text = embedRelativeUrl(options);
  const sum = crc16(Array.from(text, (letter) => letter.charCodeAt(0) & 255));
  return [story ?? scenario ?? challenge ?? 'run', sum.toString(36), slide].filter(Boolean).join('.');
}

const inDeck = (parts: SnippetParts, kind: EmbedSnippetKind): SnippetParts => ({
  ...parts,
  options: {
    ...parts.options,
    sync: parts.options.sync ?? nameInDeck(parts),
    scale: parts.options.scale ?? SLIDE_IFRAME_SIZES[kind]?.scale,
  },
});

/** An iframe that reveal.js loads when its slide is near, and notifies when the slide is shown. */
function slide(parts: SnippetParts, kind: 'reveal' | 'quarto'): string {
  const source = escapeHtml(address(inDeck(parts, kind)));
  return [
    `<iframe data-src="${source}" data-preload${kind === 'quarto' ? PANDOC_EXTERNAL : ''} title="${escapeHtml(parts.title)}"`,
    `    width="100%" height="${SLIDE_IFRAME_SIZES[kind]?.height}" style="border:0" allow="fullscreen; screen-wake-lock"></iframe>`,
  ].join('\n');
}

/** The script tag that forwards a presenter remote's keys to the embed of the current slide. */
const keys = ({ base }: SnippetParts, more = ''): string =>
  `<!-- once in the deck: PageDown and PageUp walk through the embed, too -->\n<script src="${base}embed-deck.js"${more}></script>`;

/** Tells pandoc not to inline the script into a self-contained deck, where it could not find `embed.html`. */
const PANDOC_EXTERNAL = ' data-external="1"';

/** A Quarto slide. The embed goes in a raw HTML block, so that Quarto doesn't parse it as Markdown. */
function quarto(parts: SnippetParts): string {
  const title = parts.title.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_{}[\]<>$~^@#|]/g, '\\$&');
  return [`## ${title}`, '', '```{=html}', slide(parts, 'quarto'), keys(parts, PANDOC_EXTERNAL), '```'].join('\n');
}

/** Slidev sends no messages to iframes, so the embed plays when it becomes visible. */
function slidev(parts: SnippetParts): string {
  const { options, ...rest } = inDeck(parts, 'slidev');
  const source = escapeHtml(address({ ...rest, options: { ...options, autoplay: options.challenge == null } }));
  return [
    // This comment goes first, because Slidev treats a comment at the end of a slide as speaker notes.
    `<!-- once, in the head of index.html: <script src="${parts.base}embed-deck.js"></script> -->`,
    `<iframe src="${source}" title="${escapeHtml(parts.title)}"`,
    `  width="100%" height="${SLIDE_IFRAME_SIZES.slidev?.height}" style="border:0" allow="fullscreen; screen-wake-lock"></iframe>`,
  ].join('\n');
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

function mdx(parts: SnippetParts): string {
  const { width, height, title } = parts;
  return [
    '<iframe',
    `  src={${JSON.stringify(address(parts))}}`,
    // In braces, because JSX attribute strings have no backslash escapes.
    `  title={${JSON.stringify(title)}}`,
    `  width={${width}}`,
    `  height={${height}}`,
    `  style={{ width: ${width}, maxWidth: '100%', aspectRatio: '${width} / ${height}', height: 'auto',`,
    `    minHeight: '${leastHeight(parts)}', border: 0 }}`,
    '  loading="lazy"',
    '  allow="fullscreen; screen-wake-lock"',
    '/>',
  ].join('\n');
}

/** A Hugo shortcode, which a site defines once, and its use. */
function hugo(parts: SnippetParts): string {
  const { width, height, title } = parts;
  const source = parts.base + embedRelativeUrl(parts.options);
  return [
    '<!-- layouts/shortcodes/raftarium.html -->',
    '<iframe src="{{ .Get "src" | safeURL }}" title="{{ .Get "title" }}" width="{{ .Get "width" }}" height="{{ .Get "height" }}"',
    '  style="width:{{ .Get "width" }}px;max-width:100%;aspect-ratio:{{ .Get "width" }}/{{ .Get "height" }};height:auto;min-height:{{ .Get "min-height" | safeCSS }};border:0"',
    '  loading="lazy" allow="fullscreen; screen-wake-lock"></iframe>',
    '',
    '<!-- in the post -->',
    `{{< raftarium src=${JSON.stringify(source)} title=${JSON.stringify(title)} width="${width}" height="${height}" min-height="${leastHeight(parts)}" >}}`,
  ].join('\n');
}

function jupyter(parts: SnippetParts): string {
  const { width, height } = parts;
  return `from IPython.display import IFrame\n\nIFrame(${JSON.stringify(address(parts))}, width=${width}, height=${height})`;
}
