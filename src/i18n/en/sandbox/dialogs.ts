/** The texts of panels, loaded with the first one. */

import type { RuleSwitchTexts } from '../../build-rule-texts';
import { formatDuration, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { scenarioDescriptions } from '../core/scenarios';
import { toolPanelTexts } from './panels';
import { ruleSwitchTexts } from './rule-switches';

/** The legend of all marks. */

export const legendTexts = {
  title: 'What the marks mean',
  servers: 'Servers: the hue is the term',
  follower: 'Follower: faint. Its rim is its election timer, and a whole rim is the longest timeout',
  precandidate: 'Pre-candidate: it asks first, so its crown is dashed',
  candidate: 'Candidate: a hollow crown. It asks the others for their votes',
  leader: 'Leader: deep, with a crown. It has no election timer',
  lease: 'An inner rim: what is left of a lease',
  learner: 'Learner or spare: it does not vote',
  crashed: 'Crashed: its disk keeps term, vote and log',
  paused: 'Paused: it handles nothing until it resumes',
  client: 'A client, with its last request and what became of it',
  log: 'Entries: the hue is the term in which a leader made them',
  uncommitted: 'Dashed: not committed',
  unaware: 'Outlined, not filled: committed, but this server does not know it yet',
  committed: 'Full: this server knows that it is committed',
  /** What the cells of the legend hold, and what that means. */
  cell: '4',
  numbered: 'A cell without room for its command shows its term',
  older: 'Older entries shrink to a bar',
  snapshot: 'A snapshot: the values, in place of the entries up to its index',
  pushedOut: 'Overwritten by the leader’s entry',
  harm: 'Overwritten although it was committed. Raft never does that',
  unsaved: 'In the log table: not on disk yet, so a crash would lose it',
  calledOff: 'Called off for good',
  compared: 'An outline: the entry that is checked, compared or talked about',
  nextIndex: 'The leader’s nextIndex: what it sends this follower next',
  matchIndex: 'The leader’s matchIndex: how far it knows this log to match',
  refusedSlot: 'The follower has refused a request at this index',
  messages: 'Messages: the hue is the sender’s term',
  empty: 'A heartbeat, and the answer to it',
  entries: 'Entries on their way to a follower',
  probe: 'The leader asks whether the entry before them has this term',
  request: 'A client’s request',
  lost: 'Lost here',
  votes: 'A strip counts a majority',
  seats: 'Each voter has a seat: filled for yes, crossed for no, empty without an answer',
  twice: 'Red: this server has voted twice in one term',
  lanes: 'Timeline: the hue is the term, and the leader is thick',
  laneFollower: 'Follower',
  lanePrecandidate: 'Pre-candidate',
  laneCandidate: 'Candidate',
  laneLeader: 'Leader',
  laneCrashed: 'Crashed',
  lanePaused: 'Paused',
  laneCut: 'In the diagram: what S2 sends to S3 is lost',
  laneHold: 'In the diagram: what S3 sends to S2 waits',
  network: 'Network faults',
  networkCut: 'A cut: no message between servers crosses it',
  cut: 'One direction of a link is cut',
  hold: 'A held link: messages wait at its gate',
};

const count = (n: number, one: string, many: string): string => `${formatNumber(n)} ${n === 1 ? one : many}`;

/** For the shortest run in which a promise breaks, with the rules as they are. */
export const violationSearchTexts = {
  intro: 'A search crashes servers, cuts links, loses messages, and keeps the shortest run that breaks a promise.',
  seed: 'Seed',
  seedFault: 'The seed must be a whole number up to 4,294,967,295.',
  nothingChosen: 'Switch off at least one rule first.',
  hunt: 'Find what breaks',
  pause: 'Pause',
  resume: 'Resume',
  cancel: 'Cancel',
  again: 'Search again',
  show: 'Show this run',
  hunting: (moves: number, most: number, situations: number) =>
    `${formatNumber(moves)} of at most ${formatNumber(most)} steps tried, ${count(situations, 'situation', 'situations')} seen`,
  rate: (perSecond: number) => `${formatNumber(perSecond)} steps a second`,
  paused: 'Paused',
  shrinking: (actions: number) => `Found one. Shortening it: ${count(actions, 'action', 'actions')} so far`,
  found: (actions: number) =>
    `The search made a run ${actions === 0 ? 'without any failure' : `with ${count(actions, 'action', 'actions')}`}. This breaks in it:`,
  none: (moves: number) =>
    `Nothing broke in ${count(moves, 'step', 'steps')}. That proves nothing: some faults need a rare order of events. Try another seed.`,
  failed: (reason: string) => `The search stopped: ${reason}.`,
};

const { server, servers } = commonPhrases;

const MEASURES = {
  terms: 'Terms passed',
  leaderless: 'Without a leader',
  answer: 'A client waits',
};

export const dialogTexts = {
  app: toolPanelTexts,
  legend: legendTexts,

  rulesOff: (names: readonly string[]) => `Switched off here: ${names.map((name) => `“${name}”`).join(', ')}`,
  /** Each rule that can be switched off. */
  switches: ruleSwitchTexts as Readonly<Record<string, RuleSwitchTexts>>,

  rules: {
    intro: 'Switch off a rule to see what it is for. Changes apply from the playhead on, and are part of the link.',
    topics: {
      elections: 'Elections',
      persistence: 'What must be on disk',
      log: 'The log',
      commitment: 'Commitment',
      members: 'Members',
      reads: 'Reads and clients',
      liveness: 'Staying available',
    } as Readonly<Record<string, string>>,
    /** Below the name of a topic. */
    about: {
      liveness:
        'Without these rules no answer is ever wrong, but the cluster may stall or lose a healthy leader. A search for broken promises finds nothing here.',
    } as Readonly<Record<string, string>>,
    breaks: (what: string): string => `Without it: ${what}`,
    on: 'on',
    off: 'off',
    allOn: 'All rules on',
    count: (off: number, all: number): string =>
      off === 0 ? `All ${all} rules are on.` : `${off} of ${all} rules ${off === 1 ? 'is' : 'are'} off.`,
    fresh: 'New cluster with these rules',
    shortest: 'Show the shortest way to break it',
    shortestOf: (name: string): string => `Show the shortest way to break it: ${name}`,
    measure: 'Measure what it costs',
    measureOf: (name: string): string => `Measure what it costs: ${name}`,
    measuring: (done: number, of: number): string => `Measuring: ${done} of ${of} runs`,
    measureFailed: (reason: string): string => `Measuring failed: ${reason}.`,
    /** A result with and without the rule; null if it took more than a minute. */
    measured: (measure: 'terms' | 'leaderless' | 'answer', withRule: number | null, without: number | null): string => {
      const say = (value: number | null) =>
        value === null ? 'more than a minute' : measure === 'terms' ? String(value) : formatDuration(value);
      return `${MEASURES[measure]}: ${say(withRule)} with the rule, ${say(without)} without.`;
    },
    runs: (count: number): string => `Measured here, medians of ${count} runs each way.`,
    search: violationSearchTexts,
  },

  options: {
    intro: 'Choices that Raft implementations make. Changes apply from the playhead on.',
    noop: 'Empty entry of a new leader',
    noopHint: 'A new leader commits an entry of its own at once, and everything before it (§8).',
    conflictHint: 'Conflict hint',
    conflictHintHint: 'A follower that refuses names the conflicting term, and the leader skips it at once (§5.3).',
    pipeline: 'Pipelining',
    pipelineHint: 'The leader sends new entries before earlier ones are acknowledged.',
    batchMax: 'Max entries per AppendEntries',
    preVote: 'PreVote',
    preVoteHint: 'A server asks whether it could win before it starts a new term (D§9.6).',
    checkQuorum: 'CheckQuorum',
    checkQuorumHint: 'A leader that hears from no majority for an election timeout steps down (D§6.2).',
    stickyLeader: 'Sticky leader',
    stickyLeaderHint: 'A server that has just heard a leader ignores vote requests (§6). Leases need it.',
    heartbeatsWait: 'Heartbeats wait for the disk',
    heartbeatsWaitHint:
      'As in a busy etcd, they leave after a disk write. A slow disk then costs the leader its place.',
    followerReads: 'Follower reads',
    followerReadsHint:
      'A follower asks the leader for its ReadIndex and answers the client itself (D§6.4), as in etcd and TiKV.',
    snapshotEvery: 'Entries between snapshots',
    snapshotHint: '0: only by hand.',
    priorities: 'Priorities',
    prioritiesHint: 'The leader hands over to the server with the highest one. 0: never leads. All equal: off.',
    entries: 'entries',
  },

  members: {
    intro: 'Who should vote? The leader makes the change as soon as it can.',
    noLeader: 'There is no leader to ask right now.',
    leader: (id: number): string => `Asks ${server(id)}, the leader`,
    method: 'Method',
    single: 'One at a time',
    joint: 'Joint consensus',
    singleHint: 'One server joins or leaves; old and new majorities always overlap (D§4.1).',
    jointHint: 'Any change: until it is done, every decision needs both majorities (§6).',
    votes: (id: number): string => `${server(id)} votes`,
    now: 'votes now',
    learner: (round: number): string => `catches up, round ${round}`,
    spare: 'spare',
    old: 'Old configuration',
    new: 'New configuration',
    majority: (ids: readonly number[], majority: number): string =>
      `${servers(ids)}: ${majority}\u00a0of\u00a0${ids.length}`,
    nobody: 'nobody',
    change: 'Change members',
    addSpare: 'Add a spare',
    addVoter: 'Add a voter',
    addHint: 'A new server first catches up as a learner, then votes.',
    pending: 'Change in progress:',
  },

  compose: {
    client: 'Client',
    clientName: (id: number): string => `Client ${id}`,
    kind: 'Operation',
    kinds: { put: 'Set', append: 'Append', inc: 'Add one', cas: 'Compare and set', get: 'Read' },
    key: 'Key',
    value: 'Value',
    expected: 'Only if it is (blank: empty)',
    mode: 'Read mode',
    modes: {
      log: 'Through the log',
      readIndex: 'ReadIndex',
      lease: 'Leader lease',
      stale: 'Stale',
    },
    consul: { readIndex: 'Consul: consistent', lease: 'like Consul: default', stale: 'Consul: stale' },
    promises: {
      log: 'Goes through the log like a write: linearizable, at the same price.',
      readIndex: 'The leader checks with a majority that it still leads, then answers: linearizable, no entry (D§6.4).',
      lease:
        'The leader answers at once while nobody else can lead: linearizable as long as clocks do not drift too far and nobody makes a timer run out early (D§6.4.1). Needs “Sticky leader”; without a lease it falls back to ReadIndex. Consul’s default reads are similar, but can be stale just after a change of leader.',
      stale: 'Any server answers from what it has applied: fast, always available, maybe old.',
    },
    crash: 'Crash this client',
    restart: 'Restart this client',
    crashHint: 'Its open requests are saved: when it is back, it retries them with the same serial numbers.',
  },

  newCluster: {
    voters: 'Voters at first',
    all: 'all',
    options: 'Options and rules',
    usual: 'as usual',
    present: 'as now',
    clients: 'Clients',
    reads: 'Clients read',
    groups: 'Raft groups',
    groupsHint: 'Several groups on the same servers, each with its own leader and log.',
  },

  scenarios: {
    intro: 'Each shows one idea: the run plays up to the moment that matters, and stops there.',
    none: 'Nobody has prepared a run of this protocol.',
    topics: {
      works: 'How it works, and how it fails',
      elections: 'Elections',
      log: 'Replication and figures of the paper',
      members: 'Members',
      snapshots: 'Snapshots',
      calm: 'Keeping and passing leadership',
      clients: 'Reads and clients',
      groups: 'Several groups',
      shortest: 'The shortest way to break each rule',
    },
    notes: scenarioDescriptions,
  },
};
