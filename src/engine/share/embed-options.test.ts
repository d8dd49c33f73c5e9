import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  EMBED_DEFAULTS,
  EMBED_OPTION_NAMES,
  EMBED_PERMISSIONS,
  EMBED_VIEWS,
  type EmbedOptions,
  parseEmbedOptions,
} from './embed-options';
import { EMBED_SNIPPET_KINDS, embedSnippet } from './embed-snippet';
import { embedRelativeUrl, serializeEmbedOptions } from './serialize-embed-options';

const read = (text: string) => parseEmbedOptions(new URLSearchParams(text), ['en', 'zh-CN']);

test('without parameters everything has its default', () => {
  expect(read('')).toEqual({ options: EMBED_DEFAULTS, faults: [] });
  expect(serializeEmbedOptions(EMBED_DEFAULTS)).toEqual([]);
  expect(embedRelativeUrl(EMBED_DEFAULTS)).toBe('embed.html');
});

test('each parameter is read', () => {
  const text =
    'scenario=figure-8&t=512.5&servers=7&seed=42&autoplay=1&loop=100-900&speed=0.1&controls=min&views=why,cluster' +
    '&narration=off&theme=dark&scale=1.5&motion=reduce&lang=zh-CN&allow=crash,timer&hotkeys=off&load=click&sync=lecture-1' +
    '&role=audience&origin=https://blog.example';
  const { options, faults } = read(text);
  expect(faults).toEqual([]);
  expect(options).toEqual({
    ...EMBED_DEFAULTS,
    scenario: 'figure-8',
    t: { type: 'time', at: 512_500 },
    servers: 7,
    seed: 42,
    autoplay: true,
    loop: { from: 100_000, to: 900_000 },
    speed: 0.1,
    controls: 'min',
    views: ['cluster', 'why'],
    theme: 'dark',
    scale: 1.5,
    motion: 'reduce',
    lang: 'zh-CN',
    allow: ['crash', 'timer'],
    hotkeys: 'off',
    narration: 'off',
    load: 'click',
    sync: 'lecture-1',
    role: 'audience',
    origin: 'https://blog.example',
  } satisfies EmbedOptions);
});

test('an invalid value uses the default and is reported, like an unknown name; the others are not affected', () => {
  const wrong = {
    t: '-1',
    servers: '10',
    seed: '4294967296',
    autoplay: 'yes',
    loop: '9-1',
    speed: '0',
    controls: 'some',
    views: 'cluster,nothing',
    theme: 'pink',
    scale: '3',
    motion: 'none',
    lang: 'fr',
    allow: 'crash,all',
    hotkeys: 'on',
    load: 'never',
    role: 'boss',
    origin: 'blog.example',
    run: 'a b',
    scenario: '../secret',
    sync: '',
    colour: 'red',
    __proto__x: '1',
  };
  const { options, faults } = parseEmbedOptions([...Object.entries(wrong), ['story', 'reads']], ['en', 'zh-CN']);
  expect(options).toEqual({ ...EMBED_DEFAULTS, story: 'reads' });
  expect(faults.map(({ name }) => name)).toEqual(Object.keys(wrong));
  expect(faults.filter(({ type }) => type === 'unknown').map(({ name }) => name)).toEqual(['colour', '__proto__x']);
});

test('a language may be named without its country', () => {
  expect(['zh', 'zh-CN', 'en', 'auto'].map((lang) => read(`lang=${lang}`))).toMatchObject(
    ['zh-CN', 'zh-CN', 'en', 'auto'].map((lang) => ({ options: { lang }, faults: [] })),
  );
});

test('property names that every object has are not options', () => {
  const { options, faults } = parseEmbedOptions([
    ['constructor', '1'],
    ['toString', '2'],
    ['__proto__', '3'],
  ]);
  expect(options).toEqual(EMBED_DEFAULTS);
  expect(faults).toHaveLength(3);
  expect(parseEmbedOptions([['allow', 'constructor']]).faults).toHaveLength(1);
});

const optionsArbitrary: fc.Arbitrary<EmbedOptions> = fc.record({
  protocol: fc.option(fc.constantFrom('zab', 'paxos')),
  scenario: fc.option(fc.constantFrom('split-vote', 'figure-8')),
  story: fc.option(fc.constant('reads')),
  challenge: fc.option(fc.constant('next-leader')),
  code: fc.option(fc.stringMatching(/^[\w-]{1,40}$/)),
  run: fc.option(fc.stringMatching(/^[\w-]{1,40}$/)),
  t: fc.oneof(
    fc.record({ type: fc.constant('time' as const), at: fc.nat(1_000_000_000) }),
    fc.record({ type: fc.constant('cue' as const), id: fc.stringMatching(/^[a-z][a-z0-9-]{0,20}$/) }),
  ),
  from: fc.option(fc.integer({ min: 0, max: 999_999 })),
  to: fc.option(fc.integer({ min: 1_000_000, max: 9_000_000 })),
  // The list leaves out 5, because that's the default and is read back as null.
  servers: fc.constantFrom(null, 3, 4, 6, 7, 8, 9),
  seed: fc.option(fc.nat(0xffffffff)),
  autoplay: fc.boolean(),
  loop: fc.option(fc.record({ from: fc.nat(1000), to: fc.integer({ min: 1001, max: 1_000_000 }) })),
  speed: fc.constantFrom<EmbedOptions['speed']>('auto', 0.005, 0.05, 1, 10),
  controls: fc.constantFrom('full', 'min', 'none'),
  views: fc.subarray([...EMBED_VIEWS], { minLength: 1 }),
  theme: fc.constantFrom('auto', 'light', 'dark', 'projector'),
  scale: fc.constantFrom(0.75, 1, 1.25, 2.5),
  motion: fc.constantFrom('auto', 'reduce', 'full'),
  lang: fc.constantFrom('auto', 'en', 'zh-CN'),
  allow: fc.subarray([...EMBED_PERMISSIONS]),
  word: fc.constantFrom(null, 'owl', '茶 & <b>'),
  narration: fc.constantFrom('on', 'off'),
  hotkeys: fc.constantFrom('focus', 'off'),
  load: fc.constantFrom('visible', 'click', 'eager'),
  sync: fc.option(fc.stringMatching(/^[\w.:-]{1,20}$/)),
  role: fc.option(fc.constantFrom('presenter', 'audience', 'preview')),
  origin: fc.option(fc.constantFrom('https://blog.example', 'http://127.0.0.1:8080')),
});

test('written options are read back, from an address too', async () => {
  await fc.assert(
    fc.property(optionsArbitrary, (options) => {
      expect(parseEmbedOptions(serializeEmbedOptions(options))).toEqual({ options, faults: [] });
      const { searchParams, hash } = new URL(embedRelativeUrl(options), 'https://host.example/raftarium/');
      expect(parseEmbedOptions([...searchParams, ...new URLSearchParams(hash.slice(1))])).toEqual({
        options,
        faults: [],
      });
    }),
  );
});

test('Raft can be named, but addresses leave it out', () => {
  const { options, faults } = parseEmbedOptions([
    ['protocol', 'raft'],
    ['servers', '5'],
  ]);
  expect([options.protocol, faults, serializeEmbedOptions(options)]).toEqual(['raft', [], []]);
});

test('reading never throws', async () => {
  const field = fc.tuple(fc.oneof(fc.constantFrom(...EMBED_OPTION_NAMES), fc.string()), fc.string());
  await fc.assert(
    fc.property(fc.array(field), (fields) => {
      const { options } = parseEmbedOptions(fields);
      expect(Object.keys(options)).toEqual(Object.keys(EMBED_DEFAULTS));
    }),
  );
});

test("every snippet contains the address, and escapes the author's text", () => {
  const parts = {
    options: { scenario: 'split-vote', views: ['cluster'] as const },
    base: 'https://host.example/raftarium/',
    width: 640,
    height: 302,
    title: 'A "split" <vote> & more',
    caption: 'A "split" <vote> & more',
    link: 'https://host.example/raftarium/#run=abc&t=1',
  };
  for (const kind of EMBED_SNIPPET_KINDS) {
    const text = embedSnippet(kind, parts);
    expect(text).toMatch(/split-vote/);
  }
  for (const kind of ['iframe', 'element'] as const) {
    expect(embedSnippet(kind, parts)).not.toContain('<vote>');
    expect(embedSnippet(kind, parts)).toContain('aspect-ratio:640/302');
    expect(embedSnippet(kind, parts)).toContain('https://host.example/raftarium/#run=abc');
  }
  // The margin is set inline, because themes do not reset a figure's default margins.
  expect(embedSnippet('iframe', parts)).toContain('<figure style="margin:1em 0">');
  // A challenge needs more height in a narrower column, so its frame never shrinks below the specified height.
  const asking = { ...parts, height: 560, options: { challenge: 'healing' } };
  for (const kind of ['iframe', 'element'] as const) {
    expect(embedSnippet(kind, asking)).toMatch(/min-?height: ?'?max\(560px,/i);
  }
  // Each slide has a `sync` name, so that its copies in the speaker view stay in step.
  const names = ['figure-8', 'split-vote'].map(
    (scenario) => /sync=([\w.-]+)/.exec(embedSnippet('reveal', { ...parts, options: { scenario } }))?.[1],
  );
  expect(new Set([...names, undefined]).size).toBe(3);
  // The same embed on another slide gets another name, unless the author has chosen one.
  const options = { scenario: 'figure-8' };
  expect(embedSnippet('reveal', { ...parts, options, slide: 'b' })).toContain(`sync=${names[0]}.b`);
  expect(embedSnippet('reveal', { ...parts, options: { ...options, sync: 'mine', scale: 1 }, slide: 'b' })).toContain(
    'scenario=figure-8&amp;sync=mine"',
  );
});

test('a trim that ends before it begins is a fault', () => {
  const { options, faults } = parseEmbedOptions(Object.entries({ from: '300', to: '200' }));
  expect([options.from, options.to, faults]).toEqual([300_000, null, [{ type: 'wrong', name: 'to', value: '200' }]]);
});

test('the code for React has props of the types that the component takes', () => {
  const fields = { scenario: 'split-vote', t: '500', to: '700.5', autoplay: '1', views: 'cluster', load: 'click' };
  const { options } = parseEmbedOptions(Object.entries(fields));
  const parts = {
    options,
    base: '/r/',
    width: 640,
    height: 302,
    title: '"A" & B',
    caption: '',
    link: '',
  };
  expect(
    embedSnippet('react', parts)
      .split('\n')
      .slice(4, -2)
      .map((line) => line.trim()),
  ).toEqual([
    'scenario="split-vote"',
    't={500}',
    'to={700.5}',
    'autoplay={true}',
    'views={["cluster"]}',
    'base="/r/"',
    'title={"\\"A\\" & B"}',
    'width={640}',
    'height={302}',
  ]);
});
