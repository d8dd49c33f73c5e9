/** Texts for panels, which load when the first one opens. */

import type { RuleSwitchTexts } from '../../build-rule-texts';
import { commonPhrases } from '../core/common-phrases';
import { scenarioDescriptions } from '../core/scenarios';
import { reasonTexts } from '../explanations/reasons';
import { comparisonTexts } from './comparison';
import { outageTexts } from './outages';
import { toolPanelTexts } from './panels';
import { ruleSwitchTexts } from './rule-switches';

/** The legend of all marks. */

export const legendTexts = {
  servers: 'Servers (the color shows the term)',
  follower: 'Follower: pale. The ring is its election timer, and a full ring is the longest timeout',
  precandidate: 'Pre-candidate: dashed crown. It checks whether it could win before starting an election',
  candidate: 'Candidate: hollow crown. It asks the others for their votes',
  leader: 'Leader: solid color, with a crown. It has no election timer',
  lease: 'Inner ring: the time left on a lease',
  learner: 'Learner or spare: doesn’t vote',
  crashed: 'Crashed: its term, vote, and log are still on disk',
  paused: 'Paused: does nothing until it resumes',
  client: 'A client, with its latest request and the result',
  log: 'Entries (each shows the term it was created in, and its command)',
  uncommitted: 'Dashed: not committed',
  unaware: 'The bar under a log ends at that server’s commitIndex',
  committed: 'Solid: committed',
  /** The sample term shown in the legend's log cell, which `numbered` explains. */
  cell: '4',
  numbered: 'A cell that’s too small for its command shows only its term',
  noop: 'No-op: the empty entry that a new leader appends',
  older: 'Older entries shrink to a bar',
  snapshot: 'Snapshot: the state that replaces all entries up to its index',
  pushedOut: 'Overwritten by the leader’s entry',
  harm: 'Overwritten after being committed, which Raft never allows',
  unsaved: 'Not on disk yet, so a crash would lose it',
  calledOff: 'Aborted',
  compared: 'Outline: the entry being checked, compared, or discussed',
  nextIndex: 'The leader’s nextIndex: the next entry to send to this follower',
  matchIndex: 'The leader’s matchIndex: the last entry known to match on this follower',
  refusedSlot: 'The follower rejected a request at this index',
  messages: 'Messages (the color shows the sender’s term)',
  empty: 'A heartbeat and its reply',
  entries: 'Entries on their way to a follower',
  probe: 'Consistency check: the term that the previous entry must have',
  request: 'A client’s request',
  lost: 'Lost here',
  arrow: 'A message that arrived during this step or move',
  refusal: 'A refusal that arrived',
  lostArrow: 'A message that was lost or blocked on its way',
  votes: 'Counting toward a majority',
  seats: 'One slot per voter: filled for yes, crossed out for no, and empty if there’s no reply',
  unheard: 'Dashed: this server stores the entry, but its acknowledgment hasn’t reached the leader',
  twice: 'Red: this server has voted twice in one term',
  lanes: 'Timeline (the color shows the term, and a thick line is the leader)',
  laneFollower: 'Follower',
  lanePrecandidate: 'Pre-candidate',
  laneCandidate: 'Candidate',
  laneLeader: 'Leader',
  laneCrashed: 'Crashed',
  lanePaused: 'Paused',
  network: 'Network faults',
  networkCut: 'Partition: messages between servers can’t cross it',
  cut: 'A link that’s cut in one direction',
  hold: 'A held link: messages wait until it’s released',
};

const { server, servers } = commonPhrases;

export const dialogTexts = {
  app: toolPanelTexts,
  reasons: reasonTexts,
  outages: outageTexts,
  comparison: comparisonTexts,
  legend: legendTexts,

  rulesOff: (names: readonly string[]) => `Turned off in this run: ${names.map((name) => `“${name}”`).join(', ')}`,
  /** Each rule that can be switched off. */
  switches: ruleSwitchTexts as Readonly<Record<string, RuleSwitchTexts>>,

  rules: {
    intro:
      'Turn off a rule to see why it’s needed. Changes take effect from the current moment and are saved in the link.',
    topics: {
      elections: 'Elections',
      persistence: 'Persistence',
      log: 'The log',
      commitment: 'Commitment',
      members: 'Membership',
      reads: 'Reads and clients',
      liveness: 'Availability',
    } as Readonly<Record<string, string>>,
    /** The text shown below a topic's name. */
    about: {
      liveness: 'Without these rules, Raft is still safe, but the cluster may stall or lose a healthy leader.',
    } as Readonly<Record<string, string>>,
    breaks: (what: string): string => `Without this rule, ${what}`,
    moreRules: 'More rules',
    moreOptions: 'More options',
    needs: (option: string): string => `This has no effect while “${option}” is off.`,
    allOn: 'All rules on',
    fresh: 'New cluster with these rules',
    seeItBreak: 'Watch it break',
    practice: 'Practice this rule',
  },

  options: {
    noop: 'No-op on election',
    noopHint: 'A new leader immediately appends an empty entry. Committing it also commits everything before it (§8).',
    conflictHint: 'Conflict hint',
    conflictHintHint:
      'A follower’s rejection includes the conflicting term, so the leader can skip that whole term (§5.3).',
    pipeline: 'Pipelining',
    pipelineHint: 'The leader sends new entries before earlier ones are acknowledged.',
    batchMax: 'Max entries per AppendEntries',
    preVote: 'PreVote',
    preVoteHint:
      'A server asks whether it could win before it starts a new term, so it can’t disrupt the leader after being isolated (dissertation §9.6).',
    checkQuorum: 'CheckQuorum',
    checkQuorumHint:
      'A leader steps down if it doesn’t hear from a majority within an election timeout (dissertation §6.2).',
    stickyLeader: 'Sticky leader',
    stickyLeaderHint:
      'A server ignores vote requests if it has recently heard from a leader (§6). Leases depend on this.',
    heartbeatsWait: 'Heartbeats wait for the disk',
    heartbeatsWaitHint:
      'Heartbeats go out only after a disk write, as in a busy etcd cluster, so a slow disk can trigger an election.',
    followerReads: 'Follower reads',
    followerReadsHint:
      'A follower asks the leader for its ReadIndex and answers the client itself (dissertation §6.4), as in etcd and TiKV.',
    snapshotEvery: 'Entries between snapshots',
    snapshots: 'Automatic snapshots',
    snapshotHint:
      'Servers replace applied entries with a snapshot. A follower that missed those entries gets the snapshot instead (§7).',
    priorities: 'Priorities',
    prioritiesHint:
      'The leader transfers leadership to the server with the highest priority. A server with priority 0 never becomes the leader. Equal priorities have no effect.',
  },

  members: {
    intro: 'Select servers to add or remove them.',
    noLeader: 'There’s no leader to make the change right now.',
    method: 'Method',
    single: 'One at a time',
    joint: 'Joint consensus',
    singleHint: 'One server joins or leaves, so the old and new majorities always overlap (dissertation §4.1).',
    jointHint: 'Allows any change. During the transition, every decision needs a majority of both configurations (§6).',
    votes: (id: number): string => `${server(id)} votes`,
    joins: (id: number): string => `${server(id)} is joining`,
    now: 'voter',
    unstarted: 'new',
    learner: 'learner',
    spare: 'out',
    add: 'add',
    remove: 'remove',
    old: 'Old configuration',
    new: 'New configuration',
    majority: (ids: readonly number[], majority: number): string =>
      `${servers(ids)}: ${majority}\u00a0of\u00a0${ids.length}`,
    nobody: 'nobody',
    change: 'Change members',
    cancel: 'Cancel the change',
    cancelHint: (ids: readonly number[], hasOtherEdits: boolean): string =>
      `The leader will stop adding ${servers(ids)} and keep the current configuration.${hasOtherEdits ? ' You can make your other changes after that.' : ''}`,
    site: 'Site for new servers',
    addSpare: 'Add a spare',
    disruption:
      'A removed server stops getting heartbeats, so it can keep starting elections that depose the leader. This option prevents that.',
  },

  compose: {
    client: 'Client',
    clientName: (id: number): string => `Client ${id}`,
    mode: 'Read mode',
    modes: {
      log: 'Log',
      readIndex: 'ReadIndex',
      lease: 'Lease',
      stale: 'Stale',
    },
    promises: {
      log: 'The read goes through the log. It’s linearizable, but it costs as much as a write.',
      readIndex:
        'The leader confirms its leadership with a majority before answering. This is linearizable and doesn’t need a log entry (dissertation §6.4).',
      lease:
        'The leader answers immediately while it holds a lease, during which no other server can be elected. This is linearizable as long as clock drift is bounded and you don’t force an early timeout (dissertation §6.4.1). It requires “Sticky leader” and falls back to ReadIndex when there’s no lease.',
      stale:
        'Any server answers from its own state machine. This is fast and works without a leader, but the value may be stale.',
    },
    crash: 'Crash this client',
    restart: 'Restart this client',
    crashHint: 'Its pending requests are saved. After a restart, it retries them with the same serial numbers.',
  },

  newCluster: {
    voters: 'Initial voters',
    all: 'all',
    options: 'Options and rules',
    usual: 'defaults',
    present: 'keep current',
    clients: 'Clients',
    reads: 'Read mode',
    groups: 'Raft groups',
    groupsHint: 'Runs several groups on the same servers, each with its own leader and log.',
  },

  scenarios: {
    filter: (all: number): string => `Search all ${all} scenarios`,
    showAll: 'Show all',
    noMatch: 'No scenarios match your search.',
    none: 'There are no scenarios for this protocol.',
    topics: {
      works: 'How it works and how it fails',
      elections: 'Elections',
      log: 'Replication and figures from the paper',
      members: 'Membership',
      snapshots: 'Snapshots',
      calm: 'Keeping and transferring leadership',
      clients: 'Reads and clients',
      groups: 'Multiple groups',
      shortest: 'What breaks without each rule',
    },
    notes: scenarioDescriptions,
  },
};
