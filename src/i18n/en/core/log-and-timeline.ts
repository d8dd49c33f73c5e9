import { formatInstant, formatNumber } from '../../format-numbers';
import { commonPhrases } from './common-phrases';

type Badge = 'follower' | 'precandidate' | 'learner' | 'spare' | 'candidate' | 'leader' | 'paused' | 'crashed';

export type TimelineMarkerTextParams = {
  readonly kind:
    | 'election'
    | 'leader'
    | 'crash'
    | 'restart'
    | 'pause'
    | 'resume'
    | 'cut'
    | 'heal'
    | 'message'
    | 'request'
    | 'members'
    | 'snapshot'
    | 'rules'
    | 'decision'
    | 'refusal'
    | 'commit'
    | 'link'
    | 'action';
  readonly server: number | null;
  readonly term: number | null;
  /** For a commit, the range of entries. */
  readonly from: number;
  readonly to: number;
  readonly at: number;
  /** Describes the moment in place of the usual text for its type. */
  readonly said?: ((server: string) => string) | undefined;
  /** How many more moments this mark stands for. */
  readonly others: number;
};

type EntryFacts = {
  readonly index: number;
  readonly term: number;
  readonly command: string;
  /** The entry's term in Raft. Other protocols put their own number or the entry's state here. */
  readonly note: string;
  readonly committed: boolean;
  readonly durable: boolean;
};

const { server } = commonPhrases;

const BADGES: Partial<Record<Badge, string>> = { precandidate: 'pre-candidate' };

/** "S3", or "the cluster". */
const somebody = (id: number | null): string => (id === null ? 'the cluster' : server(id));

const moment = ({ kind, server: id, term, from, to, said }: TimelineMarkerTextParams): string => {
  if (said !== undefined) return said(somebody(id));
  switch (kind) {
    case 'election':
      return `${somebody(id)} starts an election in term ${term}`;
    case 'leader':
      return `${somebody(id)} becomes the leader in term ${term}`;
    case 'crash':
      return `${somebody(id)} crashes`;
    case 'restart':
      // The term is missing if a recording never showed the server stopping, so this may be its first start.
      return `${somebody(id)} ${term === null ? 'starts up' : 'restarts'}`;
    case 'pause':
      return `${somebody(id)} pauses`;
    case 'resume':
      return `${somebody(id)} resumes`;
    case 'cut':
      return 'the network is partitioned';
    case 'link':
      return 'a link is cut';
    case 'action':
      return 'the cluster is changed by hand';
    case 'heal':
      return 'the network heals';
    case 'message':
      return 'a message is dropped, duplicated, or delivered early';
    case 'request':
      return 'a client sends a request';
    case 'members':
      return 'the configuration changes';
    case 'snapshot':
      return 'a snapshot replaces a log';
    case 'rules':
      return 'the options or rules change';
    case 'decision':
      return 'a decision is reached';
    case 'refusal':
      return 'a request is aborted';
    case 'commit':
      return `${somebody(id)} commits ${commonPhrases.entries(from, to)}`;
  }
};

export const logAndTimelineTexts = {
  log: {
    title: 'Logs',
    /** The text in the cell of a no-op entry. */
    noop: 'no-op',
    match: 'match',
    nextSeenBy: (id: number) => `next, according to ${server(id)}`,
    /** Column headings for screen readers. */
    serverColumn: 'Server',
    column: (index: number) => `Entry ${formatNumber(index)}`,
    hidden: (from: number, to: number) =>
      from === to
        ? `entry ${formatNumber(from)} not shown`
        : `entries ${formatNumber(from)} to ${formatNumber(to)} not shown`,
    cell: ({ index, term, command, committed, durable }: EntryFacts) =>
      `entry ${formatNumber(index)}, term ${term}, ${command}, ${committed ? 'committed' : 'not committed'}${durable ? '' : ', not on disk yet'}`,
    /** The text of a cell that has room for one line: the term, which matters more than the command. */
    narrowCell: (note: string, _command: string): string => note,
    empty: 'empty',
    /** The label of the snapshot block in a cell. Screen readers get `snapshot` instead. */
    snapshotCell: (index: number, wide: boolean) =>
      wide ? `snapshot to ${formatNumber(index)}` : `to ${formatNumber(index)}`,
    snapshot: (index: number, term: number) => `snapshot through entry ${formatNumber(index)}, from term ${term}`,
    /** Describes a configuration entry by listing its voters. */
    members: (voters: readonly number[], next: readonly number[] | null) =>
      next === null
        ? `members ${commonPhrases.servers(voters)}`
        : `joint configuration: old members ${commonPhrases.servers(voters)}; new members ${commonPhrases.servers(next)}`,
    row: (id: number, badge: Badge, last: number, commit: number) =>
      `${server(id)}, ${BADGES[badge] ?? badge}, ${formatNumber(last)} ${last === 1 ? 'entry' : 'entries'}, commit index ${formatNumber(commit)}`,
    progress: (match: number, next: number) => `match index ${formatNumber(match)}, next index ${formatNumber(next)}`,
    latest: 'Latest',
    earlier: 'Earlier entries',
  },
  timeline: {
    title: 'Timeline',
    slider: 'Time',
    /** Describes the play head's position for screen readers. */
    now: (time: number, term: number, leader: number | null) =>
      `${formatNumber(Math.floor(time / 1000))} milliseconds${term === 0 ? '' : `, term ${term}`}, ${leader === null ? 'no leader' : `leader ${server(leader)}`}`,
    units: { ms: 'ms', s: 's', clock: '' },
    zoomIn: 'Zoom in',
    zoomOut: 'Zoom out',
    whole: 'Show the whole run',
    moments: 'Key moments',
    mark: (facts: TimelineMarkerTextParams) =>
      `${formatInstant(facts.at)}: ${moment(facts)}${facts.others > 0 ? ` (and ${facts.others} more)` : ''}`,
    lost: (message: string) => `${message}, lost`,
    legend: {
      election: 'election',
      leader: 'new leader',
      commit: 'commit',
      fault: 'fault',
      heal: 'healed',
      crash: 'crash',
      request: 'request',
    },
  },
};
