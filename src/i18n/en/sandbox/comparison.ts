/** Texts for the rules that a run depended on, and for two runs side by side. */
import type { HarmFacts, RaftHarm } from '../../../engine/trace/compare/harm';
import type { DecidingRule } from '../../../engine/trace/compare/rule-decisions';
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { capital, server, servers } = commonPhrases;

/** Short names for the rules that runs most often need. The others go by the label of their switch. */
const NAMES: Readonly<Partial<Record<string, string>>> = {
  voteTwice: 'one vote per term',
  noElectionRestriction: 'the election restriction',
  noConsistencyCheck: 'the consistency check',
  noTruncate: 'deleting conflicts',
  countSentAsAcked: 'waiting for acknowledgments',
  acceptStaleLeader: 'rejecting old terms',
  noPreVote: 'PreVote',
  noCheckQuorum: 'CheckQuorum',
};

type Tense = (present: string, past: string) => string;

/** What goes wrong, as a clause. */
const harms: { readonly [Type in keyof HarmFacts]: (facts: HarmFacts[Type], tense: Tense) => string } = {
  lostWrite: ({ write, isByHand }, tense) =>
    `${isByHand ? 'your' : 'the'} write ${write.text} ${tense('is', 'was')} committed and then lost`,
  twoLeaders: ({ servers: ids, term }, tense) =>
    `${servers(ids)} both ${tense('become', 'became')} the leader in term ${term}`,
  missingEntry: ({ leader, index, write }, tense) =>
    `${server(leader)} ${tense('leads', 'led')} a later term without ${write ?? `entry ${index}`}, which was committed`,
  differentCommands: ({ index, server: id, write, other, otherWrite }, tense) => {
    const applies = tense('applies', 'applied');
    if (other === null)
      return `${server(id)} ${applies} a different command at index ${index} than was applied there before`;
    if (write === null)
      return `${servers([id, other])} ${tense('apply', 'applied')} different entries at index ${index}`;
    return `${server(id)} ${applies} ${write} at index ${index}, but ${server(other)} ${applies} ${otherWrite ?? 'a different entry'} there`;
  },
  differentLogs: ({ servers: ids, index, term }, tense) =>
    `two logs that both ${tense('have', 'had')} entry ${index} from term ${term} ${tense('differ', 'differed')} anyway, on ${servers(ids)}`,
  leaderLosesEntries: ({ leader }, tense) =>
    `${server(leader)} ${tense('loses', 'lost')} entries from its own log while it ${tense('is', 'was')} the leader`,
  wrongAnswer: ({ operation, value, isRead }, tense) =>
    `a client’s ${isRead ? `read of ${operation}` : operation} ${tense('returns', 'returned')} ${value ?? 'nothing'}, which contradicts the other requests and replies`,
  deposed: ({ leader, by }, tense) =>
    `${server(by)}’s higher term ${tense('forces', 'forced')} the leader, ${server(leader)}, to step down`,
};

const clause = (harm: RaftHarm, isPast: boolean): string =>
  harms[harm.type](harm as never, (present, past) => (isPast ? past : present));

type DecisionTexts = Readonly<Record<DecidingRule, (server: string, sender: string) => string>>;

const withRule: DecisionTexts = {
  refuseSecondVote: (voter, candidate) => `${voter} had already voted, so it denied ${candidate} its vote.`,
  refuseStaleLog: (voter, candidate) => `${voter} wouldn’t vote for ${candidate}, whose log was behind.`,
  failConsistencyCheck: (follower, leader) => `${follower}’s log didn’t match, so it rejected ${leader}’s request.`,
  truncateConflict: (follower, leader) => `${follower} deleted what conflicted with ${leader}’s log.`,
  refuseOlderTerm: (follower, leader) => `${follower} rejected ${leader}’s request from an older term.`,
  holdBackOldTerm: (leader) => `${leader} wouldn’t commit an entry from an earlier term by counting its replicas.`,
  awaitAcknowledgments: (leader) => `${leader} waited for acknowledgments.`,
};

const withoutRule: DecisionTexts = {
  refuseSecondVote: (voter, candidate) => `${voter} voted a second time, for ${candidate}.`,
  refuseStaleLog: (voter, candidate) => `${voter} voted for ${candidate}, whose log was behind.`,
  failConsistencyCheck: (follower, leader) =>
    `${follower} accepted ${leader}’s request, although its log didn’t match.`,
  truncateConflict: (follower, leader) => `${follower} kept an entry that conflicted with ${leader}’s log.`,
  refuseOlderTerm: (follower, leader) => `${follower} accepted ${leader}’s request from an older term.`,
  holdBackOldTerm: (leader) => `${leader} committed an entry from an earlier term by counting its replicas.`,
  awaitAcknowledgments: (leader) => `${leader} counted each request that it sent as an acknowledgment.`,
};

const MESSAGE_ACTIONS: Readonly<Record<string, string>> = {
  drop: 'dropped',
  duplicate: 'duplicated',
  deliver: 'delivered early',
};

export const comparisonTexts = {
  needed: {
    title: 'Rules that this run depended on',
    checking: 'Replaying your run without each rule…',
    failed: (reason: string): string => `Couldn’t replay your run: ${reason}.`,
    consequence: (harm: RaftHarm): string => `Without this, ${clause(harm, false)}.`,
    seeWithout: 'See your run without it',
    seeWith: 'See your run with it',
    none: 'This run happens to stay safe without any one rule, but other runs won’t.',
    noneSoFar: 'The part of this run that was checked happens to stay safe without any one rule.',
    suggestion: 'Try this: partition the network, write, wait for a new leader, and then heal the network.',
    unchecked: 'Most rules that affect only availability weren’t checked.',
    cut: {
      long: (at: number): string => `This run is long, so nothing after ${formatInstant(at)} was checked.`,
      broken: (at: number): string =>
        `Your own run violates a safety property at ${formatInstant(at)}, so only the part before that was checked.`,
    },
  },

  region: 'Two runs side by side',
  /** @param queued how many of the branch's actions are waiting for a leader. A comparison doesn't run them. */
  branch: (name: string, queued: number): string => (queued === 0 ? name : `${name}, without its queued requests`),
  yours: 'Your run',
  title: (rule: string, label: string, isOn: boolean): string =>
    `${isOn ? 'With' : 'Without'} ${NAMES[rule] ?? `“${label}”`}`,
  keep: 'Keep this run',
  keepOf: (title: string): string => `Keep this run: ${title}`,
  replay: 'Replay the difference',
  close: 'Close the comparison',

  decisions: { withRule, withoutRule },
  harm: (harm: RaftHarm): string => {
    const text = clause(harm, true);
    // A server's custom name keeps its spelling.
    return `${/^(your|the|two|a) /.test(text) ? capital(text) : text}.`;
  },
  /** The outcome in the run that avoids the other one's harm. */
  spared: {
    writeCommitted: (write: string): string => `${write} is committed and safe.`,
    writeUncommitted: (write: string): string =>
      `${write} was never committed, so the client was never told that it succeeded.`,
    nothingLost: 'No committed entry has been lost.',
    oneLeader: (term: number, leader: number | null): string =>
      leader === null ? `Nobody has won term ${term}.` : `Only ${server(leader)} won term ${term}.`,
    sameCommands: 'No two servers have applied different entries at any index.',
    sameLogs: 'Logs that share an entry are identical up to it.',
    noAnswer: (request: string): string => `The request “${request}” has gotten no answer, rather than a wrong one.`,
    answer: (request: string, value: string | null): string =>
      `The request “${request}” returned ${value ?? 'nothing'}.`,
    holds: (property: string): string => `${property} still holds.`,
    stillLeader: (leader: number, cause: 'noPreVotes' | 'ignored' | null, by: number): string => {
      const because = {
        noPreVotes: `, because nobody would pre-vote for ${server(by)}`,
        ignored: `, because it ignored ${server(by)}’s vote request`,
      };
      return `${server(leader)} is still the leader${cause === null ? '' : because[cause]}.`;
    },
  },
  sentences: (sentences: readonly string[]): string => sentences.join(' '),

  notes: {
    identical: 'The two runs are identical so far.',
    same: (until: number): string => `The servers do the same in both runs, at least until ${formatInstant(until)}.`,
    harmless: (until: number): string =>
      `No safety property is violated by ${formatInstant(until)}, but another run may need this rule.`,
    skipped: (type: string, at: number, more: number): string => {
      const what = MESSAGE_ACTIONS[type]
        ? `The message that you ${MESSAGE_ACTIONS[type]} at ${formatInstant(at)} doesn’t exist in this run.`
        : `Your action at ${formatInstant(at)} doesn’t apply to this run, because that server has a different role.`;
      return more === 0
        ? what
        : `${what} ${more === 1 ? 'One earlier action doesn’t' : `${more} earlier actions don’t`} apply either.`;
    },
  },
};
