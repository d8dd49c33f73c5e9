/** The topics that a reader of the tours can answer questions about. */

import { type ChapterStepRef, chapterStepRef as step } from './faq/faq-types';

export interface CoreTopic {
  readonly id: 'elections' | 'logs' | 'safety' | 'clients' | 'growth';
  /** The challenges that a reader can solve from the tours without guessing, each with the step that teaches it. */
  readonly challenges: Readonly<Record<string, ChapterStepRef>>;
}

export const CORE_TOPICS: readonly CoreTopic[] = [
  {
    id: 'elections',
    challenges: {
      'four-or-five': step('tour', 'available'),
      'first-candidate': step('tour', 'first'),
      'short-log': step('tour', 'refused'),
      'long-log': step('tour-2', 'last-term'),
      'forgotten-vote': step('tour-2', 'two-leaders'),
      'slow-votes': step('tour-3', 'too-short'),
    },
  },
  {
    id: 'logs',
    challenges: {
      'whose-answer': step('tour', 'enough'),
      healing: step('tour', 'overwritten'),
      'legal-logs': step('tour-2', 'chain'),
      'possible-followers': step('tour-2', 'log-matching'),
      'wrong-next-index': step('tour-2', 'steps-back'),
      'repeated-network': step('tour-2', 'turn-delete-2-answer'),
    },
  },
  {
    id: 'safety',
    challenges: {
      'figure-8': step('tour-2', 'own-term'),
      'safe-to-apply': step('tour-2', 'figure-8'),
      'silent-leader': step('tour-2', 'no-op'),
      'deposed-leader': step('tour-2', 'late-commit'),
      'lost-tail': step('tour-2', 'log-lost'),
    },
  },
  {
    id: 'clients',
    challenges: {
      twice: step('tour-3', 'answer-lost'),
      'same-number': step('tour-3', 'once'),
      'stale-read': step('tour-3', 'stale'),
      'safe-read': step('tour-3', 'read-own-term'),
    },
  },
  { id: 'growth', challenges: { 'snapshot-gap': step('tour-3', 'install'), 'joint-majority': step('tour-3', 'both') } },
];

export const CORE_CHALLENGE_IDS: readonly string[] = CORE_TOPICS.flatMap(({ challenges }) => Object.keys(challenges));

export const coreTopicOf = (challenge: string): CoreTopic | undefined =>
  CORE_TOPICS.find(({ challenges }) => challenge in challenges);
