/** Explanations of why something happened. */

import { serverName } from '../../server-display-names';
import { commonPhrases } from '../core/common-phrases';
import { messageTitles } from './message-titles';
import { overriddenDecisionExplanations } from './overridden-decisions';
import { recordedEventExplanations } from './recorded-events';
import { mismatch, ruleExplanations } from './rules';
import { simulatorEventExplanations } from './simulator-events';
import { situationTexts } from './situations';
import { troubleTexts } from './troubles';
import { variableTexts } from './variables';

const SETTINGS: Partial<Record<string, string>> = {
  setRoundTrip: 'round trips',
  setNetwork: 'network settings',
  setClients: 'client load',
  setOptions: 'options',
  setElectionTimeout: 'timeouts',
};

export const explanationTexts = {
  rules: ruleExplanations,
  mismatch,
  variables: variableTexts,
  /** Replaces `rules.overruled` when the reader's function made the decision. */
  overruledByFunction: overriddenDecisionExplanations('Your function'),
  events: { ...simulatorEventExplanations, ...recordedEventExplanations },
  messages: messageTitles,
  situations: situationTexts,
  troubles: troubleTexts,
  pane: {
    quietQuestion: 'What is happening?',
    /** The caption while clients keep sending requests. */
    stream: ({ server, hasDecisions }: { readonly server: number; readonly hasDecisions: boolean }) =>
      `${serverName(server)} is the leader and replicates each request to the followers.${hasDecisions ? '' : ' Once a request is committed, it can’t be lost.'}`,
    led: (server: number) => `${serverName(server)} is the leader. Its heartbeats reset the followers’ timers.`,
    /** A recording can begin with a leader in place, and may not show timers or heartbeats. */
    nothingRecorded: 'There’s no event to explain here yet.',
    sentence: (words: string, alsoSet: readonly string[] = []): string => {
      const names = alsoSet.flatMap((type) => SETTINGS[type] ?? []);
      return names.length === 0 ? `${words}.` : `${words}, and the ${commonPhrases.list(names)} changed too.`;
    },
    causes: 'What led to this',
    /** Punctuates a title so that a sentence can follow it on the same line. */
    before: (title: string): string => `${title}${title.endsWith('?') ? '' : '.'} `,
  },
};
