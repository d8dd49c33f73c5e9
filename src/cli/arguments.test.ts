import { expect, test } from 'vitest';
import { parseCliFlags, readIntegerFlag, UsageError } from './arguments';

const OPTIONS = { for: { type: 'string' }, chaos: { type: 'boolean' } } as const;

/** The error for a command line, or the length it asks for. */
function said(...argv: string[]): string | number {
  try {
    return readIntegerFlag(parseCliFlags(argv, OPTIONS), 'for', 1, 1000, 60);
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

test('an integer within its limits is accepted, and optional', () => {
  expect(said('--for', '7', '--chaos')).toBe(7);
  expect(said('--for=7')).toBe(7);
  expect(said()).toBe(60);
});

test.each(['-1', '0', '1001', '1.5', '1e2', 'x', ''])('the error for "%s" names the flag and its limits', (given) => {
  expect(said('--for', given)).toBe(`--for must be a whole number from 1 to 1000, not "${given}"`);
});

test('an unknown argument is named, with the most similar flag', () => {
  expect(said('--four', '7')).toBe("Unknown option '--four'; did you mean --for?");
  expect(said('--choas')).toBe("Unknown option '--choas'; did you mean --chaos?");
  expect(said('--hlep')).toBe("Unknown option '--hlep'; did you mean --help?");
  expect(said('--ch')).toBe("Unknown option '--ch'; did you mean --chaos?");
  expect(said('--speed')).toBe("Unknown option '--speed'; valid choices: --for, --chaos, --help, --version");
  expect(said('-1')).toBe("Unknown option '-1'");
  expect(said('--chaos', '-1')).toBe("Option '--chaos' does not take an argument");
});
