import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryRun } from '../../testing/arbitrary/arbitrary-run';
import { arbitraryText } from '../../testing/arbitrary/arbitrary-text';
import { type Action, createRaftRun, defaultRunConfig, type RecordedAction, type Run, SECOND } from '../sim';
import { seededRandom, seededRandomBetween } from '../utils';
import { parseRunLinkError } from './link-errors';
import { LINK_V1_BASE_CONFIG } from './link-format-v1';
import { roundestTimeBetween } from './link-time-format';
import { runFromJson, runToJson } from './run-json';
import { decodeRun, encodeRun } from './run-link';
import { crc16, fromBase64Url, toBase64Url } from './text-encoding';

/** A run with the kinds of actions that a user might take, at times that aren't round. */
function typicalRun(count: number, gap = SECOND / 2, seed = 7): Run {
  let draws = 0;
  const pick = (low: number, high: number): number => seededRandomBetween(11, 1, draws++, low, high);
  const choose = (): Action => {
    const server = pick(1, 5);
    const other = (server % 5) + 1;
    const all: Action[] = [
      { type: 'crash', server },
      { type: 'restart', server },
      { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: String(pick(0, 9)) }, to: null },
      {
        type: 'clientRequest',
        client: 1,
        operation: { type: 'append', key: 'y', value: String(pick(0, 9)) },
        to: server,
      },
      { type: 'expireTimer', server },
      { type: 'pause', server },
      { type: 'resume', server },
      {
        type: 'partition',
        groups: [
          [1, 2],
          [3, 4, 5],
        ],
      },
      { type: 'heal' },
      { type: 'cut', from: server, to: other },
      { type: 'repair', from: server, to: other },
      { type: 'drop', message: pick(1, 5000) },
    ];
    return all[pick(0, all.length - 1)];
  };
  let at = 0;
  const actions: RecordedAction[] = Array.from({ length: count }, () => {
    at += pick(1, gap);
    return { at, action: choose() };
  });
  return { ...createRaftRun(seed), actions };
}

const LINK = encodeRun(typicalRun(20));
/** Links in both the plain format, which is for few actions, and the adaptive one. */
const LINKS = [encodeRun(typicalRun(9)), LINK, encodeRun(typicalRun(60))];

describe('a link', () => {
  test('opens as the original run', async () => {
    await fc.assert(
      fc.property(arbitraryRun(), (run) => {
        const link = encodeRun(run);
        expect(link).toMatch(/^[\w-]+$/);
        expect(decodeRun(link)).toEqual({ ok: true, value: run });
      }),
      { numRuns: 1000 },
    );
  });

  test('is short', () => {
    const lengths = [0, 5, 20, 100, 200].map((count) => encodeRun(typicalRun(count)).length);
    const most = [12, 36, 125, 570, 1090];
    lengths.forEach((length, i) => {
      expect(length).toBeLessThanOrEqual(most[i]);
    });
  });

  test('is short even with much time between the actions', () => {
    expect(encodeRun(typicalRun(20, 10 * SECOND, 3_141_592_653)).length).toBeLessThanOrEqual(150);
    expect(encodeRun(typicalRun(200, 3 * SECOND, 3_141_592_653)).length).toBeLessThanOrEqual(1170);
    expect(encodeRun(typicalRun(20, 3600 * SECOND, 3_141_592_653)).length).toBeLessThanOrEqual(175);
  });

  test('is short for times chosen by the page, even after hours', () => {
    const { actions, ...rest } = typicalRun(200, 1000 * SECOND, 3_141_592_653);
    const chosen = actions.map(({ at, action }) => ({ at: roundestTimeBetween(at, at + 800), action }));
    expect(encodeRun({ ...rest, actions: chosen }).length).toBeLessThanOrEqual(1150);
  });

  test('is short for a new cluster of any size', () => {
    for (let servers = 3; servers <= 9; servers++) {
      expect(encodeRun(createRaftRun(7, defaultRunConfig(servers))).length).toBeLessThanOrEqual(8);
    }
  });

  test('omits the defaults of a new cluster', () => {
    expect({ servers: 5, ...LINK_V1_BASE_CONFIG }).toEqual(defaultRunConfig());
  });

  test('returns the servers of a group in ascending order', () => {
    const run: Run = {
      ...createRaftRun(1),
      actions: [{ at: 5, action: { type: 'partition', groups: [[3, 1], [2]] } }],
    };
    const found = decodeRun(encodeRun(run));
    expect(found.ok && found.value.actions[0].action).toEqual({ type: 'partition', groups: [[1, 3], [2]] });
  });
});

describe('an invalid link', () => {
  const codeOf = (text: string) => {
    const found = decodeRun(text);
    return found.ok ? 'opens' : parseRunLinkError(found.error).code;
  };

  test('is tested in both formats', () => {
    expect(new Set(LINKS.map((link) => fromBase64Url(link)?.[0]))).toEqual(new Set([1, 3]));
  });

  test.each(LINKS)('is reported as damaged if any one character changes: %s', (link) => {
    for (let i = 0; i < link.length; i++) {
      const other = link[i] === 'k' ? 'm' : 'k';
      expect(codeOf(link.slice(0, i) + other + link.slice(i + 1))).toMatch(/damaged|newer/);
    }
  });

  test.each(LINKS)('is reported as damaged if it is truncated anywhere: %s', (link) => {
    for (let length = 0; length < link.length; length++) expect(codeOf(link.slice(0, length))).toBe('damaged');
  });

  test('is reported by its problem: characters, length or version', () => {
    expect(codeOf('a b')).toBe('notALink');
    expect(codeOf(`${LINK}=`)).toBe('notALink');
    expect(codeOf('A'.repeat(200_001))).toBe('tooLong');
    expect(codeOf(resealed((bytes) => [4, ...bytes.slice(1)]))).toBe('newer');
    // The bookmark format, but without bookmarks.
    expect(codeOf(resealed((bytes) => [2, ...bytes.slice(1)]))).toBe('damaged');
    expect(codeOf(resealed((bytes) => [0, ...bytes.slice(1)]))).toBe('damaged');
    expect(codeOf(resealed((bytes) => [...bytes, 0]))).toBe('damaged');
  });

  test('never throws, whatever the text', () => {
    let opened = 0;
    for (let n = 0; n < 10_000; n++) {
      const found = decodeRun(mutated(n));
      if (found.ok) opened++;
      else expect(found.error).toMatch(/^[A-Za-z].*/);
    }
    // A changed link with a valid checksum may be another valid run.
    expect(opened).toBeLessThan(5000);
  });

  test('never throws for any text', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.base64String(), arbitraryText()), (text) => {
        decodeRun(text);
        runFromJson(text);
      }),
    );
  });

  test('of maximum length is rejected', () => {
    for (const version of [1, 3]) {
      expect(codeOf(resealed(() => [version, ...new Array<number>(149_000).fill(0xaa)]))).not.toBe('opens');
    }
  });
});

/** A link with changed bytes and a valid checksum. */
function resealed(change: (bytes: number[]) => number[], link = LINK): string {
  const bytes = change(fromBase64Url(link)?.slice(0, -2) ?? []);
  const sum = crc16(bytes);
  return toBase64Url([...bytes, sum >> 8, sum & 0xff]);
}

/**
 * The n-th corrupted link. Half of them are spliced or random text, and half have a valid checksum over changed bytes.
 */
function mutated(n: number): string {
  const at = seededRandom(1, 1, n);
  const link = LINKS[(n >> 2) % LINKS.length];
  if (n % 4 === 0) return link.slice(0, at % link.length) + link.slice((at >>> 8) % link.length);
  if (n % 4 === 1) {
    return Array.from({ length: at % 300 }, (_, i) => 'AQkz09-_'[seededRandom(2, n, i) % 8]).join('');
  }
  return resealed((bytes) => {
    const changed = bytes.slice(0, n % 4 === 2 ? bytes.length : 1 + (at % bytes.length));
    for (let i = 0; i < 1 + (n % 3); i++)
      changed[1 + (seededRandom(3, n, i) % changed.length)] = seededRandom(4, n, i) & 0xff;
    return changed.map((byte) => byte ?? 0);
  }, link);
}

describe('JSON', () => {
  test('opens as the original run', async () => {
    await fc.assert(
      fc.property(arbitraryRun(), (run) => {
        expect(runFromJson(runToJson(run))).toEqual({ ok: true, value: run });
      }),
    );
  });

  test('may omit parts of the configuration', () => {
    expect(runFromJson('{"version":1,"seed":7}')).toEqual({ ok: true, value: createRaftRun(7) });
    const found = runFromJson('{"version":1,"config":{"servers":3,"timing":{"heartbeat":50000}}}');
    const config = defaultRunConfig(3);
    const timing = { ...config.timing, heartbeat: 50_000 };
    expect(found).toEqual({ ok: true, value: createRaftRun(0, { ...config, timing }) });
  });

  test('that is invalid or of a later version is reported', () => {
    const codeOf = (text: string) => {
      const found = runFromJson(text);
      return found.ok ? 'opens' : parseRunLinkError(found.error).code;
    };
    expect(codeOf('{')).toBe('notJson');
    expect(codeOf('[]')).toBe('invalid');
    expect(codeOf('{"version":3}')).toBe('newer');
    expect(codeOf('['.repeat(1_000_000))).toBe('tooDeep');
    expect(codeOf('{"version":1,"__proto__":{"seed":1}}')).toBe('invalid');
    expect(codeOf('{"version":1,"config":{"__proto__":{"servers":4}}}')).toBe('invalid');
  });
});
