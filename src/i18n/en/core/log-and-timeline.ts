import type { KeyMomentType } from '../../../engine/trace/trace-types';
import { formatDuration, formatInstant, formatNumber } from '../../format-numbers';
import { commonPhrases } from './common-phrases';

export type TimelineMarkerTextParams = {
  readonly kind: KeyMomentType | 'commit';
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

const { server } = commonPhrases;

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
      return `${somebody(id)} restarts`;
    case 'pause':
      return `${somebody(id)} pauses`;
    case 'resume':
      return `${somebody(id)} resumes`;
    case 'cut':
      return 'the network is partitioned';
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
    duration: formatDuration,
    unavailable: (length: number) => `unavailable for ${formatDuration(length)}`,
    stillUnavailable: 'still unavailable',
    otherOutcomes: 'See what else could have happened',
    latency: 'Time to commit each write',
    latencies: (count: number, slowest: number) =>
      `Writes committed: ${count}. The slowest took ${formatDuration(slowest)}.`,
    export: {
      open: 'Export',
      title: 'Export the timeline',
      key: 'Each lane is a server, each color is a term, and a thick lane is a leader. Slanted lines are messages. The track at the bottom is solid while the cluster is available and dotted while it isn’t.',
    },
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
