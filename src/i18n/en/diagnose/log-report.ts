/**
 * The sentences of the report on a cluster's logs. Each must be true even if log lines are missing, repeated, or not
 * understood, so none may conclude from a missing line that something didn't happen.
 */

import type {
  BoundedDuration,
  ReportCaveat,
  ReportFinding,
  UnsupportedFileKind,
  VoteRefusalReason,
} from '../../../diagnose/logs';
import { MAX_JSON_DEPTH } from '../../../engine/utils';
import { formatMeasuredDuration, formatNumber, ROUNDING_FUNCTION_BY_BOUND_KIND } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { propertyNames } from '../core/property-names';
import { mistakeSentence } from './mistakes';

type Trouble = Extract<ReportFinding, { type: 'slow' }>['trouble'];

type OtherProgram = Extract<UnsupportedFileKind, { type: 'program' }>['program'];

export type SafetyPropertyName = Extract<ReportFinding, { type: 'broken' }>['property'];

/** Why a file cannot be read. For recordings, `text` is already a sentence. */
export type UnreadableFileCause =
  Exclude<UnsupportedFileKind, { type: 'recording' }> | { readonly type: 'recording'; readonly text: string };

const { list } = commonPhrases;

const count = (number: number, one: string, more: string): string =>
  `${formatNumber(number)} ${number === 1 ? one : more}`;

const some = (items: readonly string[]): string =>
  list(items.length > 10 ? [...items.slice(0, 9), `${formatNumber(items.length - 9)} more`] : items);

const times = (number: number): string => (number === 1 ? 'once' : `${formatNumber(number)} times`);

/** Formats a duration, such as "3.4 s", "7 minutes", "5 hours", or "3 days". */
function span(ms: number, round = Math.round): string {
  if (ms < 120_000) return formatMeasuredDuration(ms, 'ms', 's', round);
  const minutes = round(ms / 60_000);
  if (minutes < 120) return `${minutes} minutes`;
  const hours = round(minutes / 60);
  return hours < 48 ? `${hours} hours` : `${formatNumber(round(hours / 24))} days`;
}

/** What had gone wrong at a server, and how long it took. */
const before = (trouble: Trouble, server: string, worst: number): string => {
  switch (trouble) {
    case 'slowDisk':
      return `${server}’s disk had taken ${span(worst)} for one write`;
    case 'lateHeartbeat':
      return `${server} had sent its heartbeats ${worst === 0 ? '' : `${span(worst)} `}late`;
    case 'slowApply':
      return `${server} had taken ${span(worst)} to apply a request`;
    case 'slowWork':
      return `${server} had been busy with a single task for ${span(worst)}`;
    case 'lostPeer':
      return `another server had lost its connection to ${server}`;
  }
};

const ADVICE: Readonly<Record<Trouble, (server: string) => string>> = {
  slowDisk: (server) => ` Check the disk on ${server} first.`,
  lateHeartbeat: (server) => ` Check the disk and load on ${server} first.`,
  slowApply: (server) => ` Check the load and disk on ${server} first.`,
  slowWork: (server) => ` Check the load on ${server} first.`,
  lostPeer: (server) => ` Check ${server}’s network connection first.`,
};

const EACH: Readonly<Record<Trouble, (server: string, least: string) => string>> = {
  slowDisk: (_, least) => `its disk had taken ${least} or longer for one write`,
  lateHeartbeat: (_, least) => `its heartbeats had been late${least === span(0) ? '' : ` by ${least} or more`}`,
  slowApply: (_, least) => `it had taken ${least} or longer to apply a request`,
  slowWork: (_, least) => `it had been busy with a single task for ${least} or longer`,
  lostPeer: () => 'another server had lost its connection to it',
};

const BOUNDS = { exact: '', atMost: 'at most ', atLeast: 'at least ' } as const;

const bounded = ({ ms, bound }: BoundedDuration): string =>
  `${BOUNDS[bound]}${span(ms, ROUNDING_FUNCTION_BY_BOUND_KIND[bound])}`;

type Leadership = Extract<ReportFinding, { type: 'ended' }>;

/** How a leadership ended. */
function ended({ end, next, server, isEndDirect, leftAfter, hasLaterLines }: Leadership): string {
  const when = isEndDirect ? 'then' : leftAfter === null ? 'later' : `${span(leftAfter)} after that election`;
  switch (end) {
    case 'stopped':
      return `${when} it was stopped${next === null ? '' : ` and handed over to ${next}`}`;
    case 'crashed':
      return `${when} it crashed`;
    case 'shared':
      return `${next} led the same term`;
    case 'deposed':
      return `${when} it logged that it had lost its leadership, but not why`;
    case 'restarted':
      return 'later it was restarted';
    case 'removed':
      return `${when} it was removed from the cluster`;
    case 'lostQuorum':
      return `${when} it heard from too few of the others and stepped down`;
    case 'resigned':
      return `${when} it resigned`;
    case 'handedOver':
      return `${when} it handed over to ${next}`;
    case 'madeWay':
      return `${when} it began a transfer to ${next} and stepped down for it; the winner is unknown`;
    case 'outvoted':
      return `${when} ${next} started an election`;
    case 'replaced':
      return `the next known leader is ${next}`;
    case 'newerTerm':
      return `${when} it ${next === null ? 'learned of a newer term' : `learned that ${next} was in a newer term`}${isEndDirect ? `${next === null ? '' : ','} and stepped down` : ''}`;
    case 'challenged':
      return `later ${next} started an election; whether ${server} still led is not known`;
    case 'anew':
      return 'then a new run began';
    case 'open':
      return hasLaterLines ? 'no later leader is known' : 'the logs show no later leader';
    case 'unsure':
      return `other lines show ${next} as the leader, either before or after that`;
    case 'unknown':
      return 'it’s unclear why that ended';
  }
}

function leadership(f: Leadership): string {
  const led = `${f.server} led${f.term === null ? '' : ` term ${f.term}${f.isTermGuessed ? ' (probably)' : ''}`}`;
  if (f.end === 'open' && f.lasted !== null)
    return `${led}; no later leader is known in the next ${span(f.lasted.ms)} of the logs.`;
  return [
    `${led}${f.lasted === null ? '' : ` for ${bounded(f.lasted)}`}; ${ended(f)}.`,
    ...(f.lostBy === null ? [] : [`${f.lostBy.server} lost ${f.server} as its leader after ${span(f.lostBy.after)}.`]),
    ...(f.cause === null ? [] : [`Around that time, ${before(f.cause, f.server, f.worst)}.`]),
    ...(f.isRestartedLater ? [`${f.server}’s log shows a later restart.`] : []),
    ...(f.comparesClocks ? ['This assumes that the clocks agree.'] : []),
  ].join(' ');
}

/** Why a vote was denied, worded for one server and for several. */
const REASONS: Readonly<Record<VoteRefusalReason, readonly [one: string, several: string]>> = {
  lease: ['that server still had a leader', 'they still had a leader'],
  hasLeader: ['that server still had a leader', 'they still had a leader'],
  logBehind: ['the candidate’s log is behind', 'the candidate’s log is behind theirs'],
  votedOther: ['that server had already voted', 'they had already voted'],
  newerTerm: ['that server was in a newer term', 'they were in a newer term'],
  notMember: ['the candidate is not in that server’s configuration', 'the candidate is not in their configuration'],
  notVoter: [
    'the candidate is not a voter in that server’s configuration',
    'the candidate is not a voter in their configuration',
  ],
  priority: ['the candidate’s priority is too low', 'the candidate’s priority is too low'],
};

/** What became of a server's requests for votes. */
function outcomes({
  isRemoved,
  refusals,
  unreachable,
  late,
  returned,
  silent,
  learners,
  voters,
}: Extract<ReportFinding, { type: 'searched' }>): string[] {
  const isAlone = silent.length > 0 && voters !== null && new Set([...silent, ...unreachable]).size * 2 >= voters;
  const isExplained = silent.some((server) => unreachable.includes(server));
  return [
    ...(isRemoved ? ['It was removed from the cluster.'] : []),
    ...refusals.map(({ servers, isMajority, reason, mayHaveFailed }) => {
      const who = isMajority ? 'A majority' : list(servers) || 'Another server';
      const why = reason === null ? '' : ` because ${REASONS[reason][isMajority || servers.length > 1 ? 1 : 0]}`;
      const unless = mayHaveFailed ? ', unless lines about failed requests are missing' : '';
      return `${who} ${reason === 'lease' ? 'ignored' : 'denied'} a vote request${why}${unless}.`;
    }),
    ...(unreachable.length > 0 ? [`${list(unreachable)} could not be reached at least once.`] : []),
    ...(late.length > 0 ? [`${list(late)} replied after the next election had begun.`] : []),
    ...(silent.length > 0 ? [`No reply from ${list(silent)} was logged during that time.`] : []),
    ...(isAlone && !isExplained ? ['They may have been down, cut off, or following a leader.'] : []),
    ...(isAlone ? [`If the cluster has ${voters} voters, it had no majority without them.`] : []),
    ...(returned.length > 0 ? [`Replies from ${list(returned)} appear only at the end.`] : []),
    ...(learners.length > 0
      ? [`${list(learners)} joined as ${learners.length > 1 ? 'non-voting learners' : 'a non-voting learner'}.`]
      : []),
  ];
}

function handling(message: Extract<ReportFinding, { type: 'broken' }>['message']): string {
  if (message === null) return '';
  const what = message.type === 'heartbeat' ? 'a heartbeat (AppendEntries without entries)' : message.type;
  return ` It happened when ${message.to} handled ${what} from ${message.from}.`;
}

function notice(f: Extract<ReportFinding, { type: 'notice' }>): string {
  const server = f.server || 'A server';
  const lines = `according to ${count(f.times, 'line', 'lines')}${f.over === null ? '' : ` spanning ${span(f.over, Math.floor)}`}`;
  switch (f.notice) {
    case 'cannotReach':
      return `${server} couldn’t reach ${f.other ?? 'a peer'}, ${lines}.${f.error === null ? '' : ` One error was “${f.error}.”`}`;
    case 'noLeader':
      return `${server} found no leader to handle requests${f.term === null ? '' : ` in term ${f.term}`}, ${lines}.`;
    case 'noVoters':
      return `${server} knew of no voters, so it couldn’t hold an election and could only wait to find an existing leader. If this is a new cluster, check that its storage was formatted with the initial controllers.`;
    case 'cannotStand':
      return `${server} didn’t start an election because it wasn’t eligible. Check that its own configuration lists it as a voter.`;
    case 'otherCluster':
      return `${server} and a peer have different cluster IDs, according to ${count(f.times, 'line', 'lines')}. They belong to different clusters and ignore each other. Check how each was first started and which data directory it uses.`;
    case 'noPeers':
      return `${server} didn’t start an election because it had no known peers.`;
    case 'unlisted':
      return `${server} started at an address that isn’t in its own configuration, which lists ${f.other}. If its address has changed, the configuration still expects it at the old one. Restore that address, or update the configuration.`;
    case 'announced':
      return `${f.other} was announced as leader; its term is not known.`;
  }
}

function finding(f: ReportFinding): string {
  switch (f.type) {
    case 'mistake':
      return `${mistakeSentence(f.mistake)}${handling(f.message)}`;
    case 'broken':
      return `${propertyNames[f.property]} was violated: ${f.text ?? `${list(f.servers)} both led in term ${f.term}`}.${f.twice.length === 0 ? '' : ` ${list(f.twice)} voted for both.`}${handling(f.message)}`;
    case 'unsteady': {
      const lost = `In ${span(f.over)}, ${f.server} lost its leadership at least ${times(f.times)}`;
      if (f.trouble === null) return `${lost}.`;
      const cases = f.withTrouble === f.times ? 'each time,' : `in ${f.withTrouble} of those cases,`;
      return `${lost}; ${cases} ${EACH[f.trouble](f.server, span(f.least))}.${ADVICE[f.trouble](f.server)}`;
    }
    case 'leaderless': {
      const when = `${f.term === null ? '' : ` before term ${f.term}`}${f.comparesClocks ? ', if the clocks agree' : ''}`;
      const lost =
        f.disconnected.length === 0 ? '' : ` That began when a server lost its connection to ${list(f.disconnected)}.`;
      return f.mayHaveHadLeader
        ? `No leader is known for ${span(f.lasted.ms)}${when}. There may have been one.${lost}`
        : `The logs show no leader for ${bounded(f.lasted)}${when}.`;
    }
    case 'searched': {
      const search =
        f.lasted === null
          ? `${f.server} started an election${f.isOpen && !f.isLedLater ? ', and no leader is known after that' : ''}.`
          : `As far as the logs show, ${f.server} found no leader for ${bounded({ ms: f.lasted, bound: f.isEndExact ? 'exact' : 'atLeast' })}${f.isOpen ? ', until its log ends' : ''}.`;
      return [search, ...outcomes(f)].join(' ');
    }
    case 'failed': {
      const later =
        f.laterLeader === null ? '' : ` ${f.laterLeader} was the leader afterward, but its term isn’t known.`;
      if (f.from === null) return `${list(f.stood)} ran for election, and nobody is known to have won.${later}`;
      const terms = f.from === f.to ? `term ${f.from}` : `terms ${f.from} to ${f.to}`;
      return `No leader is known for ${terms}: ${list(f.stood)} ran for election.${later}`;
    }
    case 'ended':
      return leadership(f);
    case 'transfer':
      return `${f.server} began to transfer its leadership to ${f.target}; whether that succeeded is not known.`;
    case 'steppedDown': {
      const who = f.server || (f.suspect === null ? 'A leader' : `A leader, probably ${f.suspect},`);
      const what = f.hasLostQuorum ? 'heard from too few of the others and stepped down' : 'resigned';
      const doubt = f.server === '' ? ' The line itself doesn’t say which server wrote it.' : '';
      return `${who} ${what}${f.times === 1 ? '' : ` ${times(f.times)}`}.${doubt}`;
    }
    case 'removed':
      return `${f.server} was removed from the cluster${f.isAddedAgain ? ' and later added again' : ''}.`;
    case 'notice':
      return notice(f);
    case 'lostData':
      return `${f.server || 'A server'} has lost stored data or is using the wrong data directory, and it crashed at least ${times(f.times)} as a result. Restarting won’t help. If the data is gone and the other servers have a leader, remove it from the cluster, empty its data directory, and add it as a new member.`;
    case 'warning':
      return `${SEVERITIES[f.severity]}${f.sources.length === 0 ? '' : ` in ${some(f.sources)}`}${f.times === 1 ? '' : `, ${times(f.times)}`}: ${f.text}`;
    case 'slow':
      return `${SLOW[f.trouble](f.server || 'a server').replace(/^a server/, 'A server')}${f.worst === 0 ? '' : `, up to ${span(f.worst)}`}, according to ${count(f.times, 'line', 'lines')}.`;
    case 'clock':
      if (f.isZone)
        return `Timestamps from ${f.server} seem to be ${Math.abs(f.by) / HOUR_MS} h ${f.by > 0 ? 'ahead of' : 'behind'} those from ${f.other}, which suggests a different time zone. This report corrects for that.`;
      return `Timestamps from ${f.server} are at least ${span(Math.abs(f.by), Math.floor)} ${f.by > 0 ? 'ahead of' : 'behind'} those from ${f.other}, so their clocks or time zones differ. This report corrects for that.`;
    case 'drift':
      return `${count(f.times, 'line says', 'lines say')} that the clocks on ${f.server} and ${f.other} differ by up to ${span(f.worst)}. This doesn’t affect elections.`;
  }
}

const HOUR_MS = 3_600_000;

const SEVERITIES = { fatal: 'Fatal error', error: 'Error', warning: 'Warning' } as const;

const SLOW: Readonly<Record<Trouble, (server: string) => string>> = {
  slowDisk: (server) => `${server}’s disk was slow`,
  lateHeartbeat: (server) => `${server} sent heartbeats late`,
  slowApply: (server) => `${server} was slow to apply requests`,
  slowWork: (server) => `${server} was busy with a single task for too long`,
  lostPeer: (server) => `Other servers lost contact with ${server}`,
};

const READABLE =
  'logs from etcd, Consul, Nomad, Vault, rqlite, CockroachDB, TiKV, Qdrant, Hyperledger Fabric, Kafka (KRaft), RabbitMQ, and ClickHouse Keeper, as well as raft-trace/1 recordings';

function aboutProgram({ name, protocol, ask, flag }: OtherProgram): string {
  if (flag !== undefined) return `It doesn’t record elections unless ${name} runs with ${flag}.`;
  const why =
    protocol === undefined
      ? `That format isn’t supported. Raftarium can read ${READABLE}.`
      : protocol === null
        ? 'Its protocol is similar to Raft but not the same, so a Raft analysis would be misleading.'
        : `Its protocol is ${protocol}, not Raft; Raftarium has a page on it (#protocol=${protocol.toLowerCase()}).`;
  return ask === undefined ? why : `${why} To find its leader, use ${ask}.`;
}

function refusal(file: string, f: UnreadableFileCause): string {
  // Pasted text has no name.
  const name = file === '' ? 'The text' : file;
  switch (f.type) {
    case 'program':
      return `${name} is a log from ${f.program.name}. ${aboutProgram(f.program)}`;
    case 'noElection':
      return `${name} seems to be a log from ${f.program}, but no leader or candidate was found in it. To see elections, include more lines, starting before the problem began.`;
    case 'quiet':
      return `${name} mentions Raft, but no leader or candidate was found in it. To see elections, include more lines, starting before the problem began.`;
    case 'ownWords':
      return `${name} mentions leaders or elections, but its format isn’t supported. Raftarium can read ${READABLE}. Your own program can write a recording with a few lines of code (see docs/guides/trace.md).`;
    case 'noRaft':
      return `No Raft log lines were recognized in ${file || 'the text'}. Raftarium can read ${READABLE}.`;
    case 'tooDeep':
      return `${name} has JSON that’s nested more than ${MAX_JSON_DEPTH} levels deep, so those lines were skipped.`;
    case 'packed':
      return `${name} uses an unsupported compression format. Extract it first, or use gzip, zip, or tar.`;
    case 'binary':
      return `${name} is not a text file. Raftarium can read ${READABLE}.`;
    case 'broken':
      return `${name} is a compressed file that’s truncated or corrupted.`;
    case 'empty':
      return `${name} is empty.`;
    case 'recording':
      return `${name}: ${f.text}.`;
  }
}

function open(f: ReportCaveat): string {
  switch (f.type) {
    case 'runs':
      return f.isRecording
        ? `The file contains ${f.count} consecutive runs, each with its own terms.`
        : `Terms start over, as if the cluster had been recreated or restored. The files are treated as ${f.count} runs, each with its own terms.`;
    case 'mixed':
      return `Term ${f.term} was led by ${list(f.servers)}. A server may have lost its state or been restored from an older copy, or lines from several Raft groups may be mixed together, so this doesn’t prove that there’s a bug. For the same reason, the report draws no conclusions about this group’s elections.`;
    case 'severalGroups':
      return `The terms logged by ${f.server} don’t fit a single Raft group, so the lines may come from several groups or clusters. If so, the list of leaders mixes them up. The report draws no conclusions about these elections.`;
    case 'groups':
      return `The lines are treated as ${f.names.length} Raft groups, each with its own terms and leaders: ${f.names.join(', ')}.`;
    case 'unusedGroups':
      return `This report leaves out Raft ${f.names.length > 1 ? 'groups' : 'group'} ${some(f.names)}, where the lines show no leader or election.`;
    case 'unusedLines':
      return `This report doesn’t use ${f.lines.length > 1 ? 'lines' : 'line'} ${some(f.lines.map(String))}${f.file && ` of ${f.file}`}, which it recognized but couldn’t connect to a leader or an election.`;
    case 'silent':
      return `There is no log from ${list(f.servers)}, so anything seen only there is missing.`;
    case 'unnamed':
      return `It’s unclear which server wrote ${list(f.servers)}, so the log’s name is used instead. Other lines may refer to that server by its ID or address.`;
    case 'ledAlone':
      return `${list(f.servers)} led a single-member metadata store and deleted it, as a node does before it joins a cluster. This report leaves that out.`;
    case 'clocks':
      return 'The clocks or time zones differ, so times from different logs are only roughly comparable.';
    case 'mixedLines':
      return 'Lines from several servers seem to be mixed together, and some don’t say which server wrote them. For better results, open each server’s log as a separate file.';
    case 'oneWriter':
      return 'All lines are treated as one server’s log. If they come from several servers, open each part as a separate file.';
    case 'noYear':
      return 'The timestamps don’t include a year.';
    case 'noDate':
      return 'The timestamps don’t include a date.';
    case 'noTerms':
      return 'The election terms are unknown, so elections are identified by their order.';
    case 'noTimes':
      return 'No timestamps were recognized, so the lines are read in file order.';
    case 'electionsOnly':
      return 'These logs record elections but not entries, so only Election Safety can be checked.';
    case 'noEntries':
      return `Every log stays empty, so only elections were checked.${f.isLab ? ' If the test called Start, the command was not appended.' : ''}`;
    case 'noLeader':
      return 'No server becomes the leader in this recording.';
    case 'lacksLines':
      return 'Some lines are missing, so an absent event isn’t treated as a bug.';
    case 'passedOver':
      return `${count(f.lines, 'line is', 'lines are')} not part of the recording.`;
    case 'noRaft':
      return f.files.length > 3
        ? `${formatNumber(f.files.length)} files contain no recognizable Raft log lines.`
        : `No Raft log lines were recognized in ${list(f.files) || 'the text'}.`;
    case 'unread':
      return f.why.type === 'recording'
        ? `${f.file} is a recording that cannot be read. Open it by itself to see why.`
        : refusal(f.file, f.why);
  }
}

/** The report as a page of its own. */
const page = {
  title: 'What the logs say',
  close: 'Close',
  about: (servers: readonly string[], from: string, to: string): string =>
    `${list(servers)}${from === '' ? '' : `, from ${from} to ${to}`}.`,
  here: 'The logs were read on this computer and never left it.',
  group: 'Raft group',
  copy: 'Copy as Markdown',
  copied: 'Copied',
  findings: 'What stands out',
  allClear: {
    elections:
      'The Raft elections in these files show no term with two leaders and no long outage. That doesn’t prove that the cluster was healthy, because most other lines aren’t checked.',
    recording: 'The recorded events show no safety violation, and none of the mistakes that Raftarium looks for.',
  },
  warnings: 'Warnings and errors near leader changes and at the end of each log',
  leaders: 'Leadership history',
  open: 'What the files don’t tell us',
  line: (file: string, line: number): string => `${file === '' ? 'Line' : `${file}, line`} ${formatNumber(line)}`,
  /** Expands the log lines that support a sentence. */
  proof: (lines: number): string => (lines === 1 ? 'Show the line' : `Show the ${lines} lines`),
  stage: 'Watch this moment',
  /** Links to the page about another protocol. */
  protocol: (name: string): string => `About ${name}`,
  /** Links to a scenario in which the same thing happens. */
  example: 'See how this happens',
  realBug: 'See a real bug of this kind',
  /** Replaces `example` for findings about the servers' clocks. */
  clocks: 'Why Raft doesn’t need synchronized clocks',
  more: (rest: number): string => `Show more (${formatNumber(rest)} left)`,
};

export const logReportTexts = {
  finding,
  open,
  refusal,
  property: (name: SafetyPropertyName): string => propertyNames[name],
  page,
};
