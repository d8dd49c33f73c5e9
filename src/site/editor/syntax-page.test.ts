import { expect, test } from 'vitest';
import { compileLesson, notesOfLesson, parseLesson } from '../../engine/scenario-text';
import { simulateRaftRun } from '../../engine/sim';
import { syntaxReferenceTexts as en } from '../../i18n/en/scenario-text/syntax-reference';
import { syntaxReferenceTexts as zh } from '../../i18n/zh/scenario-text/syntax-reference';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { SYNTAX_PAGE } from './syntax-page';

const EXAMPLES = [...SYNTAX_PAGE.matchAll(/```raft\n(.+?)\n```/gs)].map(([, text]) => text);

test('the page has at most 1,200 words, counting every symbol that stands alone', () =>
  expect(SYNTAX_PAGE.match(/\S+/g)?.length).toBeLessThanOrEqual(1200));

test('the page has no sections, which llms.txt reserves for lists of links', () =>
  expect(SYNTAX_PAGE).not.toMatch(/^## /m));

/** What each caption claims, for each example. */
const CLAIMS = [
  [{ roles: 'c1 f1 c1 f1', votes: '1 1 3 3' }, { roles: 'l2 f2 f2 f2' }],
  [
    { words: '1 / 1 / - / - / -', commits: '0 0 0 0 0' },
    { roles: 'l1 f1 l2 f2 f2', values: '- - 2 - -' },
    { roles: 'f2 f2 l2 f2 f2', words: '2 / 2 / 2 / 2 / 2' },
  ],
  [{ roles: 'c3 f3 f3', votes: '1 - -' }, { roles: 'f4 l4 f4' }, { terms: '124 124 124' }],
  [
    { commits: '1 0 0', answers: '?' },
    { roles: 'down l2 f2', values: expect.stringMatching(/^- 1 /), answers: '1' },
  ],
  [{ roles: 'l1 f1 c5' }, { roles: 'f5 f1 c5' }],
];

test('every example has claims', () => expect(EXAMPLES).toHaveLength(CLAIMS.length));

test.for(EXAMPLES.map((text, i) => [text.split('\n')[0], text, i] as const))(
  '%s does what its captions say, without a note',
  ([, text, i]) => {
    const lesson = lessonOrThrow(text);
    const [{ run, steps }] = lesson.scenes;
    const facts = steps.map(({ at }) => ({
      ...clusterFacts(run, at),
      votes: simulateRaftRun(run, at)
        .hosts.map(({ server }) => server.votedFor ?? '-')
        .join(' '),
    }));
    expect(facts).toMatchObject(CLAIMS[i]);
    expect(notesOfLesson(lesson, {})).toEqual([]);
  },
);

test.for([
  [en, 'servers 5', 'write x=1 at S1'],
  [zh, '甲：\n乙：\n丙：', '向 甲 写入 x=1'],
] as const)('the reference shows only lines that can be read, case %#', ([texts, servers, write]) => {
  const [[count], [table], ...actions] = texts.lines;
  for (const text of [...count.split('\n'), table]) expect(compileLesson(text), text).toMatchObject({ ok: true });
  const suffixed = texts.suffixes.flatMap(([lines]) => lines.split('\n').map((suffix) => write + suffix));
  for (const text of [...actions.map(([lines]) => lines), ...suffixed])
    expect(parseLesson(`${servers}\n${text}`), text).toMatchObject({ ok: true });
});
