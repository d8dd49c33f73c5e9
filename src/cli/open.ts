/** `raftarium open FILE…`: serves the page and opens the files, or the link, in it. */
import { randomUUID } from 'node:crypto';
import { accessSync, constants, createReadStream, readFileSync } from 'node:fs';
import { fileErrorMessage } from '../class-server/file-errors';
import type { HttpRequestHandler } from '../class-server/request-handler';
import { compileLesson, describeEach } from '../engine/scenario-text';
import { linkFragmentOf } from '../engine/share/parse-run-text';
import { scenarioErrorTexts } from '../i18n/en/scenario-text/scenario-errors';
import {
  defineCommand,
  listFilesRecursively,
  parseCommandLine,
  readIntegerFlag,
  readTextFile,
  UsageError,
  valueOrUsageError,
} from './arguments';
import { DEFAULT_PORT } from './package-info';
import { serveSite } from './serve';

const HELP = `
Opens a recording, cluster logs, a saved run, a scenario, or a link in your browser. Press Ctrl+C to stop.

  raftarium open run.jsonl
  raftarium open example.raft
  raftarium open etcd-0.log etcd-1.log etcd-2.log
  kubectl logs etcd-0 | raftarium open -

  --port N      the port to listen on (default: ${DEFAULT_PORT})
  --no-open     do not open a browser

The files are read in your browser. Nothing is uploaded.
`;

export const main = defineCommand('open', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, { port: { type: 'string' }, 'no-open': { type: 'boolean' } });
  const port = readIntegerFlag(flags, 'port', 0, 65_535, DEFAULT_PORT);
  if (positionals.length === 0) throw new UsageError('specify the file to open, or - for standard input');
  const options = {
    command: 'raftarium open',
    port,
    host: '127.0.0.1',
    opensBrowser: flags['no-open'] !== true,
  };
  const [first] = positionals;
  const fields = /[#=]/.test(first) ? linkFragmentOf(first) : null;
  if (fields !== null && positionals.length === 1 && !isReadable(first)) {
    return serveSite(options, () => ({ hash: `#${fields}` }));
  }
  // A scenario is only checked here. It's served like any file, because a link to it would print its speaker notes.
  if (positionals.length === 1 && /\.raft$/i.test(first)) {
    const scenario = compileLesson(valueOrUsageError(readTextFile(first)));
    if (!scenario.ok) throw new UsageError(`${first}: ${describeEach(scenario.error, scenarioErrorTexts.error)}`);
  }
  const files: OfferedFile[] = [];
  try {
    for (const { path, name } of listFilesRecursively(positionals)) {
      if (path !== '-') accessSync(path, constants.R_OK);
      files.push({ name, source: path === '-' ? readFileSync(0) : path });
    }
  } catch (error) {
    throw new UsageError(fileErrorMessage(error));
  }
  if (files.length === 0) throw new UsageError(`there are no files in ${positionals.join(', ')}`);
  // An unguessable path, because other pages in this browser can send requests too.
  const folder = `opened/${randomUUID()}`;
  return serveSite(options, () => ({ hash: `#play&file=${folder}`, handler: offer(folder, files) }));
});

interface OfferedFile {
  readonly name: string;
  /** The file's path, or its contents. */
  readonly source: string | Uint8Array;
}

/** Serves the files. `FOLDER/` lists their names, and `FOLDER/0` is the first one. */
const offer =
  (folder: string, files: readonly OfferedFile[]): HttpRequestHandler =>
  (path, _, response) => {
    if (!path.startsWith(`/${folder}/`)) return false;
    const name = path.slice(folder.length + 2);
    const file = files[/^\d+$/.test(name) ? Number(name) : -1];
    response.setHeader('Cache-Control', 'no-store');
    if (name === 'index.html') {
      response.writeHead(200, { 'Content-Type': 'application/json' }).end(JSON.stringify(files.map((one) => one.name)));
    } else if (file === undefined) response.writeHead(404).end();
    else {
      response.writeHead(200, { 'Content-Type': 'application/octet-stream' });
      if (typeof file.source !== 'string') response.end(file.source);
      // Stream the file, because logs may not fit in memory.
      else
        createReadStream(file.source)
          .on('error', () => response.destroy())
          .pipe(response);
    }
    return true;
  };

function isReadable(path: string): boolean {
  try {
    accessSync(path, constants.R_OK);
    return true;
  } catch {
    return false;
  }
}
