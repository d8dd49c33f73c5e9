import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { decodeRun } from '../../engine/share/run-link';
import { createRaftRun } from '../../engine/sim';
import { storyOfLesson } from '../../steps/lesson-story';
import { createSlideStep } from '../plan/lecture-plan';
import { planOfStory } from '../plan/story-plan';
import { revealDeckHtml, withoutAnyNotes } from './reveal-deck';

const run = createRaftRun(7);
const step = createSlideStep(run, { at: 260_500, name: 'One' }, 0, 'Is 1 < 2 & "so"?', 'Ask <b>first</b>.\nThen wait.');

test('a slide has its words as text, the notes for the speaker, and the run at its instant', () => {
  const text = revealDeckHtml({ title: 'Raft </title>', steps: [step, { ...step, notes: '' }] }, 'zh-CN', true);
  expect(text).toContain('<html lang="zh-CN">');
  expect(text).toContain('<title>Raft &lt;/title&gt;</title>');
  expect(text).toContain('<h2>Is\u00a01 &lt; 2 &amp; &quot;so&quot;?</h2>');
  expect(text.match(/<aside class="notes">.*<\/aside>/g)).toEqual([
    '<aside class="notes">Ask &lt;b&gt;first&lt;/b&gt;.<br />Then wait.</aside>',
  ]);
  expect(text).toContain('src="pictures/02.png"');
  const fields = new URLSearchParams(
    /data-live="raftarium\/embed\.html#([^"]*)"/.exec(text)?.[1].replaceAll('&amp;', '&'),
  );
  const [time, shown] = [fields.get('t'), fields.get('run') ?? ''];
  expect(time).toBe('260.5');
  expect(decodeRun(shown)).toEqual({ ok: true, value: run });
});

test('slides without notes have none, not even in the runs of their clusters', () => {
  const marked = { ...run, bookmarks: [{ at: 0, name: '', caption: '', notes: 'Private' }] };
  const text = revealDeckHtml(withoutAnyNotes({ title: '', steps: [{ ...step, run: marked }] }), 'en', true);
  expect(text).not.toContain('Then wait');
  const shown = decodeRun(/[#;]run=([\w-]+)/.exec(text)?.[1] ?? '');
  expect(shown).toEqual({ ok: true, value: run });
});

test('without the program of the clusters, slides keep their pictures', () => {
  const text = revealDeckHtml({ title: '', steps: [step] }, 'en', false);
  expect(text).not.toContain('data-live="');
  expect(text).toContain('src="pictures/01.png"');
});

test('a question keeps its picture, which has the times that it asks about', () => {
  const text = revealDeckHtml({ title: '', steps: [{ ...step, isQuestion: true }, step] }, 'en', true);
  expect(text.match(/class="picture"( data-live)?/g)).toEqual(['class="picture"', 'class="picture" data-live']);
});

test('no question has a live cluster, which could play the answer', () => {
  expect(revealDeckHtml({ title: '', steps: [{ ...step, isQuestion: true }] }, 'en', true)).not.toContain(
    'data-live="',
  );
});

test.each(['? Who wins?', '> Look.\npredict Who wins?'])(
  'an answer stands below its question: %j',
  async (question) => {
    const lesson = compileLesson(`servers 3\n${question}\n- [x] S1\n- [ ] S2\n> It has the votes.\nelect S1`);
    if (!lesson.ok) throw new Error('faulty');
    const html = revealDeckHtml(await planOfStory(storyOfLesson(lesson.value), 'en', ''), 'en', false);
    expect(html.split('<section>').at(-1)).toMatch(/<h3>Who wins\?.*A\. S1.*<h2>It has the votes/s);
  },
);
