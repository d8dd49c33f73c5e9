/** Speaker notes, grading guides, and comments must never appear in anything that's exported for an audience. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { addressOfScenario } from '../../activities/editor/useEditorText';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { createLecture, encodeLecture, withoutSpeakerNotes } from '../../engine/share/lecture-file';
import { assert } from '../../engine/utils';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import markdownItRaftarium from '../../markdown/markdown-it';
import remarkRaftarium from '../../markdown/remark';
import { parseLectureAddress } from '../../presenting/lecture-address';
import { parseProjectedRunState, projectionOf, writeLook } from '../../presenting/phone-mirroring';
import { lectureStepOfRun } from '../../presenting/plan/create-lecture-steps';
import { loadLecturePlan } from '../../presenting/plan/load-plan';
import { FIGURE_CODE_KINDS, figureCode } from '../../presenting/share/figure-code';
import { revealDeckHtml, withoutAnyNotes } from '../../presenting/slides/reveal-deck';
import { currentHash, hideNotes, replaceUrl, shareableUrl } from '../../store/address/url-writer';
import { preloadForAddress } from '../../store/loading/preload-for-address';
import { editorAddress } from '../../store/route';
import { runsOf } from '../seeded-sample';
import { BOOKMARKED_RUN, NOTED_LECTURE, NOTED_LESSON, withLinksOpened as opened, SECRET } from './marked-notes';

const texts = loadAllTextsSync('en');

const oneOf = (...choices: string[]) => fc.constantFrom(...choices);
const joined = (...pieces: fc.Arbitrary<string>[]) => fc.tuple(...pieces).map((all) => all.join(''));
const indent = oneOf('', '  ', '\t', '\u3000', '\u200b', '\ufeff ');
const listMark = oneOf('', '- ', '-', '* ', '+ ', '• ', '\uf0b7\t', 'o\t', '— ', '1. ', '12) ', '(a) ', '（3）', '2、');
const secretLine = joined(
  indent,
  listMark,
  oneOf('note', 'Note', 'marking', 'MARKING', '备注', '评分'),
  oneOf(' ', ': ', ':', '：', '\t', '\u00a0', ''),
  oneOf(SECRET, `3 ${SECRET}`, `答案是 ${SECRET}。`, `S1: ${SECRET}, 1 | 2`),
);
const stepLine = joined(indent, listMark, oneOf('> ', '＞', '》', '» ', '\\> '), oneOf('One.', '一。'));
const lessonText = fc
  .tuple(
    oneOf('servers 3', '3 个节点', 'servers 3\n> Zero.\nscene\nservers 3'),
    stepLine,
    oneOf('', 'predict Who?\n- [x] S1\n- [ ] S2', 'S1 times out', '## Part'),
    secretLine,
    oneOf('\n', '\r\n', '\r', '\u2028'),
  )
  .map(([table, step, between, secret, end]) => [table, step, between, secret, '> Two.'].join(end));

async function outletsOf(lesson: Lesson): Promise<Record<string, unknown>> {
  const { text } = lesson;
  const run = encodeAnyRun(lesson.scenes[0].run);
  const address = parseLectureAddress(`#lecture=own&run=${run}`);
  const loaded = address && (await loadLecturePlan(address, texts, { decodeRun: decodeAnyRun }));
  assert(loaded !== null, 'it is a lecture');
  const { plan } = loaded;
  const tree = { type: 'root', children: [{ type: 'code', lang: 'raft', value: text }] };
  remarkRaftarium()(tree);
  const md = { renderer: { rules: { fence: (..._: unknown[]): unknown => '' } } };
  markdownItRaftarium(md);
  const [saved] = withoutSpeakerNotes(createLecture('', [{ type: 'run', at: 0, run }]), () => true).steps;
  return {
    link: opened(addressOfScenario(text, lesson, true)),
    lecture: saved.type === 'run' && decodeAnyRun(saved.run),
    remark: tree,
    markdownIt: md.renderer.rules.fence([{ info: 'raft', content: text, map: [0, 1] }], 0, {}, {}),
    figures: FIGURE_CODE_KINDS.map((kind) =>
      figureCode(kind, { text, base: '', language: 'en', sandbox: true, height: 300 }),
    ),
    deck: opened(revealDeckHtml(withoutAnyNotes(plan), 'en', true)),
    urlsOfDeckWithNotes: opened(revealDeckHtml(plan, 'en', true).replace(/<aside class="notes">.*<\/aside>/g, '')),
    addedMoment: opened(`#run=${lectureStepOfRun(lesson.scenes[0].run, 0).run}`),
    phones: await Promise.all(
      plan.steps.map(async (step) => parseProjectedRunState(await writeLook(projectionOf(step, plan.steps)))),
    ),
  };
}

test('a secret in any spelling reaches no outlet', async () => {
  await fc.assert(
    fc.property(lessonText, async (text) => {
      const lesson = compileLesson(text);
      fc.pre(lesson.ok);
      const steps = lesson.value.scenes.flatMap((scene) => scene.steps);
      fc.pre(JSON.stringify(steps.map(({ note, teaching }) => [note, teaching?.marking])).includes(SECRET));
      expect(opened(addressOfScenario(text, lesson.value))).toContain(SECRET);
      const leaks = Object.entries(await outletsOf(lesson.value)).filter(([, given]) =>
        JSON.stringify(given).includes(SECRET),
      );
      expect(leaks.map(([outlet]) => outlet)).toEqual([]);
    }),
    { numRuns: runsOf(160) },
  );
});

test.each(['//', '// note', '//备注', '、、', '／／', '  /// - Note', '#'])(
  'a comment that starts with %j reaches no outlet',
  async (start) => {
    const lesson = compileLesson(
      `# Title\n${start} ${SECRET}\nservers 3 // ${SECRET}\n> One.\n${start} ${SECRET}\ncrash S1 # ${SECRET}`,
    );
    assert(lesson.ok, 'it is a lesson');
    expect(JSON.stringify(await outletsOf(lesson.value))).not.toContain(SECRET);
  },
);

const MISTYPED = `servers 3\n> One.\nnotes: ${SECRET}`;

test.each([`servers 3\n- note: ${SECRET}\n> One.`, MISTYPED, `servers 3\n> One.\n${SECRET}`])(
  'the link of %j, which doesn’t parse, is empty',
  (text) => expect(addressOfScenario(text, null, true)).toBe(editorAddress('')),
);

test('a text that only fails to play has a link, without its notes', () => {
  const text = 'servers 3\n> One.\nwrite x=1\n';
  expect(compileLesson(text).ok).toBe(false);
  expect(addressOfScenario(`${text}note ${SECRET}`, null, true)).toBe(editorAddress(text));
});

const commented = compileLesson(`servers 3 // ${SECRET}`);
const lesson = compileLesson(NOTED_LESSON);
const [bookmarked, written] = [BOOKMARKED_RUN, lesson.ok ? lesson.value.scenes[0].run : BOOKMARKED_RUN].map(
  encodeAnyRun,
);

test.each([
  ['the sandbox', `#run=${bookmarked}&t=5`],
  ['the embed builder', `#embed&run=${bookmarked}`],
  ['a lesson', `#example&run=${written}`],
  ['a lesson with an error', editorAddress(`${NOTED_LESSON}oops`)],
  ['a lesson with a mistyped note', editorAddress(MISTYPED)],
  ['a lesson with a comment', `#example&run=${commented.ok && encodeAnyRun(commented.value.scenes[0].run)}`],
  [
    'a lecture with a mistyped note',
    `#lecture=named&steps=${encodeLecture(createLecture('', [{ type: 'scenario', text: MISTYPED }]))}`,
  ],
  ['a changed slide', `#lecture=own&run=${written}&cue=1&now=${written}`],
  ['a handout', `#handout=named&steps=${encodeLecture(NOTED_LECTURE)}`],
  ['an exercise sheet', `#sheet=none&lecture=own&run=${written}`],
])('%s keeps its notes, but its address bar and its link don’t show them', async (_, hash) => {
  expect([lesson.ok, opened(hash)]).toEqual([true, expect.stringContaining(SECRET)]);
  await preloadForAddress(hash);
  for (const write of [hideNotes, () => replaceUrl(hash)]) {
    window.history.replaceState(null, '', hash);
    write();
    expect(opened(window.location.href + shareableUrl(hash))).not.toContain(SECRET);
    expect(currentHash()).toBe(hash);
  }
  window.history.replaceState(null, '', '#');
});
