/**
 * Loads the modules of an embed. The build emits them as classic scripts, because browsers refuse ES modules in
 * sandboxed frames without an origin and on file://.
 */

interface Module {
  /** The scripts and style sheets that it imports. */
  readonly needs: readonly string[];
  /** Works like a CommonJS module, except that `require` returns a promise for a module that hasn't loaded yet. */
  readonly run: (require: (name: string) => unknown, exports: object) => void;
  exports?: object;
}

const modules = new Map<string, Module>();
const added = new Map<string, Promise<unknown>>();
/** The files that are loaded, with all their dependencies. */
const loadedFiles = new Set<string>();

/** Every script calls this with its module. */
function embedModule(needs: Module['needs'], run: Module['run']): void {
  modules.set(document.currentScript?.getAttribute('src') ?? '', { needs, run });
}
Object.assign(window, { embedModule });

/** Loads a file and its dependencies, which may be circular. */
export function loadEmbedChunk(file: string): Promise<void> {
  const found = new Set<string>();
  const follow = (one: string): Promise<unknown> => {
    if (found.has(one)) return Promise.resolve();
    found.add(one);
    return add(one).then(() => Promise.all((modules.get(one)?.needs ?? []).map(follow)));
  };
  return follow(file).then(() => {
    for (const one of found) loadedFiles.add(one);
  });
}

function add(file: string): Promise<unknown> {
  const known = added.get(file);
  if (known !== undefined) return known;
  const element = file.endsWith('.css')
    ? Object.assign(document.createElement('link'), { rel: 'stylesheet', href: file })
    : Object.assign(document.createElement('script'), { src: file });
  const adding = new Promise((done, fail) => {
    element.onload = done;
    element.onerror = () => {
      // Lets the next request retry.
      added.delete(file);
      const error = new Error(`${file} could not be loaded.`);
      // Report the failure the same way the site's loader does.
      window.dispatchEvent(new Event('vite:preloadError'));
      reportError(error);
      fail(error);
    };
  });
  added.set(file, adding);
  document.head.append(element);
  return adding;
}

/** Runs a module when it is first needed. */
export function requireEmbedChunk(file: string): object {
  const module = modules.get(file);
  if (module === undefined) throw new Error(`${file} is no module.`);
  if (module.exports === undefined) {
    module.exports = {};
    module.run(require, module.exports);
  }
  return module.exports;
}

/** @param name the module's path, relative to another module in the same folder */
function require(name: string): unknown {
  const file = name.replace('./', 'embed/');
  return loadedFiles.has(file) ? requireEmbedChunk(file) : loadEmbedChunk(file).then(() => requireEmbedChunk(file));
}
