import { expect, test } from 'vitest';
import { decodeAnyRun, encodeAnyRun, linkWithOnlySpeakerNotes } from '../protocols/run-link';
import { compileScenario, parseScenario } from '../scenario-text';
import { forAudience, hasSpeakerNotes } from './for-audience';
import { createLecture, withoutSpeakerNotes } from './lecture-file';

test.each([
  '> One\nnote secret',
  '》一\n备注：secret',
  '＞ One\r\n\u3000NOTE: secret',
  '> One\nmarking secret',
  'a) » One\n\u200bnote secret',
])('whatever the parser takes for the lecturer’s in %j is removed', (step) => {
  const text = `servers 3\n${step}`;
  expect(JSON.stringify(parseScenario(text)).split('secret').length).toBeGreaterThan(1);
  expect([hasSpeakerNotes({ text }), forAudience({ text }).text.includes('secret')]).toEqual([true, false]);
});

test('a server may be called note', () => {
  expect(hasSpeakerNotes({ text: 'note: 1\nB: 1\nC: 1' })).toBe(false);
});

test('a lecture loses the notes in the text of a run, too', () => {
  const [noted, bare] = ['note secret', ''].map((note) => {
    const scene = compileScenario(`servers 3\n> One\n${note}`);
    return createLecture('', [{ type: 'run', at: 0, run: scene.ok ? encodeAnyRun(scene.value.run) : note } as const]);
  });
  expect(withoutSpeakerNotes(noted, () => true)).toEqual(bare);
});

test('a bookmark loses its notes but keeps its name and caption', () => {
  const bookmark = { at: 0, name: 'One', caption: 'Look.', notes: 'secret' };
  expect(forAudience({ bookmarks: [bookmark] }).bookmarks).toEqual([{ ...bookmark, notes: '' }]);
});

test('an embed with speaker notes has no comments or marking guides', () => {
  const scene = compileScenario(
    '// secret\nservers 3 // secret\n> One\nnote Pause.\nmarking secret\ncrash S1 // secret',
  );
  const link = linkWithOnlySpeakerNotes(scene.ok ? encodeAnyRun(scene.value.run) : '');
  expect(decodeAnyRun(link)).toMatchObject({ value: { text: '\nservers 3\n> One\nnote Pause.\n\ncrash S1' } });
});
