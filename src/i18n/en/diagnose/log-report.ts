/**
 * The report on the logs of a cluster, in sentences. Each must hold although lines are missing, repeated or not
 * understood: it says what is not known, never that something did not happen.
 */

import type {
  BoundedDuration,
  ReportCaveat,
  ReportFinding,
  UnsupportedFileKind,
  VoteRefusalReason,
} from '../../../diagnose/logs';
import { formatMeasuredDuration, formatNumber, ROUNDING_FUNCTION_BY_BOUND_KIND } from '../../format-numbers';
import { propertyNames } from '../core/property-names';
import { mistakeSentence } from './mistakes';

type Trouble = Extract<ReportFinding, { type: 'slow' }>['trouble'];

type OtherProgram = Extract<UnsupportedFileKind, { type: 'program' }>['program'];

export type SafetyPropertyName = Extract<ReportFinding, { type: 'broken' }>['property'];

/** Why a file cannot be read. For recordings, `text` is already a sentence. */
export type UnreadableFileCause =
  | Exclude<UnsupportedFileKind, { type: 'recording' }>
  | { readonly type: 'recording'; readonly text: string };

const list = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

const count = (number: number, one: string, more: string): string =>
  `${formatNumber(number)} ${number === 1 ? one : more}`;

const times = (number: number): string => (number === 1 ? 'once' : `${formatNumber(number)} times`);

/** 3.4 s, 7 minutes, 5 hours, 3 days. */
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
      return `the disk of ${server} had taken ${span(worst)} for one write`;
    case 'lateHeartbeat':
      return `${server} had sent its heartbeats ${worst === 0 ? '' : `${span(worst)} `}late`;
    case 'slowApply':
      return `${server} had taken ${span(worst)} to apply a request`;
    case 'slowWork':
      return `${server} had been busy with one thing for ${span(worst)}`;
    case 'lostPeer':
      return `another server had lost its connection to ${server}`;
  }
};

const ADVICE: Readonly<Record<Trouble, (server: string) => string>> = {
  slowDisk: (server) => ` Check the disk of ${server} first.`,
  lateHeartbeat: (server) => ` Check the disk and the load of ${server} first.`,
  slowApply: (server) => ` Check the load and the disk of ${server} first.`,
  slowWork: (server) => ` Check the load of ${server} first.`,
  lostPeer: (server) => ` Check the network of ${server} first.`,
};

const EACH: Readonly<Record<Trouble, (server: string, least: string) => string>> = {
  slowDisk: (_, least) => `its disk had taken ${least} or longer for one write`,
  lateHeartbeat: (_, least) => `its heartbeats had been late${least === span(0) ? '' : ` by ${least} or more`}`,
  slowApply: (_, least) => `it had taken ${least} or longer to apply a request`,
  slowWork: (_, least) => `it had been busy with one thing for ${least} or longer`,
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
      return `${when} it was stopped${next === null ? '' : `, and handed over to ${next}`}`;
    case 'crashed':
      return `${when} it crashed`;
    case 'shared':
      return `${next} led the same term`;
    case 'deposed':
      return `${when} it logged that it had lost its leadership, but not why`;
    case 'restarted':
      return 'later it was started again';
    case 'removed':
      return `${when} it was removed from the cluster`;
    case 'lostQuorum':
      return `${when} it heard from too few of the others and stepped down`;
    case 'resigned':
      return `${when} it resigned`;
    case 'handedOver':
      return `${when} it handed over to ${next}`;
    case 'madeWay':
      return `${when} it began a transfer to ${next} and stepped down for it; who won is not known`;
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
      return hasLaterLines ? 'no later leader is known' : 'the logs tell of no later leader';
    case 'unsure':
      return `other lines show ${next} leading, at a time that may be earlier or later`;
    case 'unknown':
      return 'why it ended is not known';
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
    ...(f.isRestartedLater ? [`The log of ${f.server} shows a later restart.`] : []),
    ...(f.comparesClocks ? ['This assumes that the clocks agree.'] : []),
  ].join(' ');
}

/** Why one server or several gave no vote. */
const REASONS: Readonly<Record<VoteRefusalReason, readonly [one: string, several: string]>> = {
  lease: ['that server still had a leader', 'they still had a leader'],
  hasLeader: ['that server still had a leader', 'they still had a leader'],
  logBehind: ['the candidate’s log is behind', 'the candidate’s log is behind theirs'],
  votedOther: ['that vote was already given', 'they had already voted'],
  newerTerm: ['that server was in a newer term', 'they were in a newer term'],
  notMember: ['the candidate is not in the configuration there', 'the candidate is not in their configuration'],
  notVoter: ['the candidate is no voter there', 'the candidate is no voter in their configuration'],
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
  const isAlone = silent.length > 0 && voters !== null && (silent.length + unreachable.length) * 2 >= voters;
  return [
    ...(isRemoved ? ['It was removed from the cluster.'] : []),
    ...refusals.map(({ servers, isMajority, reason, mayHaveFailed }) => {
      const who = isMajority ? 'A majority' : list(servers) || 'Another server';
      const why = reason === null ? '' : `, because ${REASONS[reason][isMajority || servers.length > 1 ? 1 : 0]}`;
      const unless = mayHaveFailed ? ', unless lines about failed requests are missing' : '';
      return `${who} ${reason === 'lease' ? 'ignored' : 'refused'} a request for a vote${why}${unless}.`;
    }),
    ...(unreachable.length > 0 ? [`${list(unreachable)} could not be reached at least once.`] : []),
    ...(late.length > 0 ? [`${list(late)} answered after the next election had begun.`] : []),
    ...(silent.length > 0 ? [`In that time no answer is logged from ${list(silent)}.`] : []),
    ...(isAlone
      ? [
          `They may have been down, cut off, or following a leader. If the cluster has ${voters} voters, it had no majority without them.`,
        ]
      : []),
    ...(returned.length > 0 ? [`Answers of ${list(returned)} are logged only at the end.`] : []),
    ...(learners.length > 0
      ? [`${list(learners)} joined as ${learners.length > 1 ? 'learners' : 'a learner'}, without a vote.`]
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
  switch (f.notice) {
    case 'otherCluster':
      return `${server} and a peer have different cluster IDs, as ${count(f.times, 'line says', 'lines say')}. They belong to two clusters and ignore each other. Check how each was first started, and on which data directory.`;
    case 'noPeers':
      return `${server} held no election, because it knew no peers.`;
    case 'announced':
      return `${f.other} was announced as leader; its term is not known.`;
  }
}

function finding(f: ReportFinding): string {
  switch (f.type) {
    case 'mistake':
      return `${mistakeSentence(f.mistake)}${handling(f.message)}`;
    case 'broken':
      return `${propertyNames[f.property]} is broken: ${f.text ?? `${list(f.servers)} both led in term ${f.term}`}.${
        f.twice.length === 0 ? '' : ` ${list(f.twice)} voted for both.`
      }${handling(f.message)}`;
    case 'unsteady': {
      const lost = `In ${span(f.over)} ${f.server} lost its leadership at least ${times(f.times)}`;
      if (f.trouble === null) return `${lost}.`;
      const cases = f.withTrouble === f.times ? 'each time' : `in ${f.withTrouble} of them`;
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
          ? `${f.server} started an election${f.isOpen ? ', and no leader is known after that' : ''}.`
          : `As far as the lines show, ${f.server} found no leader for ${bounded({ ms: f.lasted, bound: f.isEndExact ? 'exact' : 'atLeast' })}${f.isOpen ? ', until its log ends' : ''}.`;
      return [search, ...outcomes(f)].join(' ');
    }
    case 'failed': {
      if (f.from === null) return `${list(f.stood)} ran for election, and nobody is known to have won.`;
      const terms = f.from === f.to ? `term ${f.from}` : `terms ${f.from} to ${f.to}`;
      return `No leader is known for ${terms}: ${list(f.stood)} ran for election.`;
    }
    case 'ended':
      return leadership(f);
    case 'transfer':
      return `${f.server} began to transfer its leadership to ${f.target}; whether that succeeded is not known.`;
    case 'removed':
      return `${f.server} was removed from the cluster${f.isAddedAgain ? ', and later added again' : ''}.`;
    case 'notice':
      return notice(f);
    case 'lostData':
      return `${f.server || 'A server'} has lost data that it had stored, or runs on the wrong data directory. It crashed on that at least ${times(f.times)}. A restart does not help. If the data is gone and the others have a leader, remove it from the cluster, empty its data directory and add it as a new member.`;
    case 'warning':
      return `${SEVERITIES[f.severity]}${f.times === 1 ? '' : `, ${times(f.times)}`}: ${f.text}`;
    case 'slow':
      return `${SLOW[f.trouble](f.server || 'a server').replace(/^a server/, 'A server')}${f.worst === 0 ? '' : `, up to ${span(f.worst)}`}, as ${count(f.times, 'line says', 'lines say')}.`;
    case 'clock':
      if (f.isZone)
        return `The times of ${f.server} seem to be ${Math.abs(f.by) / HOUR_MS} h ${f.by > 0 ? 'ahead of' : 'behind'} those of ${f.other}, as in another time zone. They are corrected here.`;
      return `The times of ${f.server} are at least ${span(Math.abs(f.by), Math.floor)} ${f.by > 0 ? 'ahead of' : 'behind'} those of ${f.other}: their clocks or time zones differ. They are corrected here.`;
    case 'drift':
      return `${count(f.times, 'line says', 'lines say')} that the clocks of ${f.server} and ${f.other} differ, by up to ${span(f.worst)}. Elections do not depend on it.`;
  }
}

const HOUR_MS = 3_600_000;

const SEVERITIES = { fatal: 'Fatal error', error: 'Error', warning: 'Warning' } as const;

const SLOW: Readonly<Record<Trouble, (server: string) => string>> = {
  slowDisk: (server) => `The disk of ${server} was slow`,
  lateHeartbeat: (server) => `${server} sent heartbeats late`,
  slowApply: (server) => `${server} was slow to apply requests`,
  slowWork: (server) => `${server} was busy with one thing for too long`,
  lostPeer: (server) => `Others lost ${server}`,
};

const READABLE =
  'logs of etcd, Consul, Nomad, Vault, rqlite, CockroachDB, TiKV, Hyperledger Fabric, Kafka (KRaft), RabbitMQ and ClickHouse Keeper, and recordings in the format raft-trace/1';

function aboutProgram({ name, protocol, ask, flag }: OtherProgram): string {
  if (flag !== undefined) return `It tells nothing of elections unless ${name} runs with ${flag}.`;
  const why =
    protocol === undefined
      ? `It cannot be read; what can: ${READABLE}.`
      : protocol === null
        ? 'Its protocol resembles Raft but is another one, so Raft would explain it wrongly.'
        : `Its protocol is ${protocol}, not Raft; Raftarium has a page on it (#protocol=${protocol.toLowerCase()}).`;
  return ask === undefined ? why : `${why} There, ${ask} tells who leads.`;
}

function refusal(file: string, f: UnreadableFileCause): string {
  // Pasted text has no name.
  const name = file === '' ? 'The text' : file;
  switch (f.type) {
    case 'program':
      return `${name} is a log of ${f.program.name}. ${aboutProgram(f.program)}`;
    case 'noElection':
      return `${name} seems to be a log of ${f.program}, but no leader and no candidate was recognised in it. Save more lines, from before the trouble on.`;
    case 'quiet':
      return `${name} is about Raft, but no leader and no candidate was recognised in it. Save more lines, from before the trouble on.`;
    case 'ownWords':
      return `${name} speaks of leaders or elections in words that cannot be read. What can be read: ${READABLE}. A few lines of code make your own program write such recordings: see docs/guides/trace.md.`;
    case 'noRaft':
      return `No line about Raft was recognised in ${name}. What can be read: ${READABLE}.`;
    case 'packed':
      return `${name} is compressed in a way that cannot be read here. Unpack it first; gzip, zip and tar need no unpacking.`;
    case 'binary':
      return `${name} is not a text file. What can be read: ${READABLE}.`;
    case 'broken':
      return `${name} is compressed, and its end is missing or damaged.`;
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
        ? `The file has ${f.count} runs, one after the other, each with its own terms.`
        : `Terms start over, as if the cluster was created again or restored: the files are read as ${f.count} runs, each with its own terms.`;
    case 'mixed':
      return `Term ${f.term} was led by ${list(f.servers)}. A server may have lost its state or been restored from an older copy, or lines of several Raft groups are mixed here, so this proves nothing.`;
    case 'groups':
      return `The lines are read as ${f.names.length} Raft groups, each with its own terms and leaders: ${f.names.join(', ')}.`;
    case 'silent':
      return `There is no log from ${list(f.servers)}, so anything seen only there is missing.`;
    case 'unnamed':
      return `It is not known which server wrote ${list(f.servers)}, so the name of the log stands for it. Other lines may call it by its id or address.`;
    case 'ledAlone':
      return `${list(f.servers)} led a metadata store without other members and deleted it, as a node does before it joins a cluster. That is left out.`;
    case 'clocks':
      return 'The clocks or time zones differ, so times from different logs are only roughly comparable.';
    case 'mixedLines':
      return 'Lines of several servers seem to be mixed here, and not all tell which server wrote them. Open the log of each server as its own file to learn more.';
    case 'oneWriter':
      return 'All lines are read as the log of one server. If they come from several, open each part as its own file.';
    case 'noYear':
      return 'The times have no year.';
    case 'noDate':
      return 'The times have no date.';
    case 'noTerms':
      return 'The terms of the elections are not known, so they are told apart by their order.';
    case 'noTimes':
      return 'No times were recognised, so the lines are read in order.';
    case 'electionsOnly':
      return 'Such logs record elections but not entries, so only Election Safety can be checked.';
    case 'noEntries':
      return `No log ever has an entry, so only elections were judged.${f.isLab ? ' If the test called Start, the command was not appended.' : ''}`;
    case 'noLeader':
      return 'No server leads in the recording.';
    case 'lacksLines':
      return 'Lines are missing, so nobody is blamed for what is not there.';
    case 'passedOver':
      return `${count(f.lines, 'line is', 'lines are')} not part of the recording.`;
    case 'noRaft':
      return f.files.length > 3
        ? `${formatNumber(f.files.length)} other files have no line that was recognised as Raft’s.`
        : `${list(f.files)}: no line about Raft was recognised.`;
    case 'unread':
      return f.why.type === 'recording'
        ? `${f.file} is a recording that cannot be read. Open it alone to learn why.`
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
  warnings: 'Warnings and errors near changes of leader and at the ends of the logs',
  leaders: 'Who led, and why it ended',
  open: 'What the files leave open',
  line: (file: string, line: number): string => `${file === '' ? 'Line' : `${file}, line`} ${formatNumber(line)}`,
  /** Unfolds the lines that a sentence rests on. */
  proof: (lines: number): string => (lines === 1 ? 'Show the line' : `Show the ${lines} lines`),
  stage: 'Watch this moment',
  /** Opens the page on another protocol. */
  protocol: (name: string): string => `About ${name}`,
  /** Opens a scenario in which the same happens. */
  example: 'See how this comes about',
  realBug: 'See a real bug of this kind',
  /** Opens a scenario that explains terms. */
  clocks: 'Why Raft needs no clocks',
  more: (rest: number): string => `Show more of ${formatNumber(rest)}`,
};

export const logReportTexts = {
  finding,
  open,
  refusal,
  property: (name: SafetyPropertyName): string => propertyNames[name],
  page,
};
