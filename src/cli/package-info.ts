/** Where this program is installed, and where it serves the site. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The nearest parent folder with a `package.json`. */
export const PACKAGE_ROOT = (function find(folder: string): string {
  const above = dirname(folder);
  return existsSync(join(folder, 'package.json')) || above === folder ? folder : find(above);
})(dirname(fileURLToPath(import.meta.url)));

/** Whether the sources are available, and with them Vite, Playwright and the tests. */
export const isSourceCheckout = (): boolean => existsSync(join(PACKAGE_ROOT, 'vite.config.ts'));

export const packageVersion = (): string =>
  JSON.parse(readFileSync(join(PACKAGE_ROOT, 'package.json'), 'utf8')).version;

/** Default port of `raftarium`: RAFT on a telephone keypad. */
export const DEFAULT_PORT = 7238;

/** The URL of the local site. In a source checkout, that's the development server that `npm start` runs. */
export const localSiteUrl = (): string => `http://127.0.0.1:${isSourceCheckout() ? 5173 : DEFAULT_PORT}/`;
