/** `raftarium show LINK`: prints the run in a link as JSON. */

import { loadAllProtocols } from '../engine/protocols/kit-registry';
import { serializeAnyRun } from '../engine/protocols/serialize-any-run';
import { decompressUserCode } from '../engine/share/compress-text';
import { linkFragmentOf } from '../engine/share/parse-run-text';
import { defineCommand, parseCommandLine, UsageError } from './arguments';
import { BufferedStdout } from './buffered-stdout';
import { readLinkOrFile, runInInput } from './trace';

const HELP = `
Prints the run in a link as JSON. You can load the result in the page, with trace --run, or through the package.

  raftarium show "https://…#run=…"
  raftarium show example.raft
  raftarium show "https://…#write=…&code=…" > their.js    extract shared code to test with hunt
`;

export const main = defineCommand('show', HELP, async (argv) => {
  await loadAllProtocols();
  const { positionals } = parseCommandLine(argv, {});
  if (positionals.length !== 1) throw new UsageError('specify one link, or one file that contains a link or a run');
  const { text, name } = readLinkOrFile(positionals[0], 'the link');
  const fields = new URLSearchParams(linkFragmentOf(text) ?? '');
  const packed = fields.has('run') ? null : fields.get('code');
  if (packed !== null) return showCode(packed, name);
  const { run } = runInInput({ text, name });
  const output = new BufferedStdout();
  output.line(JSON.stringify(JSON.parse(serializeAnyRun(run)), null, 2));
  output.flush();
  return 0;
});

function showCode(packed: string, name: string): number {
  const source = decompressUserCode(packed);
  if (source === null) throw new UsageError(`${name}: its code is corrupted or incomplete`);
  process.stdout.write(source);
  return 0;
}
