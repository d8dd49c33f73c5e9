import { bugFaq } from './bugs';
import { clientFaq } from './clients';
import { electionFaq } from './elections';
import type { FaqQuestion, FaqTopic } from './faq-types';
import { logFaq } from './logs';
import { majorityFaq } from './majorities';
import { membershipFaq } from './members';
import { raftPaperFaq } from './paper';
import { operatorFaq } from './practice';
import { generalRaftFaq } from './raft';

/** All questions, in the order of the page. */
export const FAQ_TOPICS: readonly FaqTopic[] = [
  generalRaftFaq,
  majorityFaq,
  electionFaq,
  logFaq,
  clientFaq,
  membershipFaq,
  raftPaperFaq,
  operatorFaq,
  bugFaq,
];

export const FAQ_QUESTIONS: readonly FaqQuestion[] = FAQ_TOPICS.flatMap(({ questions }) => questions);

export function findFaqQuestion(id: string): FaqQuestion | null {
  return FAQ_QUESTIONS.find((question) => question.id === id) ?? null;
}
