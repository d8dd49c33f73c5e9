/** `raftarium hunt FILE.js` runs the user functions in that file in many clusters with random failures. */
import { encodeRun } from '../engine/share/run-link';
import { MILLISECOND } from '../engine/sim';
import { userFunctionTexts as texts } from '../i18n/en/user-code/user-function';
import { runGeneratorToEnd } from '../lab';
import {
  codingHintSentences,
  functionFuzzSentence,
  fuzzUserFunction,
  USER_FUNCTION_IDS as IDS,
  raftReasonSentence,
  syntaxErrorOffset,
  UserCodeException,
  type UserFunctionCallReport,
  type UserFunctionId,
} from '../user-code/rules';
import { createUserFunctionCaller } from '../user-code/rules/call-user-function';
import { printUsageError, readTextFile } from './arguments';
import { definesUserProtocol, fuzzProtocolFile } from './fuzz-user-protocol';
import { functionResultLines } from './hunt-result-lines';
import { localSiteUrl } from './package-info';

/**
 * Returns exit code 1 if a function causes a violation, stalls the cluster, or fails, and 2 if the file can't be read,
 * has a syntax error, or defines no user function. A user protocol goes to `fuzzProtocolFile` instead.
 */
export async function fuzzFunctionsFile(path: string, seed: number, runs: number): Promise<number> {
  const text = readTextFile(path);
  if (!text.ok) return printUsageError('hunt', text.error);
  const source = text.value;
  const fault = syntaxErrorOffset(source);
  if (fault !== null)
    return printUsageError('hunt', `${path}:${source.slice(0, fault).split('\n').length}: syntax error`);
  if (definesUserProtocol(source)) return fuzzProtocolFile(source, seed, runs);
  const found = IDS.filter((id) => mayDefine(source, id));
  if (found.length === 0) return printUsageError('hunt', `${path} has none of the functions ${IDS.join(', ')}`);
  let isWrong = false;
  for (const id of found) {
    const outcome = runGeneratorToEnd(fuzzUserFunction, { id, source, seed, runs });
    isWrong ||= !['right', 'differs'].includes(outcome.type);
    process.stdout.write(
      `${id}: ${functionFuzzSentence(outcome, id, { ...texts, ...functionResultLines }, ({ violation }) => `${violation.text}.`)}\n`,
    );
    if (outcome.type === 'right') continue;
    if (outcome.type === 'failed') {
      if (outcome.call !== undefined)
        writeIndented([...codingHintSentences(outcome.call, texts), ...callLines(outcome.call)]);
      continue;
    }
    const { because, call, run } = outcome;
    const time = (outcome.type === 'broken' ? outcome.violation.at : because.at) / MILLISECOND;
    writeIndented([
      texts.because(because, raftReasonSentence(id, because, call, texts)),
      ...codingHintSentences(call, texts),
      `${localSiteUrl()}#run=${encodeRun(run)}&t=${time}`,
      ...callLines(call),
    ]);
  }
  return isWrong ? 1 : 0;
}

const writeIndented = (lines: readonly string[]) => process.stdout.write(lines.map((line) => `  ${line}\n`).join(''));

function callLines({ server, given, returned, returnedByRaft, printed }: UserFunctionCallReport): readonly string[] {
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [`${title}:`, ...lines.map((line) => `  ${line}`)];
  const fields = (areRead: boolean) =>
    given.filter(({ isRead }) => isRead === areRead).map(({ name, value }) => `${name}: ${value}`);
  return [
    ...section(texts.call.given(server), fields(true)),
    ...section(texts.call.unread, fields(false)),
    ...(returned === null ? [] : [`${texts.call.returned}: ${returned}`]),
    `${texts.call.returnedByRaft}: ${returnedByRaft}`,
    ...section(texts.console, printed),
  ];
}

/** Whether the source defines this function, or has an error that prevents finding out. */
function mayDefine(source: string, id: UserFunctionId): boolean {
  try {
    createUserFunctionCaller({ id, source });
    return true;
  } catch (error) {
    return error instanceof UserCodeException && error.fault.type !== 'missing';
  }
}
