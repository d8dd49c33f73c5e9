/**
 * The Content-Security-Policy of each built page, as a `<meta>` element, because static hosts may not allow headers.
 */
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { cspMetaTag, embedCsp } from '../embed/frame/loader/content-security-policy.ts';

/** The site's policy allows inline styles, because React and the widgets set them. */
const PAGE = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "worker-src 'self' blob:",
  "base-uri 'none'",
  "form-action 'none'",
];

/** Preview pages have one script and an icon. */
export const LINK_PREVIEW_CSP = ["default-src 'none'", "script-src 'self'", "img-src 'self'", "base-uri 'none'"];

/** The static question pages have a style sheet and a picture. */
export const STATIC_PAGE_CSP = ["default-src 'none'", "style-src 'self'", "img-src 'self'", "base-uri 'none'"];

/** The policy for the sample blog post, whose figures need nothing but their script. */
export const ARTICLE_CSP = [...STATIC_PAGE_CSP, "script-src 'self'"];

const hashesOf = (scripts: readonly string[]): string =>
  scripts.map((code) => `'sha256-${createHash('sha256').update(code).digest('base64')}'`).join(' ');

/** Allows the site's own files, and these inline scripts by their hashes. */
export const siteCsp = (scripts: readonly string[]): string[] => [`script-src 'self' ${hashesOf(scripts)}`, ...PAGE];

/**
 * The single-file page runs only the scripts that were built into it. The frame for readers' code inherits this policy,
 * and needs `eval`. Allowing blob scripts instead would be no safer, because any text can be made into a blob.
 */
export const singleFileCsp = (scripts: readonly string[]): string[] => [
  "default-src 'none'",
  `script-src ${hashesOf(scripts)} 'unsafe-eval'`,
  "style-src 'unsafe-inline'",
  'img-src data: blob:',
  'font-src data:',
  'worker-src data: blob:',
  "base-uri 'none'",
  "form-action 'none'",
];

/** User code may be evaluated, but cannot make requests. */
export const USER_CODE_CSP = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'unsafe-eval' blob:",
  'worker-src blob:',
];

/** Adds the policy to a page, before everything that it loads. */
export const withCspMeta = (page: string, policy: readonly string[]): string =>
  insertAfter(/<meta charset="utf-8" \/>/, cspMetaTag(policy), page);

/**
 * Builds `embed.html`. The preload links come before the policy, because browsers don't scan past a policy for files to
 * load early. `embed-start.js` runs the first preloaded script. In a sandboxed frame or from `file://`, it also writes
 * its own policy and comments out this one, up to the empty comment. Its query string is the entry chunk's hashed name,
 * so that browsers don't use a cached copy from an older build.
 */
export const embedPageWithCsp = (source: string, scripts: readonly string[], sheets: readonly string[]): string => {
  const preload = [
    ...sheets.map((file) => `<link rel="preload" as="style" href="${file}" />`),
    ...scripts.map((file) => `<link rel="preload" as="script" href="${file}" />`),
  ].join('\n    ');
  const start = `<script src="./embed-start.js?${basename(scripts[0], '.js')}"></script>
    ${cspMetaTag(embedCsp())}<!-- -->`;
  const page = source
    .replace(/<script vite-ignore.*/, start)
    .replace(
      /<script type="module".*/,
      sheets.map((file) => `<link rel="stylesheet" href="${file}" />`).join('\n    '),
    );
  return insertAfter(/<meta charset="utf-8" \/>/, preload, page);
};

export function insertAfter(place: RegExp, text: string, page: string): string {
  if (!place.test(page)) throw new Error(`The page has no ${place.source}.`);
  return page.replace(place, (first) => `${first}\n    ${text}`);
}
