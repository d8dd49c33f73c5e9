/** The result lines of `raftarium hunt FILE.js`. Scripts may parse them, so they don't follow the page's wording. */
import { formatNumber } from '../i18n/format-numbers';

export const functionResultLines = {
  right: (clusters: number, decisions: number): string =>
    `Right. In ${formatNumber(clusters)} clusters with failures, your function decided ${formatNumber(decisions)} times, always like Raft.`,
  differs: (clusters: number): string =>
    `This is not Raft’s rule, although nothing broke in ${formatNumber(clusters)} clusters.`,
  stuck: {
    leader: 'A majority works, and still nobody leads after four seconds.',
    commit: 'A majority works, and still nothing is stored after four seconds.',
  },
};

export const protocolResultLines = {
  broken: (promise: string): string => `This promise is broken: ${promise}.`,
  silent: 'Nobody fails, and still no client has an answer after four seconds.',
  right: (clusters: number, promises: number, answers: number): string =>
    promises === 0
      ? `Nothing was promised, so nothing could break. Add a promise, and ${formatNumber(clusters)} clusters will test it.`
      : `All promises held in ${formatNumber(clusters)} clusters with failures.${answers === 0 ? '' : ` Clients got ${formatNumber(answers)} answers.`}`,
};
