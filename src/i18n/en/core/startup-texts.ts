/** The texts needed to show a cluster before anything happens. Embeds load these first and the rest later. */

import type { MessageSymbol } from '../../../engine/cluster-model';
import type { AnyProtocolTypes } from '../../../engine/sim';
import type { ServerStateLabel } from '../../../engine/trace/frame-types';
import { formatMillisecondRange } from '../../format-numbers';
import { serverName } from '../../server-display-names';
import { type RuleName, ruleNames } from '../sandbox/option-names';
import { clusterMoveTexts } from './cluster-moves';
import { commonPhrases } from './common-phrases';
import { decisionCardTexts } from './decision-cards';
import { lessonLabels } from './lesson-labels';
import { messageSymbolNames } from './message-names';

type Role = 'follower' | 'precandidate' | 'candidate' | 'leader';

const server = serverName;
const plural = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`;

const roles: Record<Role, string> = {
  follower: 'Follower',
  precandidate: 'Pre-candidate',
  candidate: 'Candidate',
  leader: 'Leader',
};

/** A message in flight, with the details that its mark shows. */
type MarkedMessage = {
  readonly kind: MessageSymbol;
  readonly term: number;
  readonly entries: number;
  readonly isDoomed: boolean;
  readonly message: AnyProtocolTypes['message'];
};

/** How many voters are counted, and how many there are in all. A joint configuration has one pair for each half. */
export type VoterCounts = readonly { readonly granted: number; readonly all: number }[];

const ofEach = (shares: VoterCounts): string =>
  shares.map(({ granted, all }) => granted + (shares.length > 1 ? '/' : ' of ') + all).join(' + ');

/** The texts of the cluster picture. */
const stage = {
  /** The accessible name of the picture. */
  name: 'The servers in the cluster and the messages between them',
  server,
  chip: (term: number): string => `term ${term}`,
  role: roles,
  /** The label for a server's role or promise. Empty while its protocol's texts are still loading. */
  says: ({ state }: ServerStateLabel): string => roles[state as Role] ?? '',
  /** The labels that `says` can return. */
  states: Object.values(roles),
  usualStates: [roles.follower, roles.candidate, roles.leader],
  crashed: 'Crashed',
  paused: 'Paused',
  pausedRole: (role: Role): string => `${roles[role]}, paused`,
  voted: (id: number): string => `voted ${server(id)}`,
  noVote: 'no vote',
  commit: (index: number): string => `commit ${index}`,
  votes: (shares: VoterCounts): string => `${ofEach(shares)} votes`,
  copies: (shares: VoterCounts): string => `${ofEach(shares)} stored`,
  /** Labels for a server's membership status. */
  standing: { voter: 'Voter', learner: 'Learner', spare: 'Spare', leaving: 'leaving', removed: 'removed' },
  /** Labels for which half of a joint configuration a server belongs to. */
  half: { old: 'old member', new: 'new member', both: 'in both' },
  group: (letter: string): string => `group ${letter}`,
  groupKeys: (prefix: string): string => `keys ${prefix}…`,
  inGroup: (group: string, role: string): string => `${role.toLowerCase()} in group ${group}`,
  handsOver: (id: number): string => `→ ${server(id)}`,
  waiting: (count: number): string => `${plural(count, 'message', 'messages')} waiting`,
  isolated: 'isolated',
  /** The accessible name of a server: "S3, leader, term 4". */
  describe: (id: number, state: string, term: number | null, rest: readonly string[]): string =>
    [server(id), state.toLowerCase(), term !== null && `term ${term}`, ...rest].filter(Boolean).join(', '),
  /** What a state machine contains. The word "stores" is reserved for logs. */
  holds: (values: readonly string[]): string => `value: ${commonPhrases.list(values) || 'none'}`,
  partition: (sides: readonly (readonly number[])[]): string =>
    `The network is partitioned: ${sides.map(commonPhrases.servers).join('; ')}.`,
  sites: {
    examples: ['Virginia', 'Ohio', 'Oregon'],
    roundTrip: ({ min, max }: { readonly min: number; readonly max: number }): string =>
      formatMillisecondRange(min, max),
    labeled: (time: string): string => `RTT ${time}`,
    /** @param trips each other site's name, and the round trip to it */
    roundTrips: (site: string, trips: readonly (readonly [string, string])[]): string =>
      `RTT from ${site}: ${trips.map(([other, time]) => `${time} to ${other}`).join(', ')}`,
    timer: (time: string): string => `${time} left`,
    describe: (site: string, ids: readonly number[], trips: readonly (readonly [string, string])[]): string =>
      `Site ${site} has ${commonPhrases.servers(ids)}.${trips.map(([other, time]) => ` A round trip to ${other} takes ${time}.`).join('')}`,
  },
  moves: clusterMoveTexts,
  poorLink: { slow: 'slow', lossy: 'lossy' },
  /** A link that is cut in one direction or in both, or whose messages are held. */
  link: (fault: 'one' | 'both' | 'held' | 'slow' | 'lossy', from: number, to: number): string =>
    `${{ one: 'Cut in one direction', both: 'Cut in both directions', held: 'Held', slow: 'Slow', lossy: 'Lossy' }[fault]}: ${server(from)} to ${server(to)}.`,
  message: messageSymbolNames,
  verdicts: decisionCardTexts,
  labels: lessonLabels,
  /** Names the rules of Raft that are off. */
  rulesOff: (ids: readonly string[]): string =>
    `Not Raft: ${ids.map((id) => `“${ruleNames[id as RuleName] ?? id}”`).join(', ')} ${ids.length > 1 ? 'are' : 'is'} turned off`,
  impossibleStart: (isBroken: boolean): string =>
    `This run starts from a state that Raft could never reach${isBroken ? ', so the violation isn’t a flaw in Raft' : ''}.`,
  wipedDisk: 'A disk was wiped. Raft assumes that disks keep what was saved, so the violation isn’t a flaw in Raft.',
  lucky: (rulesOff: string): string => `${rulesOff}. This run is lucky, because a disk finishes writing in time.`,
  /** The accessible name of a message: "Vote granted from S2 to S3, term 4". */
  describeMessage: ({ kind, term, entries, isDoomed, message: { from, to } }: MarkedMessage): string =>
    `${messageSymbolNames[kind]} from ${server(from)} to ${server(to)}, term ${term}` +
    `${entries > 0 ? `, ${plural(entries, 'entry', 'entries')}` : ''}${isDoomed ? ', will be lost' : ''}`,
};

export const startupTexts = {
  common: commonPhrases,
  stage,
  app: {
    /** Landmarks, for screen readers only. */
    regions: {
      stage: 'Cluster',
      client: 'Client',
      inspector: 'Inspector',
      why: 'Why',
      time: 'Time',
      describe: 'Text description of the cluster',
    },
    /** Directing a cluster by hand, which an embed allows from its first picture on. */
    byHand: {
      write: (id: number) => `Append an entry to ${server(id)}’s log`,
      hint: 'Drag from one server to another to send a message yourself.',
      menu: 'Messages and links',
      send: (to: number) => `Send entries to ${server(to)}`,
      ask: (to: number) => `Ask ${server(to)} for its vote`,
      stand: (to: number, term: number) => `Start term ${term} and ask ${server(to)} for its vote`,
      read: (id: number) => `Read from ${server(id)}`,
      /** Why a drag does nothing. */
      down: (id: number) => `${server(id)} isn’t running`,
      notVoter: (id: number, sender: number) =>
        `${server(id)} isn’t a voter in ${id === sender ? 'its own' : `${server(sender)}’s`} configuration`,
      noPriority: (id: number) => `${server(id)} has priority 0, so it never starts an election`,
      recorded: 'A recording can’t be changed',
      unsupported: 'Only Raft can be directed by hand',
    },
    /** The default caption before the first leader is elected. */
    quiet: 'There’s no leader yet. Each ring is a timer counting down to an election.',
    /** The loading and error messages for parts of the page that load on demand. */
    notText: 'This file isn’t UTF-8 text. Save it as UTF-8 and try again.',
    missing: {
      loading: 'Loading…',
      text: 'Couldn’t load this part of the page. Check your connection.',
      again: 'Try again',
    },
  },
};
