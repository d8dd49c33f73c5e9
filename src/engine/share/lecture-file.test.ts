import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryRun } from '../../testing/arbitrary/arbitrary-run';
import { arbitraryText } from '../../testing/arbitrary/arbitrary-text';
import { createRaftRun } from '../sim';
import { seededRandom } from '../utils';
import {
  createLecture,
  decodeLecture,
  encodeLecture,
  LECTURE_LIMITS,
  type Lecture,
  type LectureStep,
  lectureFromJson,
  lectureToJson,
  withoutSpeakerNotes,
} from './lecture-file';
import { encodeRun } from './run-link';
import { fromBase64Url, toBase64Url } from './text-encoding';

const id = fc.stringMatching(/^[a-z0-9-]{1,60}$/);
const words = {
  minutes: fc.integer({ min: 0, max: LECTURE_LIMITS.minutes }),
  caption: arbitraryText(60),
  notes: arbitraryText(60),
};
const step: fc.Arbitrary<LectureStep> = fc.oneof(
  fc.record(
    { type: fc.constant('chapter' as const), chapter: id, cue: id, ...words },
    { requiredKeys: ['type', 'chapter', 'cue'] },
  ),
  fc.record(
    { type: fc.constant('challenge' as const), challenge: id, variant: fc.integer({ min: 1, max: 99 }), ...words },
    { requiredKeys: ['type', 'challenge', 'variant'] },
  ),
  fc.record(
    {
      type: fc.constant('run' as const),
      run: arbitraryRun(5).map(encodeRun),
      at: fc.integer({ min: 0, max: 10 ** 12 }),
      name: arbitraryText(60),
      group: fc.integer({ min: 2, max: 5 }),
      ...words,
    },
    { requiredKeys: ['type', 'run', 'at'] },
  ),
);
const arbitraryLecture = fc
  .tuple(arbitraryText(40), fc.array(step, { maxLength: 8 }))
  .map((all) => createLecture(...all));

const mine: Lecture = createLecture('Raft before lunch', [
  { type: 'chapter', chapter: 'leader-election', cue: 'votes', minutes: 4, notes: 'Wait for an answer.' },
  { type: 'run', run: encodeRun(createRaftRun(7)), at: 250_000, caption: 'Nobody leads yet.' },
  { type: 'challenge', challenge: 'near-tie', variant: 3 },
]);

test('a lecture opens unchanged from its file and from its link', async () => {
  await fc.assert(
    fc.property(arbitraryLecture, (lecture) => {
      expect(lectureFromJson(lectureToJson(lecture))).toEqual({ ok: true, value: lecture });
      const link = encodeLecture(lecture);
      expect(link).toMatch(/^[\w-]+$/);
      expect(decodeLecture(link)).toEqual({ ok: true, value: lecture });
    }),
    { numRuns: 150 },
  );
});

test('published files and links stay readable', () => {
  const file = `{"format":"raftarium-lecture","version":1,"name":"One","steps":[
    {"type":"chapter","chapter":"leader-election","cue":"votes","minutes":4,"caption":"Who wins?","notes":"Wait."},
    {"type":"challenge","challenge":"near-tie","variant":3},{"type":"run","run":"AQcA","at":250000,"group":2}]}`;
  const found = lectureFromJson(file.replace('AQcA', encodeRun(createRaftRun(7))));
  expect(found.ok && found.value.steps.map(({ type }) => type)).toEqual(['chapter', 'challenge', 'run']);
  expect(decodeLecture(PUBLISHED)).toEqual({ ok: true, value: mine });
});

const PUBLISHED =
  'AVWOzQrCMBCEXyXsuYr4c8lNT54K9eKh9LBttzYSk5JuK0X67m5UCoYQJrPLfJPDBRtWJTU-kLKDq1pI8hfw1BFoqFrsmAIki9JgCWsKK7JUsfEuzoa4O3qmXn4P44ao9D4B9_E0XNGwEoRCJ7d_UljDnCyYMMSY-Go4ZufsmJ7uYiCD3h42coQh-EjTkPrS15OKNXo1Ef8lSU1ryd3oW_mnNTjCsGIT7RGDQSfRu7ko3rmd';

test('a link without notes has none, and is otherwise the same', () => {
  const given = withoutSpeakerNotes(mine, () => true);
  expect(JSON.stringify(given)).not.toContain('Wait for an answer.');
  expect(given.steps.map(({ type, minutes }) => [type, minutes])).toEqual(
    mine.steps.map(({ type, minutes }) => [type, minutes]),
  );
});

describe('a bad file', () => {
  const faultOf = (change: object) => {
    const read = lectureFromJson(JSON.stringify({ ...JSON.parse(lectureToJson(mine)), ...change }));
    return read.ok ? 'opens' : [read.fault.code, read.fault.detail].filter((text) => text !== '').join(': ');
  };
  const stepFault = (change: object) => faultOf({ steps: [mine.steps[0], { ...mine.steps[1], ...change }] });

  test('is answered with its cause', () => {
    expect(faultOf({})).toBe('opens');
    expect(faultOf({ format: 'raft-trace' })).toBe('notALecture');
    expect(faultOf({ version: 8 })).toBe('newer');
    expect(faultOf({ version: 0 })).toBe('invalid: version must be one of 1, 2, 3, 4, 5, 6, 7, not 0');
    expect(faultOf({ name: 5 })).toBe('invalid: name must be a string, not 5');
    expect(faultOf({ steps: 'none' })).toBe('invalid: steps must be a list');
    expect(faultOf({ title: 'x' })).toBe('invalid: "title" is not known here');
    expect(stepFault({ minutes: -1 })).toBe('invalid: step 2: minutes must be between 0 and 600');
    expect(stepFault({ type: 'film' })).toBe(
      'invalid: step 2: type must be one of chapter, part, challenge, run, scenario, text, not "film"',
    );
    expect(stepFault({ run: 'AQcA' })).toBe('invalid: step 2: run is damaged');
    expect(stepFault({ id: undefined })).toBe('invalid: step 2: id is missing');
    expect(stepFault({ id: '1' })).toBe('invalid: step 2 has the ID of an earlier step');
    expect(
      faultOf({
        steps: [
          { ...mine.steps[0], id: '1-votes' },
          { ...mine.steps[0], type: 'part' },
        ],
      }),
    ).toBe('invalid: step 2 has the ID of an earlier step');
    expect(faultOf({ version: 4 })).toBe('invalid: step 1: "id" is not known here');
    const edited = (polls: unknown) => [
      { id: '1', type: 'scenario', text: '', presented: { text: '', hash: '1', polls } },
    ];
    expect(faultOf({ steps: edited(['own-1en12w6-1.1']) })).toBe('opens');
    expect(faultOf({ steps: edited(['healing.2']) })).toMatch(/^invalid: step 1.*is not the ID of a poll$/);
    expect(faultOf({ steps: edited([]), version: 5 })).toBe('invalid: step 1: "presented" is not known here');
    expect(stepFault({ at: undefined })).toBe('invalid: step 2: at is missing');
    expect(stepFault({ cue: 'votes' })).toBe('invalid: step 2: "cue" is not known here');
    for (const text of ['', 'hello', '{"format":']) expect(lectureFromJson(text)).toMatchObject({ ok: false });
    expect(lectureFromJson('[1]')).toEqual({ ok: false, fault: { code: 'notALecture', detail: '' } });
  });

  test('or link never throws, whatever is changed in it', () => {
    const bytes = fromBase64Url(encodeLecture(mine)) ?? [];
    for (let n = 0; n < 1000; n++) {
      const changed = [...bytes];
      for (let i = 0; i < 1 + (n % 3); i++)
        changed[seededRandom(6, n, i) % changed.length] = seededRandom(7, n, i) & 0xff;
      expect(typeof decodeLecture(toBase64Url(changed)).ok).toBe('boolean');
    }
    expect(decodeLecture('')).toMatchObject({ fault: { code: 'damaged' } });
    expect(decodeLecture('%%')).toMatchObject({ fault: { code: 'damaged' } });
  });
});

test('a lecture with parts survives in a link', () => {
  const lecture: Lecture = createLecture('x', [{ type: 'part', chapter: 'tour', cue: 'raft', minutes: 6 }]);
  expect(JSON.parse(lectureToJson(lecture)).version).toBe(7);
  expect(decodeLecture(encodeLecture(lecture))).toEqual({ ok: true, value: lecture });
});
