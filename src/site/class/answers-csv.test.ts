import { csvFormatValue } from 'd3';
import { expect, test } from 'vitest';
import { ClassRoomModel } from '../../class-server/class-room';
import type { PendingLevelDecision } from '../../content/levels/judge-decisions';
import * as links from '../../engine/protocols/run-link';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { levelTexts } from '../../i18n/en/site/levels';
import { classPollTexts } from '../../i18n/en/teaching/class-poll';
import type { LinkCodec } from '../../store';
import { en } from '../../testing/wording';
import { readableAnswersCsv } from './answers-csv';
import { pollPrefixOf } from './class-role-play';

const { columns } = en.classPoll;
const { ask, parts } = en.electionsChallenges['first-candidate'];

test('answers are saved with their words, and whether they are right', async () => {
  const rows = [
    'question,round,phone,answer,class',
    'first-candidate.1,1,7,3|1,1',
    's4-grantvote-158000-17.1,1,2,1,2',
    '',
  ];
  const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en') };
  const table = await readableAnswersCsv(rows.join('\r\n'), words, links as unknown as LinkCodec);
  const question = csvFormatValue(ask.ask.replace('{leader}', 'S3'));
  expect(table.slice(1).split('\r\n')).toEqual([
    [
      columns.question,
      columns.vote,
      columns.phone,
      columns.part,
      columns.answer,
      columns.isRight,
      columns.sitting,
    ].join(),
    `${question},1,7,${parts.first},S4,${columns.no},1`,
    `${question},1,7,${parts.wins},${en.challenges.choices.yes},${columns.yes},1`,
    `${en.classPoll.groups.title}: 158 ms,1,2,S4,${en.levels.answers.grantVote[0]},,2`,
    '',
  ]);
});

test('a question of the lecturer’s own is named by its words, which stay text', async () => {
  const room = new ClassRoomModel();
  const wording = { text: '=1+1, or "two"?', choices: ['@home', 'No'], isMultiple: false };
  const ask = (isShown: boolean, told = {}) => {
    const question = {
      id: 'own-a-1.1',
      parts: [2],
      round: 1,
      isOpen: !isShown,
      isShown,
      wording: { ...wording, ...told },
    };
    return room.applyEvent({ type: 'steer', steering: { question, look: null } });
  };
  const saved = async () => {
    const { wordings } = room.count();
    const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en'), wordings };
    return (await readableAnswersCsv(room.csv(), words, links as unknown as LinkCodec)).split('\r\n')[1];
  };
  room.applyEvent({ type: 'join', phone: 'a', connection: 'a', server: 0 });
  expect([ask(false, { choices: ['one'] }), ask(true, { answer: [2] }), ask(false)]).toEqual([false, false, true]);
  room.applyEvent({ type: 'vote', phone: 'a', ballot: [[0]] });
  expect(await saved()).toBe(`"'=1+1, or ""two""?",1,1,,'@home,,1`);
  // The answer grades the votes even if it's never shown, and until then the phones don't get it.
  ask(false, { answer: [1] });
  expect(JSON.stringify(room.steering)).not.toContain('"answer"');
  expect(await saved()).toBe(`"'=1+1, or ""two""?",1,1,,'@home,no,1`);
});

test('two questions of the same words are told apart', async () => {
  const wording = { text: 'Do you commit it?', choices: ['Yes', 'No'], isMultiple: false };
  const wordings = { 'own-a-1.1': wording, 'own-b-1.1': wording };
  const rows = ['question,round,phone,answer,class', 'own-a-1.1,1,1,1,1', 'own-b-1.1,1,1,2,1', ''];
  const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en'), wordings };
  const table = await readableAnswersCsv(rows.join('\r\n'), words, links as unknown as LinkCodec);
  expect(table.split('\r\n').slice(1, 3)).toEqual([
    'Do you commit it? (1),1,1,,Yes,,1',
    'Do you commit it? (2),1,1,,No,,1',
  ]);
});

test('a group’s decision to commit is saved as its words, and graded', async () => {
  const id = `${pollPrefixOf({ by: 3, decision: 'commitEntries', at: 9, choices: [0, 1, 4], raftAnswer: { answer: 1 } } as unknown as PendingLevelDecision)}17.1`;
  const rows = ['question,round,phone,answer,class', ...[1, 2, 3].map((place) => `${id},1,1,${place},1`), ''];
  const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en') };
  const table = await readableAnswersCsv(rows.join('\r\n'), words, links as unknown as LinkCodec);
  const answers = table
    .split('\r\n')
    .slice(1, -1)
    .map((row) => row.split(',').slice(4, 6).join());
  expect(answers).toEqual(['Nothing new yet,no', 'Commit up to entry 1,yes', 'Commit up to entry 4,no']);
});

test('a challenge that was asked twice is saved with its words both times', async () => {
  const rows = ['question,round,phone,answer,class', 'first-candidate.1,1,7,3|1,1', 'first-candidate--2.1,1,7,3|1,1'];
  const words = { words: classPollTexts, levels: levelTexts, texts: loadAllTextsSync('en') };
  const table = await readableAnswersCsv(rows.join('\r\n'), words, links as unknown as LinkCodec);
  for (const time of [1, 2]) expect(table).toContain(`${ask.ask.replace('{leader}', 'S3')} (${time})`);
});
