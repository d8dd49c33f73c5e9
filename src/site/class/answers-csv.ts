/** Turns a class's answers into a readable table, because the server only knows the indexes of the chosen options. */
import { csvFormatRow, csvParseRows } from 'd3';
import { type ClassPollTexts, formatInstant, LEVEL_TEXTS, type LevelTexts, type Texts } from '../../i18n';
import { createLectureStepLoader } from '../../presenting/plan/custom-lecture-plan';
import { challengeOfPoll } from '../../presenting/poll';
import type { PollCounts } from '../../presenting/sync/class-messages';
import { loadClassAnswers } from '../../presenting/sync/lecturer-client';
import { importLinkCodec, type LinkCodec } from '../../store';
import { downloadBlobWithSafeName } from '../../ui/download';

export async function downloadClassAnswers(
  key: string,
  { words, texts, wordings }: Omit<AnswerTexts, 'levels'>,
): Promise<void> {
  const levels = await LEVEL_TEXTS.load(texts.language);
  const table = await readableAnswersCsv(
    await loadClassAnswers(key),
    { words, levels, texts, wordings },
    await importLinkCodec(),
  );
  const now = new Date();
  const date = [now.getFullYear(), now.getMonth() + 1, now.getDate()].map((part) => String(part).padStart(2, '0'));
  downloadBlobWithSafeName(new Blob([table], { type: 'text/csv' }), [words.desk.title, ...date].join('-'), 'csv');
}

/** Escapes text that starts like a formula, or a spreadsheet would evaluate it. */
const cell = (text: string): string => text.replaceAll('\u00a0', ' ').replace(/^(?=[=+@\t-])/, "'");

interface AnswerTexts {
  readonly words: ClassPollTexts;
  readonly levels: LevelTexts;
  readonly texts: Texts;
  readonly wordings?: PollCounts['wordings'];
}

/** The yes-or-no decisions that groups make as servers. */
const DECISIONS = ['standForElection', 'grantVote', 'countVotes', 'acceptEntries'] as const;

/** The Question, Part, Answer, and Right columns of a group's decision. `name` is a poll ID that starts with `pollPrefixOf`. */
function groupRow(name: string, chosen: string, { words, levels, texts }: AnswerTexts): readonly string[] {
  const [server, asked, at, indexes = ''] = name.split('-');
  const place = Number(chosen) - 1;
  const decision = DECISIONS.find((id) => id.toLowerCase() === asked);
  // The first option is always the current commit index. Older class files don't record the others.
  const index = indexes.split('i').at(place + 1);
  const commit = index === undefined && place > 0 ? '?' : levels.answers.commitEntries(Number(index), place > 0);
  const answer = decision ? levels.answers[decision][place] : commit;
  // Older class files don't record Raft's answer.
  const right = /-r(\d+)-/.exec(name)?.[1];
  return [
    texts.common.labeled(words.groups.title, formatInstant(Number(at))),
    texts.common.server(Number(server.slice(1))),
    answer,
    right === undefined ? '' : right === chosen ? words.columns.yes : words.columns.no,
  ];
}

/** @param csv the output of `ClassRoomModel.csv` on the server */
export async function readableAnswersCsv(csv: string, all: AnswerTexts, links: LinkCodec): Promise<string> {
  const { words, texts, wordings = {} } = all;
  const load = createLectureStepLoader({ texts, links });
  const rows = csvParseRows(csv).slice(1);
  const names = [...new Set(rows.map(([name]) => name))];
  const steps = await Promise.all(
    names.map(async (name) => {
      if (Object.hasOwn(wordings, name)) {
        const { text, choices, answer = [] } = wordings[name];
        return { sentence: { text: text }, poll: { parts: [{ label: '', choices, answer }] } };
      }
      return (await load({ type: 'challenge', ...challengeOfPoll(name) }, 0)).at(0);
    }),
  );
  const { columns } = words;
  // Questions with the same text are numbered in the order in which they were asked.
  const titleOf = (name: string, text: string) => {
    const same = names.filter((_, i) => steps[i]?.sentence.text === text);
    return same.length > 1 ? `${text} (${same.indexOf(name) + 1})` : text;
  };
  const table = rows.flatMap(([name, round, phone, answer, sitting]) => {
    const step = steps[names.indexOf(name)];
    return answer.split('|').map((chosen, i) => {
      const part = step?.poll?.parts[i];
      if (step === undefined || part === undefined) {
        const [title, ...rest] = groupRow(name, chosen, all);
        return [title, round, phone, ...rest, sitting];
      }
      const places = chosen === '' ? [] : chosen.split(' ').map((place) => Number(place) - 1);
      const isRight = places.length === part.answer.length && places.every((place) => part.answer.includes(place));
      const said = places.map((place) => part.choices[place]).join(' · ');
      // A custom question may have no right answer, and older class files have only the answers that were revealed.
      const isOpen = Object.hasOwn(wordings, name) && part.answer.length === 0;
      return [
        titleOf(name, step.sentence.text),
        round,
        phone,
        part.label,
        said,
        isOpen ? '' : isRight ? columns.yes : columns.no,
        sitting,
      ];
    });
  });
  const head = [
    columns.question,
    columns.vote,
    columns.phone,
    columns.part,
    columns.answer,
    columns.isRight,
    columns.sitting,
  ];
  // Excel needs the byte order mark to read UTF-8.
  return `\ufeff${[head, ...table].map((row) => csvFormatRow(row.map(cell))).join('\r\n')}\r\n`;
}
