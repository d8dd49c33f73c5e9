import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../stage/stage-picture';
import type { StageView } from '../stage/stage-view';

const texts = loadAllTextsSync('en').stage;

const VIEWS: Record<string, StageView> = {
  sandbox: { arrangement: 'ring', look: 'sandbox', expectsClient: true },
  home: { arrangement: 'ring', entries: 3, look: 'home', without: ['values', 'verdicts', 'indexes', 'keys'] },
};

test.each([3, 5])('after a heal of %i servers, a deleted entry stays clear of every circle', (servers) => {
  const covered = new Set<string>();
  let seen = 0;
  for (let old = 1; old <= servers; old++) {
    const next = (old % servers) + 1;
    const compiled = compileScenario(
      `servers ${servers}\nelect S${old}\nwrite x=1 at S${old}\nisolate S${old}\nwrite x=2 at S${old}\nelect S${next}\nwrite x=3 at S${next}\nheal\nwait 300 ms`,
    );
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
    const trace = createTrace(compiled.value.run);
    extendTrace(trace, 5_000_000);
    const deletedAt = [...transitionsBetween(trace, 0, 5_000_000)].find(truncatedEntriesOf)!.at;
    for (const [name, view] of Object.entries(VIEWS))
      for (const width of [320, 390, 844])
        for (let height = 240; height <= 440; height += 40) {
          const moment = { trace, time: deletedAt + 20_000, view: { ...view, deletedAt } };
          const { marks } = stagePicture(moment, null, { size: { width, height }, texts });
          const circles = marks.filter((mark) => mark.type === 'server');
          for (const chip of marks.filter((mark) => mark.type === 'entry').filter(({ look }) => look === 'deleted')) {
            seen++;
            for (const { x, y, r, name: server } of circles) {
              const dx = Math.max(0, Math.abs(x - chip.x) - chip.width / 2);
              const dy = Math.max(0, Math.abs(y - chip.y) - chip.height / 2);
              if (Math.hypot(dx, dy) < r - 1) covered.add(`${name} ${width}×${height}: S${old}’s under ${server}`);
            }
          }
        }
  }
  expect(seen).toBeGreaterThan(50);
  expect([...covered]).toEqual([]);
});
