/** Options that the builds of the site, the embed and the package share. */
import { readdirSync } from 'node:fs';
import { OLDEST_SUPPORTED_BROWSERS } from '../i18n/oldest-browser-versions.ts';

/**
 * The site's public URL, or an empty string if the build doesn't know it. Shared links fall back on it when the page's
 * own URL isn't public.
 */
export const SITE_URL_DEFINE = { 'import.meta.env.RAFTARIUM_SITE': JSON.stringify(process.env.RAFTARIUM_SITE ?? '') };

/** The browsers that bundles support. */
export const BROWSER_TARGETS = Object.entries({
  ...OLDEST_SUPPORTED_BROWSERS,
  edge: OLDEST_SUPPORTED_BROWSERS.chrome,
  ios: OLDEST_SUPPORTED_BROWSERS.safari,
}).map(([name, version]) => `${name}${version}`);

/** The language folders in `src/i18n`. */
export const LANGUAGE_FOLDERS = readdirSync('src/i18n', { withFileTypes: true }).flatMap((entry) =>
  entry.isDirectory() ? entry.name : [],
);

/** These functions are called at the top level of modules. Marking them as pure lets unused results be dropped. */
export const treeshakeOptions = {
  manualPureFunctions: [
    'lazyTextBundle',
    'memoize',
    'Blur2',
    'bisector',
    'shuffler',
    'LRParser',
    'ContextTracker',
    'ExternalTokenizer',
    'LocalTokenGroup',
  ],
  propertyReadSideEffects: false,
  unknownGlobalSideEffects: false,
} as const;

/**
 * Embeds and the figure scripts run on Preact, a fifth of React's size, because their host page pays for every byte.
 */
export const PREACT_ALIAS = [
  { find: /^react-dom\/client$/, replacement: 'preact/compat/client' },
  { find: /^react\/jsx-(dev-)?runtime$/, replacement: 'preact/jsx-runtime' },
  { find: /^react(-dom)?$/, replacement: 'preact/compat' },
];
