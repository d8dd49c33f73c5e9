import { build, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { BROWSER_TARGETS, SITE_URL_DEFINE, treeshakeOptions } from './build-options.ts';

/** These parts of d3 make their exports by calls, which bundlers keep even if unused, and all of d3-color with them. */
const dropUnusedD3: Plugin = {
  name: 'raftarium:drop-unused-d3',
  transform: {
    filter: { id: /node_modules.d3-(?:ease|interpolate|shape)/ },
    handler: (code) =>
      code.replaceAll(/^(?:var|const) [\w$]+ = (?=\(function|(?!function)[\w$]+\()/gm, '$&/* @__PURE__ */ '),
  },
};

/** Runs a further Vite build in memory and returns its files. */
export async function viteBuildInMemory(config: InlineConfig) {
  const result = await build({
    configFile: false,
    logLevel: 'error',
    base: './',
    publicDir: false,
    ...config,
    plugins: [dropUnusedD3, config.plugins],
    build: { target: BROWSER_TARGETS, write: false, reportCompressedSize: false, ...config.build },
  });
  return [result].flat().flatMap((built) => (built as Rolldown.RolldownOutput).output);
}

/** Builds a source with all that it imports as one classic script. */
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
  return script.type === 'chunk' ? script.code : '';
}
