/**
 * Describes a decision as a question and the facts that it depends on, such as a message's fields and the server's
 * persistent state.
 */

import {
  type JudgedLevelDecision,
  type PendingLevelDecision,
  ruleBehindDecision,
} from '../../content/levels/judge-decisions';
import { USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import type { MistakeConsequence } from '../../content/levels/mistake-consequences';
import { entryAt, type Log, type LogIndex } from '../../engine/cluster-model';
import type { ExplanationTexts, LevelTexts, Texts } from '../../i18n';

export interface DecisionPromptContent {
  readonly question: string;
  readonly head: readonly string[] | null;
  readonly rows: readonly (readonly string[])[];
  readonly note: string | null;
}

export function decisionPromptContent(
  due: PendingLevelDecision,
  words: LevelTexts,
  { common }: Pick<Texts, 'common'>,
): DecisionPromptContent {
  const { facts, ask } = words;
  const { disk, server } = due;
  const { log } = disk;
  const termAt = (at: Log, index: LogIndex) => {
    const entry = entryAt(at, index);
    return entry === null ? facts.none : facts.ofTerm(entry.term);
  };
  switch (due.decision) {
    case 'grantVote': {
      const { from, term, lastLogIndex, lastLogTerm } = due.message;
      return {
        question: ask.grantVote(from, term),
        head: ['', common.server(from), facts.disk],
        rows: [
          [facts.term, String(term), String(disk.currentTerm)],
          [facts.last, facts.entry(lastLogIndex, lastLogTerm), facts.entry(log.index, log.term)],
          [facts.vote, '', voted(due, words)],
        ],
        note: null,
      };
    }
    case 'acceptEntries':
    case 'keepEntries': {
      const { from, term, prevLogIndex, prevLogTerm, entries } = due.message;
      const last = prevLogIndex + entries.length;
      const end = due.decision === 'keepEntries' ? Math.max(last, log.index) : last;
      const indexes = Array.from({ length: end - prevLogIndex + 1 }, (_, i) => prevLogIndex + i).filter(Boolean);
      const sent = (index: LogIndex) => {
        if (index === prevLogIndex) return facts.ofTerm(prevLogTerm);
        return index > last ? '' : facts.ofTerm(entries[index - prevLogIndex - 1].term);
      };
      return {
        question: ask[due.decision](from, prevLogIndex + 1, last),
        head: ['', common.server(from), facts.disk],
        rows: [
          [facts.term, String(term), String(disk.currentTerm)],
          ...indexes.map((index) => [
            (index === prevLogIndex ? facts.before : facts.index)(index),
            sent(index),
            termAt(log, index),
          ]),
        ],
        note: null,
      };
    }
    case 'commitEntries': {
      const { commitIndex, configuration } = server;
      const open = Array.from({ length: log.index - commitIndex }, (_, i) => commitIndex + 1 + i);
      return {
        question: ask.commitEntries(disk.currentTerm),
        head: [facts.entries, facts.term, facts.confirmed],
        rows: open.map((index) => [
          String(index),
          String(entryAt(log, index)?.term),
          common.servers(confirming(due, index)),
        ]),
        note: facts.voters(configuration.voters, configuration.next),
      };
    }
    case 'countVotes':
      return {
        question: ask.countVotes([...server.votesGranted].sort((a, b) => a - b)),
        head: null,
        rows: [],
        note: facts.voters(server.configuration.voters, server.configuration.next),
      };
    case 'standForElection':
      return {
        question: ask.standForElection,
        head: null,
        rows: [
          [facts.term, String(disk.currentTerm)],
          [facts.vote, voted(due, words)],
        ],
        note: null,
      };
  }
}

const voted = ({ disk }: PendingLevelDecision, { facts }: LevelTexts): string =>
  disk.votedFor === null ? facts.none : facts.voted(disk.votedFor, disk.currentTerm);

/** Converts the table to lines of text, for slides and screen readers. */
export function decisionPromptLines(
  { head, rows, note }: DecisionPromptContent,
  { common }: Pick<Texts, 'common'>,
): readonly string[] {
  const said = (parts: readonly (readonly [name: string, cell: string])[]) =>
    parts.flatMap(([name, cell]) => (cell === '' ? [] : [`${name} ${cell}`])).join(' · ');
  const notes = note === null ? [] : [note];
  if (head === null) return [said(rows.map(([name, cell]) => [name, cell])), ...notes].filter((line) => line !== '');
  if (head[0] !== '') return [...rows.map((row) => said(row.map((cell, i) => [head[i], cell]))), ...notes];
  return head.slice(1).map((who, i) => common.labeled(who, said(rows.map(([name, ...cells]) => [name, cells[i]]))));
}

/** The label of an answer's button. */
export function decisionAnswerText(
  { decision, disk, server }: PendingLevelDecision,
  answer: unknown,
  { answers }: LevelTexts,
): string {
  if (decision === 'keepEntries') return answers.keepEntries(answer as LogIndex, answer === disk.log.index);
  if (decision === 'commitEntries')
    return answers.commitEntries(answer as LogIndex, (answer as LogIndex) > server.commitIndex);
  return answers[decision][answer === true ? 0 : 1];
}

/** What the reader did, as a sentence. */
export function judgedDecisionText({ due, answer }: JudgedLevelDecision, { did }: LevelTexts): string {
  const from = due.message?.from ?? USER_PLAYED_SERVER_ID;
  if (due.decision === 'keepEntries') return did.keepEntries(answer as LogIndex);
  if (due.decision === 'commitEntries')
    return did.commitEntries(answer as LogIndex, (answer as LogIndex) > due.server.commitIndex);
  return did[due.decision](answer as boolean, from);
}

/** Describes the mistake in a wrong answer. Returns undefined if there's no text for it. */
function mistakeIn({ due, answer }: JudgedLevelDecision, { because }: LevelTexts): string | undefined {
  if (due.decision === 'commitEntries' && Number(answer) < due.raftAnswer.answer) return because.notCommitted;
  return because[ruleBehindDecision(due) as keyof LevelTexts['because']];
}

/** Describes the mistake in a wrong answer, or else the rule that calls for the correct one. */
export function decisionReasonText(made: JudgedLevelDecision, words: LevelTexts, { rules }: ExplanationTexts): string {
  const mistake = made.isRight ? undefined : mistakeIn(made, words);
  return mistake === undefined ? rules[ruleBehindDecision(made.due)].neutral : words.mistake(mistake);
}

/** The consequence of a wrong decision, and the mistake behind it. */
export function mistakeConsequenceText(harm: MistakeConsequence, made: JudgedLevelDecision, words: LevelTexts): string {
  const because = mistakeIn(made, words) ?? '';
  switch (harm.type) {
    case 'broken': {
      const { property, servers, proof } = harm.violation;
      const { term, index } = proof[proof.length - 1];
      return words.harm[property as 'electionSafety'](because, { servers, term, index });
    }
    case 'leader':
      return words.harm.leader(because, harm.server, harm);
    case 'none':
      return words.harm.none(because);
    default:
      return words.harm[harm.type](because, harm.index, harm);
  }
}

/** The facts that the reader's server knows but the picture doesn't show. */
export function undrawnFactsOf(due: PendingLevelDecision, { facts, known }: LevelTexts): readonly string[] {
  const { disk, server } = due;
  const { voters, next } = server.configuration;
  switch (due.decision) {
    case 'grantVote':
      return disk.votedFor === null ? [] : [known.vote(disk.votedFor, disk.currentTerm)];
    case 'acceptEntries':
    case 'keepEntries':
      return due.message.term < disk.currentTerm ? [known.message(due.message.term)] : [];
    case 'commitEntries':
      return next === null ? [] : [facts.voters(voters, next)];
    default:
      return [];
  }
}

const confirming = ({ server }: PendingLevelDecision, index: LogIndex): number[] =>
  server.matchIndex.flatMap((match, id) => (id > 0 && match >= index ? [id] : []));
