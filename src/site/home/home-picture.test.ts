import { expect, test } from 'vitest';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import { createHomePageRun, HOME_PAGE_RUN_START_TIME, HOME_VIEW, storeWordAction } from './home-page-run';

const texts = loadAllTextsSync('en').stage;

test.each([
  [375, 300],
  [390, 354],
  [830, 410],
])('at %i × %i, the first word travels in copies that look alike, with no tally or client', (width, height) => {
  const trace = createTrace(createHomePageRun(['tea', 'bread', 'milk'], false));
  extendTrace(trace, 2 * HOME_PAGE_RUN_START_TIME);
  let most = 0;
  for (let time = HOME_PAGE_RUN_START_TIME; time < HOME_PAGE_RUN_START_TIME + 100_000; time += 2000) {
    const { marks } = stagePicture({ trace, time, view: HOME_VIEW }, null, { size: { width, height }, texts });
    const copies = marks.flatMap((mark) => (mark.type === 'entry' && mark.look === 'traveling' ? mark.label : []));
    most = Math.max(most, copies.length);
    expect(new Set(copies).size).toBeLessThan(2);
    expect(marks.filter(({ type }) => type === 'strip' || type === 'client')).toEqual([]);
    expect(marks.filter((mark) => mark.type === 'server' && mark.termNumber !== '')).toEqual([]);
  }
  expect(most).toBeGreaterThanOrEqual(4);
});

test.each([375, 830, 1100])('at a width of %i, long words leave no entry blank', (width) => {
  const run = createHomePageRun(['tea', 'bread', 'milk']);
  for (const words of [
    ['WWWWWWWWWWWW'],
    ['一二三四五六七八九十一二'],
    ['strawberries', 'watermelons!', 'blackberries'],
  ]) {
    const writes = words.map((word, i) => ({ at: 800_000 + i * 200_000, action: storeWordAction(word, 4 + i) }));
    const trace = createTrace({ ...run, actions: [...run.actions, ...writes] });
    const size = { width, height: width / 2 + 100 };
    const { marks } = stagePicture({ trace, time: 1_900_000, view: HOME_VIEW }, null, { size, texts });
    const initials = marks.flatMap((mark) =>
      mark.type === 'entry' && mark.cell?.startsWith('1 ') ? mark.label.slice(0, 1) : [],
    );
    expect(initials).toEqual(['tea', 'bread', 'milk', ...words].map((word) => word[0]));
  }
});
