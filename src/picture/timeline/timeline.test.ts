import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';
import { expectGolden } from '../../testing/golden';
import { ms, quietTestRun, testRun } from '../../testing/runs/simulator-test-helpers';
import {
  createMessageLineTracker,
  estimateTransitionCount,
  faultTimes,
  type MessageLine,
  messageLineSegment,
  nearestMessageLine,
  trackMessageLines,
  transitionDensity,
} from './message-lines';
import { type TimeAxis, timeToX } from './time-axis';
import {
  initialTimeWindow,
  laneLabels,
  laneLabelWidth,
  lanePartitionLinesOf,
  laneRoleOf,
  MIN_MARKER_GAP,
  panTimeWindow,
  placeTimelineMarkers,
  rolePeriodsWithin,
  type TimelineMarker,
  timelineCommitMarker,
  timelineEndTime,
  timelineLayout,
  timelineMarkersWithin,
  timeWindowSpanForRate,
  timeWindowSpanForRun,
  windowFollowingPlayhead,
  withTimeWindowSpan,
  zoomTimeWindow,
} from './timeline-lanes';

const axis: TimeAxis = { from: 0, to: ms(1300), left: 64, right: 1364 };

function traceOf(run: Trace['run'], until: number): Trace {
  const trace = createTrace(run);
  extendTrace(trace, ms(until));
  return trace;
}

function linesOf(trace: Trace, upTo: number, from = 0): { ended: MessageLine[]; flying: MessageLine[] } {
  const tracker = createMessageLineTracker();
  const ended: MessageLine[] = [];
  for (const transition of transitionsBetween(trace, from, upTo))
    trackMessageLines(tracker, trace, transition, (line) => ended.push(line));
  return { ended, flying: [...tracker.flying.values()] };
}

const put = (key: string, value: string, to: number | null = null) =>
  ({ type: 'clientRequest', client: 1, operation: { type: 'put', key, value }, to }) as const;

const twoLeaders = testRun({
  seed: 4,
  actions: [
    [1, { type: 'expireTimer', server: 1 }],
    [100, put('x', '1')],
    [300, { type: 'partition', groups: [[1, 2]] }],
    [500, put('x', '7', 1)],
    [800, { type: 'crash', server: 2 }],
    [900, { type: 'heal' }],
    [1000, { type: 'restart', server: 2 }],
  ],
});

describe('message lines', () => {
  test('go from sending to arrival', () => {
    const { ended, flying } = linesOf(traceOf(quietTestRun(), 15), ms(15));
    const row = ({ from, to, kind, positive, start, end, fate }: MessageLine) => [
      from,
      to,
      kind,
      positive,
      Math.round((end - start) / 1000),
      fate,
    ];
    expect(ended.map(row).sort()).toEqual([2, 3, 4, 5].map((to) => [1, to, 'vote', null, 10, 'arrived']));
    expect(flying.map(row).sort()).toEqual([2, 3, 4, 5].map((from) => [from, 1, 'vote', true, 10, 'flying']));
  });

  test('distinguish heartbeats and their responses from entries', () => {
    const { ended } = linesOf(traceOf(quietTestRun({ actions: [[100, put('x', '1')]] }), 200), ms(200));
    const kinds = new Set(ended.map(({ kind, response }) => `${kind} ${response}`));
    expect([...kinds].sort()).toEqual([
      'append false',
      'append true',
      'heartbeat false',
      'heartbeat true',
      'vote false',
      'vote true',
    ]);
  });

  test('of lost messages end where they are lost', () => {
    const { ended } = linesOf(traceOf(twoLeaders, 700), ms(700));
    const lost = ended.filter(({ fate }) => fate === 'lost');
    expect(lost.length).toBeGreaterThan(5);
    for (const line of lost) expect(line.reach).toBeCloseTo(0.38, 2);
  });

  test('are the same when read at once, in parts, or from the middle on', async () => {
    const trace = traceOf(twoLeaders, 1300);
    const whole = linesOf(trace, ms(1300)).ended;
    await fc.assert(
      fc.property(fc.array(fc.nat(ms(1300)), { maxLength: 6 }), (cuts) => {
        const tracker = createMessageLineTracker();
        const ended: MessageLine[] = [];
        let from = 0;
        for (const to of [...cuts.sort((a, b) => a - b), ms(1300)]) {
          for (const transition of transitionsBetween(trace, from, to))
            trackMessageLines(tracker, trace, transition, (l) => ended.push(l));
          from = to;
        }
        expect(ended).toEqual(whole);
      }),
      { numRuns: 20 },
    );
    const keys = (lines: MessageLine[]) =>
      lines.filter(({ end, reach, start }) => start + (end - start) * reach > ms(601)).map(({ key }) => key);
    expect(keys(linesOf(trace, ms(1300), ms(600)).ended)).toEqual(keys(whole));
  });

  test('stopped by a partition end at its rail, at the time of the loss', () => {
    const lanes = [20, 60, 100, 140, 180];
    const partition = {
      type: 'partition',
      groups: [
        [1, 2, 5],
        [3, 4],
      ],
    } as const;
    const trace = traceOf(quietTestRun({ actions: [[100, partition]] }), 400);
    const lost = linesOf(trace, ms(400)).ended.filter(({ fate }) => fate === 'lost');
    expect(new Set(lost.map(({ to }) => to))).toEqual(new Set([3, 4]));
    for (const line of lost) {
      const { x1, x2, y2 } = messageLineSegment(line, axis, lanes);
      expect([line.from, y2]).toEqual([1, 80]);
      expect(x2).toBeGreaterThan(x1);
      expect(x2).toBeLessThan(timeToX(axis, line.end));
    }
    const rails = lanePartitionLinesOf(trace.run, ms(400)).map(({ after }) => after);
    expect(rails).toEqual([2, 4]);
  });

  test('can be found under the pointer', () => {
    const lanes = [20, 60, 100, 140, 180];
    const { ended } = linesOf(traceOf(quietTestRun(), 40), ms(40));
    for (const line of ended.filter(({ to }) => to === 5)) {
      const { x1, y1, x2, y2 } = messageLineSegment(line, axis, lanes);
      const near = nearestMessageLine(ended, axis, lanes, { x: x1 + (x2 - x1) * 0.8, y: y1 + (y2 - y1) * 0.8 });
      expect(near?.to).toBe(5);
    }
    expect(nearestMessageLine(ended, axis, lanes, { x: 900, y: 90 })).toBeNull();
  });
});

describe('lanes', () => {
  const spans = fc
    .array(
      fc.record({
        gap: fc.integer({ min: 1000, max: 120_000 }),
        role: fc.constantFrom('follower', 'candidate', 'leader'),
        status: fc.constantFrom('up', 'up', 'up', 'paused', 'crashed'),
        term: fc.nat(120),
      }),
      { minLength: 1, maxLength: 40 },
    )
    .map((steps) => {
      let from = 0;
      return steps.map(({ gap, ...step }): ServerRolePeriod => {
        const span = { server: 1, ...step, from, to: from + gap } as ServerRolePeriod;
        from += gap;
        return span;
      });
    });

  test('have labels that do not overlap', async () => {
    await fc.assert(
      fc.property(spans, (all) => {
        const labels = laneLabels(rolePeriodsWithin(all, axis), axis);
        labels.forEach((label, i) => {
          if (i > 0) expect(label.x).toBeGreaterThanOrEqual(labels[i - 1].x + laneLabelWidth(labels[i - 1]) - 1);
        });
      }),
    );
  });

  test('show the earlier state at the left edge, and every leader that fits', () => {
    const one = (authority: Partial<ServerRolePeriod>, from: number, to: number): ServerRolePeriod => ({
      server: 1,
      status: 'up',
      role: 'follower',
      term: 3,
      from: ms(from),
      to: ms(to),
      ...authority,
    });
    const all = [
      one({}, 0, 400),
      one({ role: 'candidate', term: 4 }, 400, 410),
      one({ role: 'leader', term: 4 }, 410, 9999),
    ];
    const labels = laneLabels(all, { ...axis, from: ms(200), to: ms(1500) });
    expect(labels.map(({ badge, term }) => [badge, term])).toEqual([
      [null, 3],
      ['leader', 4],
    ]);
    expect(all.map(laneRoleOf)).toEqual(['follower', 'candidate', 'leader']);
    expect(laneRoleOf(one({ status: 'crashed', role: 'leader' }, 0, 1))).toBe('crashed');
  });

  test('are separated by rails during a partition', () => {
    expect(lanePartitionLinesOf(twoLeaders, ms(200))).toEqual([]);
    expect(lanePartitionLinesOf(twoLeaders, ms(600))).toEqual([
      { after: 2, from: ms(300), to: Number.POSITIVE_INFINITY },
    ]);
    expect(lanePartitionLinesOf(twoLeaders, ms(1300))).toEqual([{ after: 2, from: ms(300), to: ms(900) }]);
    const alone = testRun({
      actions: [
        [10, { type: 'isolate', server: 3 }],
        [50, { type: 'rejoin', server: 3 }],
      ],
    });
    expect(lanePartitionLinesOf(alone, ms(99)).map(({ after, from, to }) => [after, from, to])).toEqual([
      [2, ms(10), ms(50)],
      [3, ms(10), ms(50)],
    ]);
  });
});

describe('markers', () => {
  const marks = fc.array(
    fc.record({
      kind: fc.constantFrom<TimelineMarker['kind']>('election', 'leader', 'commit', 'crash', 'cut', 'request'),
      at: fc.integer({ min: 0, max: ms(1300) }),
    }),
    { maxLength: 200 },
  );

  test('do not overlap, and each is shown or counted', async () => {
    await fc.assert(
      fc.property(marks, (some) => {
        const all = some.map((mark): TimelineMarker => ({ ...mark, server: 1, term: 1, from: 0, to: 0 }));
        const placed = placeTimelineMarkers(all, axis);
        placed.forEach(({ x }, i) => {
          if (i > 0) expect(x - placed[i - 1].x).toBeGreaterThanOrEqual(MIN_MARKER_GAP);
        });
        expect(placed.reduce((sum, { others }) => sum + 1 + others, 0)).toBe(all.length);
        if (all.some(({ kind }) => kind === 'leader'))
          expect(placed.some(({ mark }) => mark.kind === 'leader')).toBe(true);
      }),
    );
  });

  test('are inside the window', () => {
    const trace = traceOf(twoLeaders, 1300);
    const kinds = timelineMarkersWithin(trace, { from: ms(250), to: ms(850) }).map(({ kind }) => kind);
    expect(kinds[0]).toBe('cut');
    expect(kinds).toContain('crash');
    expect(kinds).not.toContain('heal');
  });
});

describe('the overview strip', () => {
  test('marks the failures', () => {
    const trace = traceOf(twoLeaders, 1300);
    expect(faultTimes(trace, ms(1300))).toEqual([ms(300), ms(800)]);
  });

  test('estimates transitions without simulating', () => {
    const trace = traceOf(testRun({ clients: { count: 3, interval: ms(20) } }), 8000);
    expect(trace.keyframes.length).toBeGreaterThan(2);
    const exact = transitionsBetween(trace, ms(2000), ms(6000)).length;
    expect(estimateTransitionCount(trace, { from: ms(2000), to: ms(6000) }) / exact).toBeCloseTo(1, 1);
    const dense = transitionDensity(trace, { from: ms(2000), to: ms(6000) });
    expect(dense.length).toBeGreaterThan(1);
    for (const { rate } of dense) expect(rate / (exact / 4)).toBeCloseTo(1, 0);
  });
});

describe('the window', () => {
  const windows = fc
    .tuple(fc.nat(ms(100_000)), fc.integer({ min: 10_000, max: ms(60_000) }))
    .map(([from, span]) => ({ from, to: from + span }));
  const times = fc.nat(ms(200_000));

  test('contains the play head after following it, and keeps its length', async () => {
    await fc.assert(
      fc.property(windows, times, times, (window, before, time) => {
        const next = windowFollowingPlayhead(window, before, time);
        expect(next.from).toBeGreaterThanOrEqual(0);
        expect(next.to - next.from).toBe(window.to - window.from);
        expect(next.from <= time && time <= next.to).toBe(true);
      }),
    );
  });

  test('stays in place until the play head is near its end, then moves in one step', () => {
    const window = { from: 0, to: 1000 };
    expect(windowFollowingPlayhead(window, 100, 110)).toBe(window);
    expect(windowFollowingPlayhead(window, 900, 800)).toBe(window);
    expect(windowFollowingPlayhead(window, 100, 950)).toBe(window);
    expect(windowFollowingPlayhead(window, 845, 860)).toEqual({ from: 560, to: 1560 });
  });

  test('zooms around a time that stays in place', async () => {
    await fc.assert(
      fc.property(
        windows,
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.double({ min: 0.2, max: 1, noNaN: true }),
        (window, part, factor) => {
          const span = window.to - window.from;
          fc.pre(span * factor >= 10_000);
          const about = window.from + part * span;
          const next = zoomTimeWindow(window, factor, about);
          expect(Math.abs((about - next.from) / (next.to - next.from) - part)).toBeLessThan(1e-3);
        },
      ),
    );
  });

  test('never starts before the run, and pans only within it', () => {
    expect(zoomTimeWindow({ from: 0, to: 1_000_000 }, 3, 500_000).from).toBe(0);
    expect(panTimeWindow({ from: 100, to: 1100 }, -500, 5000)).toEqual({ from: 0, to: 1000 });
    expect(panTimeWindow({ from: 100, to: 1100 }, 9000, 5000)).toEqual({ from: 4700, to: 5700 });
  });

  test('grows with a short run before the play head would turn the page', () => {
    expect(timeWindowSpanForRun(0)).toBe(ms(450));
    for (const time of [400, 900, 1000, 3000, 50_000].map(ms)) {
      expect(time / timeWindowSpanForRun(time)).toBeGreaterThan(0.5);
      expect(time / timeWindowSpanForRun(time)).toBeLessThan(0.85);
    }
  });

  test('keeps the play head in view when a jump makes the run longer', () => {
    expect(withTimeWindowSpan({ from: 0, to: ms(450) }, ms(1300), ms(5000))).toEqual({ from: ms(4090), to: ms(5390) });
  });

  test('shows the run from its start again when its duration allows', () => {
    expect(withTimeWindowSpan({ from: ms(1200), to: ms(27_200) }, ms(3900), ms(1280))).toEqual({
      from: 0,
      to: ms(3900),
    });
    expect(withTimeWindowSpan({ from: ms(4000), to: ms(6000) }, ms(1000), ms(5000))).toEqual({
      from: ms(4500),
      to: ms(5500),
    });
  });

  test('fits the speed', () => {
    expect(timeWindowSpanForRate(1 / 20)).toBe(ms(1300));
    expect(initialTimeWindow(ms(200), ms(1300))).toEqual({ from: 0, to: ms(1300) });
    expect(initialTimeWindow(ms(5000), ms(1000))).toEqual({ from: ms(4300), to: ms(5300) });
  });

  test('grows in steps when it shows the whole run', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 1000, max: 1e12 }), (horizon) => {
        const end = timelineEndTime(horizon, 1000);
        expect(end).toBeGreaterThanOrEqual(horizon - 1);
        expect(end).toBeLessThan(horizon * 1.41 + 1);
      }),
    );
  });
});

test('the layout keeps its order for any number of servers and any height', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 150, max: 500 }), fc.integer({ min: 3, max: 9 }), (height, servers) => {
      const layout = timelineLayout(1280, height, servers, false);
      const { lanes, marks, scrubber, ticks, overview, overviewHeight } = layout;
      const rows = [0, ...lanes, marks ?? 0, scrubber, ticks, overview + overviewHeight, height];
      rows.forEach((y, i) => {
        if (i > 0) expect(y).toBeGreaterThan(rows[i - 1]);
      });
      expect((marks ?? 0) - lanes[servers - 1]).toBeGreaterThanOrEqual(14);
    }),
  );
  expect(timelineLayout(390, 64, 5, true)).toMatchObject({ lanes: [] });
});

test('the label of a leader says its latest number, if the next one has no room', () => {
  const leader = { server: 1, role: 'leader', status: 'up' } as const;
  const spans = [
    { ...leader, from: ms(100), to: ms(105), term: 0 },
    { ...leader, from: ms(105), to: ms(900), term: 2 },
    { ...leader, from: ms(900), to: ms(1300), term: 3 },
  ] as unknown as Parameters<typeof laneLabels>[0];
  expect(laneLabels(spans, axis, false).map(({ badge, term }) => [badge, term])).toEqual([
    ['leader', 2],
    [null, 3],
  ]);
});

test('of terms in quick succession, the one that lasts is shown, too', () => {
  const follower = { server: 1, status: 'up', role: 'follower' } as const;
  const spans = [
    { ...follower, from: ms(100), to: ms(102), term: 21 },
    { ...follower, from: ms(102), to: ms(104), term: 23 },
    { ...follower, from: ms(104), to: ms(900), term: 25 },
  ] as const;
  const axis = { from: 0, to: ms(1000), left: 0, right: 1000 };
  expect(laneLabels(spans, axis, false).map(({ term }) => term)).toEqual([21, 25]);
});

test('a coordinator that crashes as soon as it has decided is labeled as crashed', () => {
  const leader = { server: 1, status: 'up', role: 'leader', term: 0 } as const;
  const spans = [
    { ...leader, from: ms(500), to: ms(501) },
    { ...leader, status: 'crashed', from: ms(501), to: ms(900) },
  ] as const;
  const axis = { from: 0, to: ms(1000), left: 0, right: 1000 };
  expect(laneLabels(spans, axis, false).map(({ badge }) => badge)).toEqual(['crashed']);
});

test('golden: two leaders', () => {
  const trace = traceOf(twoLeaders, 1300);
  const at = (time: number) => (time === Number.POSITIVE_INFINITY ? '…' : (time / 1000).toFixed(1));
  const text: string[] = [
    '# S1 leads, is cut off with S2, and another leader follows; S2 crashes, the cut heals.',
    '',
    'lanes',
  ];
  trace.spans.forEach((spans, i) => {
    const stretches = rolePeriodsWithin(spans, axis).map((span) => `${at(span.from)} ${laneRoleOf(span)} ${span.term}`);
    text.push(`  S${i + 1}: ${stretches.join(', ')}`);
    const labels = laneLabels(rolePeriodsWithin(spans, axis), axis);
    text.push(`      ${labels.map(({ x, badge, term }) => `${Math.round(x)} ${badge ?? ''}${term ?? ''}`).join(', ')}`);
  });
  text.push(
    '',
    'rails',
    ...lanePartitionLinesOf(trace.run, ms(1300)).map(
      ({ after, from, to }) => `  S${after}|S${after + 1} ${at(from)} to ${at(to)}`,
    ),
  );
  const commits = transitionsBetween(trace, 0, ms(1300))
    .map(timelineCommitMarker)
    .filter((mark) => mark !== null);
  const marks = placeTimelineMarkers([...timelineMarkersWithin(trace, axis), ...commits], axis);
  text.push(
    '',
    'marks',
    ...marks.map(({ mark, others }) => `  ${at(mark.at)} ${mark.kind} ${mark.server ?? ''} +${others}`),
  );
  text.push(
    '',
    'terms',
    ...trace.leadership.map(({ from, leader, term }) => `  from ${at(from)}: ${leader === null ? 'nobody' : term}`),
  );
  text.push('', 'messages but answers to heartbeats');
  for (const line of linesOf(trace, ms(1300)).ended) {
    if (line.kind === 'heartbeat' && line.response) continue;
    const what = `${line.kind}${line.entries > 0 ? ` ×${line.entries}` : ''}${line.response ? (line.positive ? ' yes' : ' no') : ''}`;
    const fate = line.fate === 'lost' ? ` lost at ${line.reach.toFixed(2)}` : '';
    text.push(`  S${line.from}→S${line.to} ${at(line.start)} to ${at(line.end)} ${what}${fate}`);
  }
  expectGolden('timeline', text.join('\n'));
});
