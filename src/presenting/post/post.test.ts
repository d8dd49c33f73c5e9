import { expect, test } from 'vitest';
import { CENTRAL_MOMENTS } from '../../content/central-moments';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson } from '../../engine/scenario-text';
import { threeSites } from '../../figure/live-cluster';
import { EMBED_BUILDER_TEXTS, loadTexts } from '../../i18n';
import { describeInLines } from '../../picture/stage/describe-marks';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { ANY, en, matching, zh } from '../../testing/wording';
import { loadDownloadPlans } from '../download/load-download-plans';
import { drawFilm, drawNumberedPicture } from './draw-post';
import { centralStepsOf, keyStepsOfPost } from './post-steps';
import { altTextOf, framesOfPost, stillsOfPost } from './post-stills';

const FRAME_MS = 100;

async function postsOf(address: string, stepId?: string, language: 'en' | 'zh' = 'en') {
  const all = await loadTexts(language);
  const { parts } = await loadDownloadPlans(all.language, address);
  const part = parts.find(({ steps }) => steps.some(({ id }) => id === stepId)) ?? parts[0];
  const postOf = (steps: typeof part.steps) => ({ part, steps, texts: all.stage });
  return { key: postOf(keyStepsOfPost(part)), whole: postOf(part.steps) };
}

function postsOfText(options: string, more = '') {
  const lesson = compileLesson(`${options}\nservers 3\n> S1 wins.\nS1 times out\n> It **crashes**.\ncrash S1${more}`);
  if (!lesson.ok) throw new Error(lesson.error.type);
  return postsOf(`#lecture=own&run=${encodeAnyRun(lesson.value.scenes[0].run)}`);
}

test.each(['en', 'zh'] as const)('in %s, the partition part shows each write before its outcome', async (language) => {
  const { key } = await postsOf('#lecture=tour', 'two-leaders', language);
  expect(key.steps.map(({ id }) => id).join(' ')).toMatch(/^apart .*milk stuck .*other-side commits heals/);
  const said = new Set(framesOfPost(key, FRAME_MS).map(({ sentence }) => sentence));
  expect([...said]).toEqual([key.part.opening, ...key.steps.map(({ sentence }) => sentence.text)]);
  expect(altTextOf({ ...key, steps: key.steps.slice(3) })).not.toContain(key.part.opening);
});

test.each(Object.entries(CENTRAL_MOMENTS))(
  'each part of %s has a short clip that starts with motion',
  async (tour, moments) => {
    const { parts } = await loadDownloadPlans('en', `#lecture=${tour}`);
    const { stage: texts } = await loadTexts('en');
    expect(
      parts.map((part) =>
        centralStepsOf(part)
          .map(({ id }) => id)
          .join(' '),
      ),
    ).toEqual(moments);
    for (const part of parts) {
      const frames = framesOfPost({ part, steps: centralStepsOf(part), texts, isClip: true }, FRAME_MS);
      expect.soft(frames.length * FRAME_MS, part.title).toBeLessThan(30_000);
      expect.soft(frames[0].animation, part.title).not.toBeNull();
    }
  },
);

test('a question for an operator is left out, along with its answer', async () => {
  const { key } = await postsOf('#lecture=tour-3', 'turn-timeout');
  expect(key.steps.at(-1)?.id).toBe('timing');
});

test('picture, GIF and alt text of Figure 8 show the harm, and say that a rule is off', async () => {
  const { key } = await postsOf('#lecture=tour-2', 'figure-8');
  const film = drawFilm({ ...key, steps: key.steps.filter(({ id }) => id === 'figure-8') }, FRAME_MS, '');
  const warning = en.stage.rulesOff(['commitOldTerm']);
  for (const svg of [drawNumberedPicture(key, '').svg, film.frame(film.count - 1)]) {
    expect(svg).toContain(`>${en.decisionCard.lost}<`);
    expect(svg.replace(/<desc>.*?<\/desc>|<[^>]*>/gs, '')).toMatch(matching(warning));
  }
  expect(altTextOf(key)).toMatch(matching(`\nStep ${ANY}: (${warning}`));
  expect(key.steps.filter(({ question }) => question?.turn)).toEqual([]);
});

test('a film tells each step, moves between them, and keeps one size', async () => {
  const { width, height, count, frame } = drawFilm((await postsOfText('')).key, FRAME_MS, '');
  const files = Array.from({ length: count }, (_, n) => frame(n));
  expect(files.filter((svg) => !svg.includes(`width="${width}" height="${height}"`))).toEqual([]);
  expect(files[0]).toContain('>S1 wins.<');
  expect(files.some((svg) => svg.includes(`>${en.stage.role.candidate}<`))).toBe(true);
  expect(files.at(-1)).toContain('<tspan font-weight="600">crashes</tspan>');
});

test('a post follows the figure lines of its text', async () => {
  const [usual, changed] = await Promise.all(['', 'figure ring, speed 2'].map((line) => postsOfText(line)));
  const moving = ({ whole }: typeof usual) => framesOfPost(whole, FRAME_MS).filter(({ animation }) => animation).length;
  expect(changed.key.steps.map(({ picture }) => picture?.arrangement)).toEqual(['ring', 'ring']);
  expect(moving(changed) / moving(usual)).toBeCloseTo(0.5, 1);
});

test('a film asks, and then gives the answer', async () => {
  const { whole } = await postsOfText('', '\n? Lost?\n- [ ] Yes\n- [x] No');
  const said = [...new Set(framesOfPost(whole, FRAME_MS).map(({ sentence }) => sentence))];
  expect(said.slice(-2)).toEqual(['Lost?\nA. Yes\nB. No', expect.stringMatching(/^Lost\?\n[^\n]*B\. No/)]);
});

test('only a scene with a rule off says so, in the words of its author', async () => {
  const options = 'label rule-off "Kein Raft"\nwithout election-restriction';
  const { count, frame } = drawFilm((await postsOfText(options, '\nscene\nservers 3\n> Raft.')).whole, FRAME_MS, '');
  expect([0, count - 1].map((n) => frame(n).includes('>Kein Raft<'))).toEqual([true, false]);
});

test.each(['en', 'zh'] as const)('the image and the GIF of Data centers time both writes in %s', async (language) => {
  const { stage } = await loadTexts(language);
  const { figure } = await EMBED_BUILDER_TEXTS.load(language);
  const { examples } = stage.sites;
  const { scenes } = lessonOrThrow(
    `${threeSites(examples)}\nelect S1\n${figure.sitesStory(examples[0], examples[1], examples[2])}`,
  );
  const { key } = await postsOf(`#lecture=own&run=${encodeAnyRun(scenes[0].run)}`, undefined, language);
  const stills = [...stillsOfPost(key), framesOfPost(key, FRAME_MS).at(-1)!];
  expect(stills.map((still) => describeInLines(still, { texts: stage }).join())).toEqual(
    [12, 70, 70].map((ms, i) =>
      expect.stringContaining(stage.verdicts.committedIn(i ? 'x←2' : 'x←1', ms * 1000).replace('\u00a0', ' ')),
    ),
  );
});

test('a picture for phones has one column that fits', async () => {
  const { key } = await postsOf('#lecture=tour', 'two-leaders');
  expect(drawNumberedPicture(key, '').width).toBeGreaterThan(2 * 360);
  expect(drawNumberedPicture({ ...key, width: 360 }, '').width).toBeLessThanOrEqual(360);
});

test.each([
  ['en', 'S1 当选。', zh.startup.stage.role.leader],
  ['zh', 'S1 wins.', en.stage.role.leader],
] as const)('on a page in %s, the labels beside “%s” are in its language', async (language, caption, leader) => {
  const { scenes } = lessonOrThrow(`servers 3\n> ${caption}\nelect S1\n> ${caption}\nwrite x←1 at S1`);
  const { key } = await postsOf(`#lecture=own&run=${encodeAnyRun(scenes[0].run)}`, undefined, language);
  expect(drawNumberedPicture(key, '').svg).toContain(`>${leader}<`);
});

test('a film holds a step longer for its labels, and the alt text has them', async () => {
  const label = 'It can no longer send heartbeats';
  const [plain, labeled] = await Promise.all(['', `\npoint at S1 "${label}"`].map((more) => postsOfText('', more)));
  const held = ({ key }: typeof plain) =>
    framesOfPost(key, FRAME_MS).filter(({ place, animation }) => place === 1 && animation === null).length * FRAME_MS;
  // Few people read more than 20 letters a second.
  expect(held(labeled) - held(plain)).toBeGreaterThanOrEqual(50 * label.length);
  expect(altTextOf(labeled.key)).toBe(`${altTextOf(plain.key)} The label on S1 says “${label}”.`);
  const inChinese = { ...labeled.key, texts: (await loadTexts('zh')).stage, keepsTexts: true };
  expect(altTextOf(inChinese)).toContain(label);
});
