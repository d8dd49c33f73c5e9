import { expect, test } from 'vitest';
import * as links from '../../engine/protocols/run-link';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { levelTexts } from '../../i18n/en/site/levels';
import { classPollTexts } from '../../i18n/en/teaching/class-poll';
import type { LinkCodec } from '../../player/store';
import { readableAnswersCsv } from './answers-csv';

test('answers are saved with their words, and whether they are right', async () => {
  const rows = ['question,round,phone,answer', 'first-candidate.1,1,7,3|1', 's4-grantvote-158.1,1,2,1', ''];
  const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en') };
  const table = await readableAnswersCsv(rows.join('\r\n'), words, links as unknown as LinkCodec);
  const question = '"S3 led term 1 and has just crashed. Who becomes a candidate first, and does it win?"';
  expect(table.slice(1).split('\r\n')).toEqual([
    'Question,Vote,Phone,Part,Answer,Right',
    `${question},1,7,First candidate,S4,no`,
    `${question},1,7,Wins that election,Yes,yes`,
    'You are the cluster,1,2,S4,Vote for it,',
    '',
  ]);
});
