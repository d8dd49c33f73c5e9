import { expect, test } from 'vitest';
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
