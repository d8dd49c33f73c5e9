import { test } from 'vitest';
import { expectGolden } from '../../testing/golden';
import { CHAPTERS, findCuePositions } from '.';

/** Links, embeds and saved lectures name cues. So the golden file may gain lines, but none may change. */
test('every cue of a chapter stays at its instant', async () => {
  const versions = CHAPTERS.flatMap((entry) => (entry.released === undefined ? entry : [entry, entry.released]));
  const lines = (await Promise.all(versions.map(({ load }) => load()))).flatMap(({ chapter }) => {
    const positions = findCuePositions(chapter);
    if (!positions.ok) throw new Error(`${positions.error} is not found`);
    return positions.value.map(({ cue, act, time }) => `${chapter.id} ${cue.id}: act ${act + 1}, ${time} µs`);
  });
  expectGolden('cue-instants', lines.join('\n'));
});
