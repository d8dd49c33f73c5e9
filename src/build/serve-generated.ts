/** Lets the development server offer the files that plugins add to a build. */
import type { IncomingMessage } from 'node:http';
import { extname } from 'node:path';
import type { ViteDevServer } from 'vite';

/** A generated file's content, or undefined if there's no such file. */
type Content = string | Uint8Array | undefined;

const CONTENT_TYPES: Readonly<Record<string, string>> = { '.js': 'text/javascript', '.html': 'text/html' };

/** Remembers each result until a source file changes, because generating a file can take seconds. */
export function cachedUntilEdit<Result>(server: ViteDevServer, generate: (name: string) => Result) {
  const results = new Map<string, Result>();
  server.watcher.on('all', () => results.clear());
  return (name = ''): Result => {
    const result = results.get(name) ?? generate(name);
    results.set(name, result);
    return result;
  };
}

/** Serves generated files whose names match. Returns a function that generates one ahead of its first request. */
export function serveGenerated(
  server: ViteDevServer,
  matches: (name: string, request: IncomingMessage) => boolean,
  generate: (name: string) => Content | Promise<Content>,
): (name: string) => Promise<Content> {
  const contentOf = cachedUntilEdit(server, async (name) => generate(name));
  server.middlewares.use((request, response, next) => {
    const [name] = (request.url ?? '/').slice(1).split('?');
    if (!matches(name, request)) return next();
    contentOf(name).then((content) => {
      if (content === undefined) return next();
      response.setHeader('Content-Type', `${CONTENT_TYPES[extname(name)] ?? 'text/plain'}; charset=utf-8`);
      response.end(content);
    }, next);
  });
  return contentOf;
}
