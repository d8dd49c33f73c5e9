import { build, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { BROWSER_TARGETS, SITE_URL_DEFINE, treeshakeOptions } from './build-options.ts';

/** Runs a separate Vite build in memory and returns its files. */
export async function viteBuildInMemory(config: InlineConfig) {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    base: './',
    publicDir: false,
    // The development server would otherwise put the paths of source files into scripts that people publish.
    oxc: { jsx: { development: false } },
    ...config,
    build: { target: BROWSER_TARGETS, write: false, reportCompressedSize: false, ...config.build },
  });
  return [result].flat().flatMap((built) => (built as Rolldown.RolldownOutput).output);
}

/** The style sheets that a source file imports, directly or through other modules, as one text. */
export async function bundleStyles(source: string): Promise<string> {
  const files = await viteBuildInMemory({ build: { ssr: source, ssrEmitAssets: true, cssCodeSplit: false } });
  return files.map((file) => (file.type === 'asset' && file.fileName.endsWith('.css') ? file.source : '')).join('');
}

/**
 * Bundles a source file and its imports into one classic script. It's all ASCII, because browsers decode a classic
 * script with the host page's encoding.
 */
export async function bundleScript(
  source: string,
  target: string | string[] = BROWSER_TARGETS,
  plugins: Plugin[] = [],
): Promise<string> {
  const rolldownOptions = {
    input: source,
    treeshake: treeshakeOptions,
    output: { format: 'iife', codeSplitting: false },
  } as const;
  const [script] = await viteBuildInMemory({
    define: SITE_URL_DEFINE,
    plugins,
    build: { target, modulePreload: false, rolldownOptions },
  });
  return (script.type === 'chunk' ? script.code : '').replace(
    /[\u0080-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Escapes anything in inlined code that would change where its script element ends. */
export const scriptText = (code: string) => code.replaceAll(/<\/(script)/gi, '<\\/$1').replaceAll('<!--', '\\x3C!--');
