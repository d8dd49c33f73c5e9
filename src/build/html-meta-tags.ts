/** HTML meta tags shared by the static pages. */
import { escapeHtml } from '../engine/share/text-encoding';
import { LANGUAGES, type Language, languageInfo, languageSuffix } from '../i18n';

/** A file that the build writes. */
export interface BuildOutputFile {
  readonly path: string;
  readonly text: string;
}

/** The size of the link preview images, in pixels. */
export const PREVIEW_IMAGE_SIZE = { width: 800, height: 420 };

/** Links to the same page in every language. Search engines want absolute URLs. */
export const hreflangLinks = (root: string | null, pathIn: (language: Language) => string): string[] =>
  LANGUAGES.map(
    (one) => `<link rel="alternate" hreflang="${one}" href="${escapeHtml((root ?? '../') + pathIn(one))}" />`,
  );

/** The path of a language's home page, relative to the site's root. */
export const homeOf = (language: Language) =>
  languageSuffix(language) === '' ? '' : `index${languageSuffix(language)}.html`;

export const rootOf = (site: string | null) => (site === null ? null : site.replace(/\/*$/, '/'));

interface Card {
  readonly type: 'article' | 'website';
  readonly language: Language;
  readonly title: string;
  readonly about: string;
  /** The picture's path, relative to the site's root. */
  readonly picture: string;
  /** What the picture shows. */
  readonly alt: string;
}

/**
 * Meta tags for link previews.
 *
 * @param root the site's URL with a trailing slash. If null, there is no picture, which needs an absolute URL.
 */
export function socialCardTags({ type, language, title, about, picture, alt }: Card, root: string | null): string[] {
  const properties = {
    type,
    site_name: 'Raftarium',
    locale: languageInfo(language).locale,
    title,
    description: about,
    ...(root === null
      ? {}
      : {
          image: root + picture,
          'image:width': PREVIEW_IMAGE_SIZE.width,
          'image:height': PREVIEW_IMAGE_SIZE.height,
          'image:alt': alt,
        }),
  };
  return [
    ...Object.entries(properties).map(
      ([name, value]) => `<meta property="og:${name}" content="${escapeHtml(String(value))}" />`,
    ),
    `<meta name="twitter:card" content="summary${root === null ? '' : '_large_image'}" />`,
  ];
}

/** The `og:url` tag, which gives link previews the page's URL without the query or hash that a shared link may add. */
export const canonicalLink = (address: string): string => `<meta property="og:url" content="${escapeHtml(address)}" />`;
