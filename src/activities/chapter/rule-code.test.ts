import { describe, expect, test } from 'vitest';
import { findPart } from '../../content/course';
import { RULE_LINES } from '../../content/listing-links';
import { latestStep } from '../../engine/listing/find-steps';
import { listingStepsBetween } from '../../engine/listing/listing-step';
import type { Run } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { LANGUAGES, LISTING_TEXTS } from '../../i18n';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { loadTour } from './load-lesson';
import { ruleCodeOf } from './rule-code';

describe.each(Object.entries(RULE_LINES))('the rule of %s', (key, { lines, step, lit }) => {
  const part = findPart(key)!;

  test('has two or three lines, which all run in that part with every rule on', async () => {
    const { steps } = await loadTour('en', part.tour);
    const ran = steps.flatMap(({ id, run, time }, i) => {
      if (!part.steps.includes(id) || run.config.options.off.length > 0) return [];
      // A step plays from the previous one, unless it starts a scene.
      const from = steps[i - 1]?.run.config === run.config ? steps[i - 1].time : 0;
      return listingStepsBetween(createTrace(run as Run), from, time).flatMap((one) => one.lines.map(({ id }) => id));
    });
    expect([2, 3]).toContain(lines.length);
    expect(lines.filter((line) => !ran.includes(line))).toEqual([]);
    expect(part.steps).toContain(step);
    expect(lines).toContain(lit);
  });

  test.each(LANGUAGES)('links to a paused step that runs its line, in %s', async (language) => {
    const code = ruleCodeOf(await loadTour(language, part.tour), key, await LISTING_TEXTS.load(language))!;
    const { store } = createFakeEnvironment({ hash: code.link.address });
    const { session, playback, view } = store.getState();
    const shown = latestStep(session.trace, store.time(), null)!;
    expect(code.rows.filter(({ depth }) => depth > 0).map(({ line }) => line.id)).toEqual(lines);
    expect([playback.playing, view.sideView]).toEqual([false, 'algorithm']);
    expect(view.line).toEqual({ id: lit, at: shown.transition.at });
    expect(shown.lines.map(({ id }) => id)).toContain(lit);
    expect(shown.after.server.options.off).toEqual([]);
  });
});
