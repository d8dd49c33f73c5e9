/** `raftarium hunt FILE.js` for a user protocol: fuzzes it with random failures and checks its properties. */
import { encodeAnyRun } from '../engine/protocols/run-link';
import { compressUserCode } from '../engine/share/compress-text';
import { MILLISECOND } from '../engine/sim';
import { nonRaftProtocolTexts as words } from '../i18n/en/protocols/protocols';
import { userProtocolTexts as texts } from '../i18n/en/user-code/user-protocol';
import { runGeneratorToEnd } from '../lab';
import { actionSentence } from '../picture/texts/protocol-sentences';
import { counterexampleSentences, fuzzUserProtocol, protocolFuzzSentence } from '../user-code/protocols';
import { protocolResultLines } from './hunt-result-lines';
import { localSiteUrl } from './package-info';

/** Whether the source looks like a user protocol rather than a set of user functions. */
export const definesUserProtocol = (source: string): boolean =>
  /^\s*(?:function|const|let|var)\s+(?:start|request|receive|timeout|promises)\b/m.test(source);

/**
 * Returns exit code 1 if a property is violated, no client gets an answer, or the code fails. Otherwise it returns 2 if
 * the code defines no property.
 */
export async function fuzzProtocolFile(source: string, seed: number, runs: number): Promise<number> {
  const found = runGeneratorToEnd(fuzzUserProtocol, { source, code: compressUserCode(source), seed, runs });
  process.stdout.write(`${protocolFuzzSentence(found, { ...texts, ...protocolResultLines })}\n`);
  if (found.type === 'right') return found.promises === 0 ? 2 : 0;
  if (found.type === 'failed') return 1;
  if (found.type === 'broken') {
    const events = counterexampleSentences(found.run, (action) => actionSentence(words, action), texts);
    process.stdout.write(`  ${texts.because(found.server, events, found.change)}\n`);
  }
  const time = found.type === 'broken' ? found.at / MILLISECOND : 0;
  process.stdout.write(`  ${localSiteUrl()}#run=${encodeAnyRun(found.run)}&t=${time}\n`);
  return 1;
}
