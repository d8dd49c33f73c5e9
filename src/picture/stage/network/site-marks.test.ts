import { cross, range, sum } from 'd3';
import { expect, test } from 'vitest';
import { compileScenario } from '../../../engine/scenario-text';
import type { AnyRun } from '../../../engine/sim';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { findCoveredMarks } from '../../../testing/pictures/find-covered-marks';
import { sampleUnlessFull } from '../../../testing/seeded-sample';
import type { Mark } from '../../marks/mark-types';
import { linesOfName } from '../layout/site-layout';
import type { StageOptions } from '../scene/stage-instant';
import { stagePicture } from '../stage-picture';
import type { StageView } from '../stage-view';

const texts = loadAllTextsSync('en').stage;
const CITIES = ['Dublin', 'London', 'Stockholm', 'Ohio', 'Tokyo'];
const REGIONS = ['australia-southeast1', 'East US 2', '呼和浩特', 'northamerica-northeast2-zone-b12', 'मुंबई'];
const LAPTOP = { width: 960, height: 500 };
const PHONE = { width: 374, height: 380 };

/** @param joins the site that gains a server at the end */
function runOf(sizes: readonly number[], lines: readonly string[], names = CITIES, joins?: number) {
  const idsOf = (site: number) => range(sizes[site]).map((i) => `S${sum(sizes.slice(0, site)) + i + 1}`);
  const sites = range(sizes.length);
  const compiled = compileScenario(
    [
      `servers ${sum(sizes)}`,
      ...sites.map((site) => `site ${names[site]}: ${idsOf(site).join(' ')}`),
      ...cross(sites, sites).flatMap(([a, b]) =>
        a < b ? `round trip ${names[a]} ${names[b]} ${20 * (a + b)} ms` : [],
      ),
      ...lines,
    ].join('\n'),
  );
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end } = compiled.value;
  const added = joins === undefined ? [] : [{ at: end, action: { type: 'addServer', site: joins } }];
  return { trace: createTrace({ ...run, actions: [...run.actions, ...added] } as AnyRun), time: end + added.length };
}

const pictureOf = (run: ReturnType<typeof runOf>, view: Partial<StageView> = {}, options: Partial<StageOptions> = {}) =>
  stagePicture({ ...run, view: { arrangement: 'ring', look: 'sandbox', ...view } }, null, {
    size: LAPTOP,
    texts,
    ...options,
  });

const wordsOf = (marks: readonly Mark[], keys: RegExp) =>
  marks.flatMap((mark) => (mark.type === 'text' && keys.test(mark.key) ? mark.text.replace(/\s/g, ' ') : []));

const PLACES = {
  laptop: [LAPTOP, {}],
  phone: [PHONE, {}],
  'full screen': [{ width: 640, height: 250 }, { look: 'projector' }],
  image: [
    { width: 680, height: 400 },
    { look: 'plain', entries: 1, isTimed: true },
  ],
  slide: [
    { width: 588, height: 482 },
    { look: 'plain', entries: 1, subject: {} },
  ],
  lesson: [LAPTOP, { look: 'plain', entries: 1, subject: {}, without: ['indexes'] }],
  handout: [
    { width: 390, height: 243 },
    { look: 'plain', entries: 1, subject: {} },
  ],
} satisfies Record<string, [unknown, Partial<StageView>]>;

test.each(
  sampleUnlessFull(['1+1', '3+2', '1+1+1', '2+2+1', '3+3+3', '1+1+1+1', '2+2+2+1', '1+1+1+1+1', '2+2+2+1+1'], 2),
)('sites of %s servers are all named and have round trips, and nothing covers them', (layout) => {
  const sizes = layout.split('+').map(Number);
  const problems = cross([CITIES, REGIONS], sum(sizes) < 9 ? [undefined, 0] : [undefined]).flatMap(([names, joins]) => {
    const run = runOf(sizes, ['elect S1', 'write x=1 at S1'], names, joins);
    return cross(['ring', 'rows'] as const, Object.entries(PLACES)).flatMap(([arrangement, [place, [size, view]]]) => {
      const picture = pictureOf(run, { arrangement, ...view }, { size });
      const trips = wordsOf(picture.marks, /^round trip/).join(' ');
      const shown = wordsOf(picture.marks, /^site/);
      return [
        ...findCoveredMarks(picture).filter((problem) => /site|round trip/.test(problem)),
        ...(shown.length === sizes.length &&
        (names === REGIONS || (place === 'handout' && sum(sizes) > 6) || !/…/.test(`${shown}`))
          ? []
          : [`names ${shown}`]),
        ...range(1, sizes.length).flatMap((site) => (trips.match(`RTT.* ${20 * site} ms`) ? [] : `no trip ${site}`)),
      ].map((problem) => `${names[0]}, ${joins ?? 'none'} joins, ${arrangement}, ${place}: ${problem}`);
    });
  });
  expect(problems).toEqual([]);
});

test.each(['ring', 'rows'] as const)(
  "a crowded %s has the selected site's round trips, or else the leader's",
  (arrangement) => {
    const run = runOf([1, 1, 1, 1], ['elect S2']);
    const tripsWith = (selection: StageOptions['selection']) =>
      wordsOf(pictureOf(run, { arrangement }, { size: PHONE, selection }).marks, /^round trip/).join(' ');
    expect(tripsWith(null)).toBe('RTT from London: 20 ms to Dublin, 60 ms to Stockholm, 80 ms to Ohio');
    expect(tripsWith({ type: 'server', id: 4 })).toMatch(/^RTT from Ohio: 60 ms to Dublin/);
  },
);

test('rows list every round trip if they fit on one line', () => {
  expect(wordsOf(pictureOf(runOf([2, 2, 1], ['elect S5']), { arrangement: 'rows' }).marks, /^round trip/)).toEqual([
    'RTT from Dublin: 20 ms to London, 40 ms to Stockholm · RTT from London: 60 ms to Stockholm',
  ]);
});

test('right-to-left names are isolated from the round trips around them', () => {
  const { marks } = pictureOf(runOf([1, 1, 1], ['elect S1'], ['תל אביב', 'دبي', 'Paris']), { arrangement: 'rows' });
  expect(wordsOf(marks, /^round trip/)[0].replace(/\u2068[^\u2069]+\u2069\u200e/g, 'NAME')).toBe(
    'RTT from NAME: 20 ms to NAME, 40 ms to Paris · RTT from NAME: 60 ms to Paris',
  );
});

test.each(sampleUnlessFull(['1+1+1', '2+2+1', '1+1+1+1+1', '3+3+3', 'no'], 1))(
  'the clock covers nothing, with %s sites',
  (layout) => {
    const sizes = layout === 'no' ? [] : layout.split('+').map(Number);
    const lines = ['S1 times out', 'write x=1 at S1'];
    const plain = compileScenario(['servers 5', 'delay S1 S2 9 ms', ...lines].join('\n'));
    if (!plain.ok) throw new Error(JSON.stringify(plain.error));
    const runs = sizes.length
      ? [CITIES, [...'ABCDE'], REGIONS].map((names) => runOf(sizes, lines, names))
      : [{ trace: createTrace(plain.value.run as AnyRun), time: plain.value.end }];
    const claim = { type: 'copies', server: 1, index: 1 } as const;
    const problems = cross(runs, Object.entries(PLACES)).flatMap(([run, [place, [size, view]]]) =>
      (['ring', 'rows'] as const).flatMap((arrangement) => {
        const picture = pictureOf(run, { ...view, arrangement, isTimed: true, subject: { claim } }, { size });
        return findCoveredMarks(picture).flatMap((one) =>
          /clock/.test(one) ? `${place}, ${arrangement}: ${one}` : [],
        );
      }),
    );
    expect(problems).toEqual([]);
  },
);

test('in an image, every time says what it is', () => {
  const [size, view] = PLACES.image;
  const timesIn = (more: Partial<StageView>) =>
    wordsOf(pictureOf(runOf([2, 2, 1], ['elect S1']), { ...view, ...more }, { size }).marks, /^(round trip|waits)/);
  expect(timesIn({})).toEqual(['RTT 20 ms', 'RTT 40 ms', 'RTT 60 ms']);
  expect(timesIn({ subject: { timers: true } }).filter((text) => /^\d+ ms left$/.test(text))).toHaveLength(4);
});

test.each(['cut between Dublin and London', 'cut Dublin to London', 'cut London to Dublin'])(
  '%s is one line',
  (cut) => {
    const { marks } = pictureOf(runOf([3, 3, 1], [cut], CITIES, 0));
    expect(marks.filter((mark) => mark.type === 'path' && mark.look === 'broken-link')).toHaveLength(1);
    expect(wordsOf(marks, /^round trip/)).not.toContain('RTT 20 ms');
  },
);

test.each(['isolate Dublin', 'isolate Stockholm', 'cut S1 S3 | S2 S4 S5'])('the line of %s crosses no words', (cut) => {
  const run = runOf([2, 2, 1], ['elect S1', cut]);
  for (const [arrangement, [size, view]] of cross(['ring', 'rows'] as const, Object.values(PLACES))) {
    const picture = pictureOf(run, { arrangement, ...view }, { size });
    expect(wordsOf(picture.marks, /^site/)).toHaveLength(3);
    expect(findCoveredMarks(picture).filter((problem) => /site|round trip/.test(problem))).toEqual([]);
  }
});

test.each(['ring', 'rows'] as const)('a focused %s names the sites of its servers, in large type', (arrangement) => {
  const view = { arrangement, subject: {}, focus: { servers: [1, 4] } };
  const { marks } = pictureOf(runOf([2, 2, 1], ['elect S1']), view, { size: PLACES.slide[0] });
  expect(marks.filter(({ key }) => /^site/.test(key))).toMatchObject([
    { text: 'Dublin', font: 16 },
    { text: 'London', font: 16 },
  ]);
});

test('a name that is too long keeps its end', () => {
  expect(linesOfName('australia-southeast1', 90, 12, 2)).toEqual(['australia-', 'southeast1']);
  expect(linesOfName('australia-southeast1', 90, 12, 1)).toEqual([expect.stringMatching(/^austr.*…st1$/)]);
});

test('the labels of slow links never overlap', () => {
  const compiled = compileScenario('servers 5\ndelay S1 S2 S3 S4 S5 90 ms\nelect S1');
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const run = { trace: createTrace(compiled.value.run), time: compiled.value.end };
  for (const [arrangement, size] of cross(['ring', 'rows'] as const, [PHONE, LAPTOP])) {
    const picture = pictureOf(run, { arrangement }, { size });
    expect(wordsOf(picture.marks, /slow label$/)).toContain('slow');
    expect(findCoveredMarks(picture).filter((problem) => /slow label.*slow label/.test(problem))).toEqual([]);
  }
});
