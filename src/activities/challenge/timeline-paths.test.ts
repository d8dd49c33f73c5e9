import { describe, expect, it } from 'vitest';
import { findChapter, runOfChapterAct } from '../../content/chapters';
import { timeToX } from '../../picture/timeline/time-axis';
import { runLanePaths, traceUntil } from './timeline-paths';

const entry = findChapter('leader-election');
if (entry === null) throw new Error('the chapter has gone');
const { chapter } = await entry.load();
const axis = { from: 0, to: chapter.acts[0].scenario.until, left: 64, right: 1216 };
/** The kinds of paths that their class names give, without the hues. */
const looksOf = (paths: object) => [...new Set(Object.keys(paths).map((classes) => classes.split(/[- ]/)[1]))].sort();
const lanes = [10, 20, 30, 40, 50];

describe('the drawing', () => {
  const { run } = runOfChapterAct(chapter, 0);
  const drawing = runLanePaths(traceUntil(run, axis.to), axis, lanes);

  it('has a lane for each role and state of a server, and a cross for a crash', () => {
    expect(looksOf(drawing.lanes)).toEqual(['candidate', 'crashed', 'follower', 'leader']);
    expect(drawing.crashes).toEqual([{ x: timeToX(axis, 390_000), y: 40 }]);
    expect(drawing.rails).toBe('');
  });

  it('has lines for granted and denied votes, entries, heartbeats and lost messages', () => {
    expect(looksOf(drawing.lines)).toEqual(['append', 'heartbeat', 'lost', 'no', 'vote']);
  });

  it('gives leaders and their heartbeats the hues of their terms', () => {
    expect(Object.keys(drawing.lanes)).toEqual(expect.arrayContaining(['is-leader term-1', 'is-leader term-2']));
    expect(Object.keys(drawing.lines)).toEqual(expect.arrayContaining(['is-heartbeat term-1', 'is-heartbeat term-2']));
  });
});
