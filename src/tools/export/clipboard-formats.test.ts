import { expect, test } from 'vitest';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { createRaftRun, withBookmarks } from '../../engine/sim';
import { CLIPBOARD_FORMATS, formatForClipboard } from './clipboard-formats';

const parts = {
  address: 'https://host/raft/#run=AQHQ-_Bj&t=600.5',
  title: 'Figure 8 "unsafe" <b>, at 600 ms',
  sentence: 'S1 holds [three] votes.',
  description: ['S1 leads term 4.'],
};

test('every kind of copy leads to the same run and instant', () => {
  for (const kind of CLIPBOARD_FORMATS) {
    const text = formatForClipboard(kind, parts);
    expect(text).toContain('AQHQ-_Bj');
    expect(text).toContain('t=600.5');
  }
});

test('the frame uses the embed page, and its title is escaped', () => {
  const text = formatForClipboard('iframe', parts);
  expect(text).toContain('src="https://host/raft/embed.html#t=600.5&amp;run=AQHQ-_Bj"');
  expect(text).toContain('title="Figure 8 &quot;unsafe&quot; &lt;b&gt;, at 600 ms"');
  expect(text).toContain('min-height:');
});

test('a scenario that is known by its name keeps it', () => {
  const address = 'https://host/raft/#protocol=paxos&scenario=duel&t=132.5&view=diagram';
  expect(formatForClipboard('iframe', { ...parts, address })).toContain(
    'src="https://host/raft/embed.html#protocol=paxos&amp;scenario=duel&amp;t=132.5"',
  );
});

test('Markdown is escaped', () => {
  expect(formatForClipboard('markdown', parts)).toBe(
    '[Figure 8 "unsafe" \\<b\\>, at 600 ms](https://host/raft/#run=AQHQ-_Bj&t=600.5)\n\n> S1 holds \\[three\\] votes.',
  );
});

test('the text says what happened and describes the cluster', () => {
  expect(formatForClipboard('text', parts).split('\n')).toEqual([
    parts.title,
    parts.sentence,
    'S1 leads term 4.',
    parts.address,
  ]);
});

test('a frame keeps the captions of bookmarks, but not the notes', () => {
  const linkWith = (notes: string) =>
    encodeAnyRun(withBookmarks(createRaftRun(1), [{ at: 0, name: '', caption: 'Look', notes }]));
  const address = `https://host/#run=${linkWith('Ask the back row')}`;
  expect(formatForClipboard('iframe', { ...parts, address })).toContain(`;run=${linkWith('')}"`);
});
