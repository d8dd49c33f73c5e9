/** Texts for the rules that a run depended on, and for two runs side by side. */
import type { LuckFacts, LuckStory, TestedRule } from '../../../engine/trace/compare/near-miss-kinds';
import type { DecidingRule, RuleDecision, SafetyRule } from '../../../engine/trace/compare/rule-decisions';
import type { HarmFacts, RaftHarm } from '../../../engine/trace/harm';
import { formatDuration, formatInstant } from '../../format-numbers';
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

/** What a server does because a rule is on, and what it does instead if the rule is off. */
export type DecisionTexts = {
  readonly [Rule in DecidingRule]: (
    server: string,
    sender: string,
  ) => Rule extends SafetyRule ? [string, string] : [string];
};

const staleVote = (voter: string, candidate: string): [string, string] => [
  `${voter} wouldn’t vote for ${candidate}, whose log was behind.`,
  `${voter} voted for ${candidate}, whose log was behind.`,
];

const decisions: DecisionTexts = {
  voteTwice: (voter, candidate) => [
    `${voter} had already voted, so it denied ${candidate} its vote.`,
    `${voter} voted a second time, for ${candidate}.`,
  ],
  noElectionRestriction: staleVote,
  lengthOnly: staleVote,
  lastTermOnly: staleVote,
  commitOldTerm: (leader) => [
    `${leader} wouldn’t commit an entry from an earlier term by counting its replicas.`,
    `${leader} committed an entry from an earlier term by counting its replicas.`,
  ],
  noConsistencyCheck: (follower, leader) => [
    `${follower}’s log didn’t match, so it rejected ${leader}’s request.`,
    `${follower} accepted ${leader}’s request, although its log didn’t match.`,
  ],
  commitNoMin: (follower, leader) => [
    `${follower} committed only what ${leader}’s request had checked.`,
    `${follower} committed an entry that ${leader}’s request hadn’t checked.`,
  ],
  acceptStaleLeader: (follower, leader) => [
    `${follower} rejected ${leader}’s request from an older term.`,
    `${follower} accepted ${leader}’s request from an older term.`,
  ],
  quorumHalf: (id) => [
    `${id} waited for more than half of the servers.`,
    `${id} took half of the servers for a majority.`,
  ],
  noPersistVote: (id) => [`${id} wrote its vote to disk.`, `${id} didn’t write its vote to disk.`],
  noPersistTerm: (id) => [`${id} wrote its term to disk.`, `${id} didn’t write its term to disk.`],
  ackBeforeFsync: (id) => [
    `${id} waited for its disk write to finish.`,
    `${id} didn’t wait for its disk write to finish.`,
  ],
  sameTermClearsVote: (follower, leader) => [
    `${follower} kept its vote when it heard from ${leader}.`,
    `${follower} cleared its vote when it heard from ${leader}.`,
  ],
  noTruncate: (follower, leader) => [
    `${follower} deleted what conflicted with ${leader}’s log.`,
    `${follower} kept an entry that conflicted with ${leader}’s log.`,
  ],
  overTruncate: (follower, leader) => [
    `${follower} kept the entries that didn’t conflict with ${leader}’s request.`,
    `${follower} deleted entries that didn’t conflict with ${leader}’s request.`,
  ],
  countSentAsAcked: (leader) => [
    `${leader} waited for acknowledgments.`,
    `${leader} counted each request that it sent as an acknowledgment.`,
  ],
  countStaleReplies: (id, sender) => [
    `${id} ignored ${sender}’s reply from an older term.`,
    `${id} counted ${sender}’s reply from an older term.`,
  ],
  configJump: (leader) => [
    `${leader} wouldn’t change several voters in one step.`,
    `${leader} began to change several voters in one step.`,
  ],
  configBeforeNoop: (leader) => [
    `${leader} wouldn’t change the membership before committing an entry from its own term.`,
    `${leader} began a membership change before committing an entry from its own term.`,
  ],
  configOverlap: (leader) => [
    `${leader} wouldn’t begin a membership change while another was in progress.`,
    `${leader} began a membership change while another was in progress.`,
  ],
  readLocal: (leader) => [
    `${leader} wouldn’t answer a read until it knew that it was still the leader.`,
    `${leader} answered a read without checking that it was still the leader.`,
  ],
  readNoNoop: (leader) => [
    `${leader} held a read until it could commit an entry from its own term.`,
    `${leader} went ahead with a read before committing an entry from its own term.`,
  ],
  leaseDrift: (leader) => [`${leader} no longer relied on its lease.`, `${leader} relied on its lease for too long.`],
  noDedup: (id) => [`${id} recognized a retry and skipped it.`, `${id} applied a retried command again.`],
  snapshotRules: (follower, leader) => [
    `${follower} checked ${leader}’s snapshot against its own log.`,
    `${follower} installed ${leader}’s snapshot without checking it against its own log.`,
  ],
  matchWholeLog: (follower, leader) => [
    `${follower} acknowledged only what ${leader}’s request had checked.`,
    `${follower} acknowledged entries that ${leader}’s request hadn’t checked.`,
  ],
  noPreVote: (id) => [`${id} asked for pre-votes before increasing its term.`],
  stickyLeader: (id, sender) => [`${id} ignored ${sender}’s vote request.`],
};

/** For each kind of near miss, what really happened, the bad luck as a condition, and the bad luck as a title. */
export type LuckTexts = {
  readonly [Type in keyof LuckFacts]: (
    server: string,
    facts: LuckFacts[Type],
  ) => { readonly really: string; readonly ifNot: string; readonly whatIf: string };
};

const timedOut = (times: number) => (times === 1 ? 'timed out' : 'timed out twice');

const luck: LuckTexts = {
  tie: (id, { rival, left, hasWon }) => ({
    really: `In your run, ${server(rival)} timed out with ${formatDuration(left)} still left on ${id}’s timer${hasWon ? ', and it won the election' : ''}.`,
    ifNot: 'If they had timed out together',
    whatIf: `What if ${server(rival)} and ${id} had timed out together?`,
  }),
  behind: (id, { timeouts }) => ({
    really: `In your run, ${id} fell behind, but it caught up before its timer ran out.`,
    ifNot: `If it had ${timedOut(timeouts)} first`,
    whatIf: `What if ${id} had ${timedOut(timeouts)} before catching up?`,
  }),
  absent: (id, { timeouts }) => ({
    really: `In your run, ${id} missed nothing while it was away.`,
    ifNot: `If it had missed a write and then ${timedOut(timeouts)}`,
    whatIf: `What if ${id} had missed a write and then ${timedOut(timeouts)}?`,
  }),
  down: (id, { timeouts, missesWrite }) => {
    const mishaps = missesWrite
      ? `missed a write, restarted, and ${timedOut(timeouts)}`
      : `restarted and ${timedOut(timeouts)} before catching up`;
    return {
      really: `In your run, ${id} stayed down.`,
      ifNot: `If it had ${mishaps}`,
      whatIf: `What if ${id} had ${mishaps}?`,
    };
  },
  blip: (id, { rival, leader }) => ({
    really: `In your run, ${server(leader)} had its majority back before any follower timed out.`,
    ifNot: `If ${server(rival)} and ${id} had timed out together`,
    whatIf: `What if ${server(rival)} and ${id} had timed out together?`,
  }),
  cutOff: (id) => ({
    really: `In your run, no write reached ${id} while it was a leader without a majority.`,
    ifNot: 'If one had',
    whatIf: `What if a write had reached ${id} while it was cut off?`,
  }),
};

const told = (story: LuckStory) => luck[story.type](server(story.server), story as never);

/** What a rule prevents. */
const PREVENTED: Readonly<Record<keyof HarmFacts, string>> = {
  lostWrite: 'a lost write',
  twoLeaders: 'two leaders in one term',
  missingEntry: 'a leader that’s missing a committed entry',
  differentCommands: 'servers from applying different entries',
  differentLogs: 'the logs from diverging',
  leaderLosesEntries: 'a leader from losing its entries',
  wrongAnswer: 'a wrong answer to a client',
  deposed: 'a needless election',
};

const MESSAGE_ACTIONS: Readonly<Record<string, string>> = {
  drop: 'dropped',
  duplicate: 'duplicated',
  deliver: 'delivered early',
};

export const comparisonTexts = {
  needed: {
    title: 'Rules that this run depends on',
    others: 'Other rules',
    checking: 'Replaying your run without each rule…',
    failed: (reason: string): string => `Couldn’t replay your run: ${reason}.`,
    consequence: (harm: RaftHarm): string => `Without this, ${clause(harm, false)}.`,
    /** Takes the place of a decision that the reader hasn't played up to. */
    ahead: (at: number): string => `This rule will matter later in your run, at ${formatInstant(at)}.`,
    seeWithout: 'See your run without it',
    seeWith: 'See your run with it',
    none: 'No single rule decides whether this run stays safe, but other runs depend on each of them.',
    unchecked: 'This list leaves out most rules that affect only availability.',
    cut: (at: number): string => `This run is long, so nothing after ${formatInstant(at)} was checked.`,
    missing: 'Rules that this run is missing',
    broken: (at: number): string =>
      `Your run violates a safety property at ${formatInstant(at)}, so it can’t show which other rules it needed.`,
  },
  nearMiss: {
    title: 'A rule that this run almost needed',
    ahead: (at: number): string => `This looks back from ${formatInstant(at)}, which you haven’t reached yet.`,
    really: (story: LuckStory): string => told(story).really,
    ifNot: ({ story, rule, harm }: { story: LuckStory; rule: TestedRule; harm: RaftHarm }): string =>
      `${told(story).ifNot}, ${NAMES[rule]} is what would have prevented ${PREVENTED[harm.type]}.`,
    whatIf: (story: LuckStory): string => told(story).whatIf,
    see: 'See it with and without the rule',
  },

  region: 'Two runs side by side',
  /** @param queued how many of the branch's actions are waiting for a leader. A comparison doesn't run them. */
  branch: (name: string, queued: number): string => (queued === 0 ? name : `${name}, without its queued requests`),
  yours: 'Your run',
  title: (rule: string, label: string, isOn: boolean): string => {
    const name = NAMES[rule] ?? `“${label}”`;
    return isOn ? (/^\w+ing /.test(name) ? capital(name) : `With ${name}`) : `Without ${name}`;
  },
  back: 'Back to your run',
  keep: 'Switch to this run',
  keepHint: 'Continue from here. Your own run stays in Branches.',
  replay: 'Replay the difference',
  close: 'Close the comparison',

  decision: ({ rule, isOn, server: id, sender }: RuleDecision): string =>
    decisions[rule](server(id), server(sender))[isOn ? 0 : 1] ?? '',
  harm: (harm: RaftHarm): string => {
    const text = clause(harm, true);
    // A server's custom name keeps its spelling.
    return `${/^(your|the|two|a) /.test(text) ? capital(text) : text}.`;
  },
  overwritten: (ids: readonly number[]): string =>
    `${servers(ids)} later overwrote the ${ids.length > 1 ? 'entries that they' : 'entry that it'} had applied.`,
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
    dropped: (branch: string): string => `Your later actions are now only in branch ${branch}.`,
    unshared: (moment: string): string => `Only on this side, at ${moment}.`,
    repeats: 'Your new actions apply to both sides, but the branch itself doesn’t change.',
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
