/** `raftarium show LINK`: prints the run in a link as JSON. */

import { loadAllProtocols } from '../engine/protocols/kit-registry';
import { serializeAnyRun } from '../engine/protocols/serialize-any-run';
import { decompressUserCode } from '../engine/share/compress-text';
import { linkFragmentOf } from '../engine/share/parse-run-text';
import { parseCommandLine, printHelpIfAsked, printUsageError } from './arguments';
import { BufferedStdout } from './buffered-stdout';
import { readLinkOrFile, runInText } from './trace';

const HELP = `
Prints the run in a link as JSON. You can load the result in the page, with trace --run, or through the package.

  raftarium show "https://…#run=…"
  raftarium show example.raft
  raftarium show "https://…#write=…&code=…" > their.js    extract shared code to test with hunt
`;

export async function main(argv: string[]): Promise<number> {
  if (printHelpIfAsked(argv, HELP)) return 0;
  await loadAllProtocols();
  const read = parseCommandLine(argv, {});
  if (!read.ok) return printUsageError('show', read.error);
  const { positionals } = read.value;
  if (positionals.length !== 1)
    return printUsageError('show', 'specify one link, or one file that contains a link or a run');
  const input = readLinkOrFile(positionals[0], 'the link');
  if (!input.ok) return printUsageError('show', input.error);
  const { text, name } = input.value;
  const fields = new URLSearchParams(linkFragmentOf(text) ?? '');
  const packed = fields.has('run') ? null : fields.get('code');
  if (packed !== null) return showCode(packed, name);
  const found = runInText(text);
  if (!found.ok) return printUsageError('show', `${name}: ${found.error}`);
  const output = new BufferedStdout();
  output.line(JSON.stringify(JSON.parse(serializeAnyRun(found.value.run)), null, 2));
  output.flush();
  return 0;
}

function showCode(packed: string, name: string): number {
  const source = decompressUserCode(packed);
  if (source === null) return printUsageError('show', `${name}: its code is corrupted or incomplete`);
  process.stdout.write(source);
  return 0;
}
