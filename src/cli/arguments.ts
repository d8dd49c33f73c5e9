/** Parses command lines. An invalid one ends with exit code 2 and one line on standard error. */

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { fileErrorMessage, firstSentenceOfError } from '../class-server/file-errors';
import { stripCodeFences } from '../diagnose/recordings/detect-file-type';
import { decodeText } from '../engine/share/decode-text';
import { closestSpelling } from '../engine/spelling-suggestions';
import { errorResult, okResult, type Result } from '../engine/utils';
import { packageVersion } from './package-info';

export type CliFlags = Record<string, string | boolean | string[] | undefined>;

type Definition = Record<string, { type: 'string' | 'boolean'; multiple?: boolean }>;

interface CommandLine {
  readonly flags: CliFlags;
  /** The arguments that are not flags. */
  readonly positionals: readonly string[];
}

/** What's wrong with a command line, or with a file that it names. */
export class UsageError extends Error {}

/** The value of a result. An error becomes a `UsageError`. */
export function valueOrUsageError<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new UsageError(result.error);
  return result.value;
}

/**
 * Makes a command's `main`, which answers `--help` and prints any `UsageError`.
 *
 * @param redact removes whatever an error must not print
 */
export function defineCommand(
  name: string,
  help: string,
  run: (argv: string[]) => Promise<number>,
  redact = (error: string) => error,
) {
  return async (argv: string[]): Promise<number> => {
    try {
      return printHelpIfAsked(argv, help) ? 0 : await run(argv);
    } catch (error) {
      if (error instanceof UsageError) return printUsageError(name, redact(error.message));
      throw error;
    }
  };
}

/** The flags of a command line that allows no other arguments. */
export const parseCliFlags = (argv: readonly string[], options: Definition): CliFlags =>
  parseCommandLine(argv, options, false).flags;

/** The flags and other arguments of a command line. */
export function parseCommandLine(argv: readonly string[], options: Definition, allowPositionals = true): CommandLine {
  const args: string[] = [];
  for (const arg of argv) {
    const before = args.at(-1) ?? '';
    // Node mistakes a negative number for a flag, and only reports that the command line is ambiguous.
    if (/^-\d/.test(arg) && /^--[^=]+$/.test(before)) args[args.length - 1] = `${before}=${arg}`;
    else args.push(arg);
  }
  try {
    const { values, positionals } = parseArgs({ args, options, strict: true, allowPositionals });
    return { flags: values as CliFlags, positionals };
  } catch (error) {
    const said = firstSentenceOfError(error);
    const unknown = /^Unknown option '--([^']*)'/.exec(said)?.[1];
    const flags = [...Object.keys(options), 'help', 'version'];
    throw new UsageError(unknown === undefined ? said : `${said}; ${didYouMean(unknown, flags, '--')}`);
  }
}

/** Suggests the most similar word, or lists them all if none is close. */
export function didYouMean(word: string, words: readonly string[], before = ''): string {
  const near = closestSpelling(word, words);
  if (near !== null) return `did you mean ${before}${near}?`;
  return `valid choices: ${words.map((other) => before + other).join(', ')}`;
}

/** Prints the answer to `--help` or `--version`, which every command accepts. Returns whether one was given. */
export function printHelpIfAsked(argv: readonly string[], help: string): boolean {
  const asked = argv.find((arg) => /^(--help|-h|--version|-v|--)$/.test(arg)) ?? '--';
  // Flags end at `--`.
  if (asked === '--') return false;
  process.stdout.write(`${asked.includes('h') ? help.trim() : packageVersion()}\n`);
  return true;
}

/** An integer within [low, high], or `otherwise` if the flag is missing. */
export function readIntegerFlag(flags: CliFlags, name: string, low: number, high: number, otherwise: number): number {
  const text = flags[name];
  if (text === undefined) return otherwise;
  const value = typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : Number.NaN;
  if (value >= low && value <= high) return value;
  throw new UsageError(`--${name} must be a whole number from ${low} to ${high}, not "${String(text)}"`);
}

/** What a message calls a file. `-` is standard input. */
export const nameOfInput = (path: string): string => (path === '-' ? 'standard input' : path);

/** The text of a file or of standard input, without any Markdown code fences. */
export function readTextFile(path: string): Result<string> {
  try {
    const text = decodeText(readFileSync(path === '-' ? 0 : path));
    if (text === null) return errorResult(`${nameOfInput(path)} isn't UTF-8 text; save it as UTF-8 and try again`);
    return okResult(stripCodeFences(text));
  } catch (error) {
    return errorResult(fileErrorMessage(error, path));
  }
}

export interface InputFilePath {
  /** `-` is standard input. */
  readonly path: string;
  /** The base name, or the whole path if several files share a base name, as with one folder per server. */
  readonly name: string;
}

/**
 * Lists the given files, and the files inside the given folders. In folders, it skips files whose names start with a
 * dot.
 */
export function listFilesRecursively(paths: readonly string[]): InputFilePath[] {
  const all = paths.flatMap((path) => {
    if (path === '-' || !statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [path];
    return readdirSync(path, { recursive: true, withFileTypes: true })
      .filter((item) => item.isFile() && !item.name.startsWith('.'))
      .map((item) => join(item.parentPath, item.name))
      .sort();
  });
  const names = all.map((path) => basename(nameOfInput(path)));
  return all.map((path, i) => ({
    path,
    name: names.indexOf(names[i]) === names.lastIndexOf(names[i]) ? names[i] : path,
  }));
}

/** Names every file that's in the way, because `--force` would replace them all. */
export const editedFilesError = (paths: readonly string[]): string =>
  `nothing was written, because this would replace files that may be yours: ${paths.join(', ')}; move them or use --force`;

/** Prints an error about the command line or a file that it names, and returns the exit code. */
export function printUsageError(command: string, error: string): number {
  process.stderr.write(`${command}: ${error}\n`);
  return 2;
}
