/** The report on the logs of a cluster, in sentences. */
import type {
  BoundedDuration,
  ReportCaveat,
  ReportFinding,
  UnsupportedFileKind,
  VoteRefusalReason,
} from '../../../diagnose/logs';
import { formatMeasuredDuration, formatNumber, ROUNDING_FUNCTION_BY_BOUND_KIND } from '../../format-numbers';
import { mistakeSentence } from './mistakes';

type Trouble = Extract<ReportFinding, { type: 'slow' }>['trouble'];

type OtherProgram = Extract<UnsupportedFileKind, { type: 'program' }>['program'];

export type SafetyPropertyName = Extract<ReportFinding, { type: 'broken' }>['property'];

/** Why a file cannot be read. For recordings, `text` is already a sentence. */
export type UnreadableFileCause =
  | Exclude<UnsupportedFileKind, { type: 'recording' }>
  | { readonly type: 'recording'; readonly text: string };

const PROPERTIES: Readonly<Record<SafetyPropertyName, string>> = {
  electionSafety: 'Election Safety',
  leaderAppendOnly: 'Leader Append-Only',
  logMatching: 'Log Matching',
  leaderCompleteness: 'Leader Completeness',
  stateMachineSafety: 'State Machine Safety',
  linearizability: 'Linearizability',
};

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

/** How a leadership ended. */
function ended({ end, next, server }: Extract<ReportFinding, { type: 'ended' }>): string {
  switch (end) {
    case 'stopped':
      return next === null ? 'then it was stopped' : `then it was stopped, and handed over to ${next}`;
    case 'restarted':
      return 'later it was started again';
    case 'removed':
      return 'then it was removed from the cluster';
    case 'lostQuorum':
      return 'then it heard from too few of the others and stepped down';
    case 'resigned':
      return 'then it resigned';
    case 'handedOver':
      return `then it handed over to ${next}`;
    case 'madeWay':
      return `then it began a transfer to ${next} and stepped down for it; no line shows who won`;
    case 'outvoted':
      return `then ${next} started an election`;
    case 'newerTerm':
      return `then it ${next === null ? 'learned of a newer term' : `learned that ${next} was in a newer term,`} and stepped down`;
    case 'challenged':
      return `later ${next} asked for votes, but no line shows a new leader or that ${server} stepped down`;
    case 'anew':
      return 'then a new run began';
    case 'open':
      return 'the logs tell of no later leader';
    case 'unsure':
      return `other lines show ${next} leading, but none shows a change of leader`;
    case 'unknown':
      return 'the files do not say why it ended';
  }
}

/** Why one server or several gave no vote. */
const REASONS: Readonly<Record<VoteRefusalReason, readonly [one: string, several: string]>> = {
  lease: ['that server still had a leader', 'they still had a leader'],
  hasLeader: ['that server still had a leader', 'they still had a leader'],
  logBehind: ['its log is behind', 'its log is behind theirs'],
  votedOther: ['that vote was already given', 'they had already voted'],
  newerTerm: ['that server was in a newer term', 'they were in a newer term'],
  notMember: ['it is not in the configuration there', 'it is not in their configuration'],
  notVoter: ['it is no voter there', 'it is no voter in their configuration'],
  priority: ['its priority is too low', 'its priority is too low'],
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
  const among = voters === null ? '' : `${silent.length} of ${voters} voting members: `;
  const isAlone = voters !== null && (silent.length + unreachable.length) * 2 >= voters;
  return [
    ...(isRemoved ? ['It was removed from the cluster.'] : []),
    ...refusals.map(({ servers, isMajority, reason }) => {
      const who = isMajority ? 'A majority' : list(servers) || 'Another server';
      const why = reason === null ? '' : `, because ${REASONS[reason][isMajority || servers.length > 1 ? 1 : 0]}`;
      return `${who} ${reason === 'lease' ? 'ignored' : 'refused'} its requests for votes${why}.`;
    }),
    ...(unreachable.length > 0 ? [`${list(unreachable)} could not be reached.`] : []),
    ...(late.length > 0 ? [`${list(late)} answered only after the next election had begun.`] : []),
    ...(silent.length > 0 ? [`No answer is logged from ${among}${list(silent)}.`] : []),
    ...(isAlone ? ['They may have been down, cut off, or following a leader; without them it had no majority.'] : []),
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

function finding(f: ReportFinding): string {
  switch (f.type) {
    case 'mistake':
      return `${mistakeSentence(f.mistake)}${handling(f.message)}`;
    case 'broken':
      return `${PROPERTIES[f.property]} is broken: ${f.text ?? `${list(f.servers)} both led in term ${f.term}`}.${
        f.twice.length === 0 ? '' : ` ${list(f.twice)} voted for both.`
      }${handling(f.message)}`;
    case 'unsteady': {
      const lost = `In ${span(f.over)} ${f.server} lost its leadership ${times(f.times)}`;
      if (f.trouble === null) return `${lost}.`;
      const cases = f.withTrouble === f.times ? 'each time' : `in ${f.withTrouble} of them`;
      return `${lost}; ${cases} ${EACH[f.trouble](f.server, span(f.least))}.${ADVICE[f.trouble](f.server)}`;
    }
    case 'leaderless': {
      const lasted = `for ${bounded(f.lasted)}${f.term === null ? '' : ` before term ${f.term}`}`;
      return `The logs show no leader ${lasted}${f.comparesClocks ? ', if their clocks agree' : ''}.${f.mayHaveHadLeader ? ' One may be missing from them.' : ''}`;
    }
    case 'searched': {
      const lasted = `${f.lasted === null ? '' : ` for ${bounded({ ms: f.lasted, bound: f.isEndExact ? 'exact' : 'atLeast' })}`}${f.isOpen ? ', until its log ends' : ''}`;
      return [`${f.server} found no leader${lasted}.`, ...outcomes(f)].join(' ');
    }
    case 'failed': {
      if (f.from === null) return `${list(f.stood)} ran for election, and nobody is known to have won.`;
      const terms = f.from === f.to ? `term ${f.from}` : `terms ${f.from} to ${f.to}`;
      return `No leader is known for ${terms}: ${list(f.stood)} ran for election.`;
    }
    case 'ended': {
      const led = `${f.server} led${f.term === null ? '' : ` term ${f.term}`}`;
      if (f.end === 'open' && f.lasted !== null)
        return `${led}; the logs go on for ${span(f.lasted.ms)} and tell of no later leader.`;
      const cause = f.cause === null ? '' : ` Just before, ${before(f.cause, f.server, f.worst)}.`;
      const restart = f.isRestartedLater ? ` The log of ${f.server} shows a later restart.` : '';
      return `${led}${f.lasted === null ? '' : ` for ${bounded(f.lasted)}`}; ${ended(f)}.${cause}${restart}`;
    }
    case 'transfer':
      return `${f.server} began to transfer its leadership to ${f.target}; no line shows that this succeeded.`;
    case 'removed':
      return `${f.server} was removed from the cluster${f.isAddedAgain ? ', and later added again' : ''}.`;
    case 'lostData':
      return `${f.server} has lost data that it had stored, and crashed on that ${times(f.times)}. A restart does not help: remove it from the cluster, empty its data directory and add it as a new member.`;
    case 'warning':
      return `${SEVERITIES[f.severity]}${f.times === 1 ? '' : `, ${times(f.times)}`}: ${f.text}`;
    case 'slow':
      return `${SLOW[f.trouble](f.server)} ${times(f.times)}${f.worst === 0 ? '' : `, up to ${span(f.worst)}`}.`;
    case 'clock':
      return `The clock of ${f.server} is ${span(Math.abs(f.by))} ${f.by > 0 ? 'ahead of' : 'behind'} the others. Times are corrected here.`;
    case 'drift':
      return `${f.server} measured ${times(f.times)} that its clock and that of ${f.other} differ, by up to ${span(f.worst)}. Elections do not depend on it.`;
  }
}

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
    case 'quiet':
      return `${name} is about Raft, but tells of no leader and no candidate. Save more lines, from before the trouble on.`;
    case 'ownWords':
      return `${name} describes elections in its own words, which cannot be read. What can be read: ${READABLE}. A few lines of code make your own program write such recordings: see docs/trace.md.`;
    case 'noRaft':
      return `No line of ${name} is about Raft. What can be read: ${READABLE}.`;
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
        : `The cluster was created again: the files have ${f.count} runs, each with its own terms.`;
    case 'mixed':
      return `Several servers say that they led term ${f.term}. Lines of several Raft groups may be mixed here, so this proves nothing.`;
    case 'groups':
      return `There are ${f.names.length} Raft groups, each with its own terms and leaders: ${f.names.join(', ')}.`;
    case 'silent':
      return `There is no log from ${list(f.servers)}, so anything seen only there is missing.`;
    case 'unnamed':
      return `No line tells which server wrote ${list(f.servers)}, so the name of the log stands for it. Other lines may call it by its id or address.`;
    case 'mixedLines':
      return 'Lines of several servers are mixed here, and not all tell which server wrote them. Open the log of each server as its own file to learn more.';
    case 'noYear':
      return 'The times have no year.';
    case 'noDate':
      return 'The times have no date.';
    case 'noTerms':
      return 'The lines tell no terms, so elections are told apart by their order.';
    case 'noTimes':
      return 'The lines have no times, so they are read in order.';
    case 'electionsOnly':
      return 'Such logs record elections but not entries, so only Election Safety can be checked.';
    case 'noEntries':
      return `No log ever has an entry, so only elections were judged.${f.isLab ? ' If the test called Start, the command was not appended.' : ''}`;
    case 'noLeader':
      return 'No server ever led.';
    case 'lacksLines':
      return 'Lines are missing, so nobody is blamed for what is not there.';
    case 'passedOver':
      return `${count(f.lines, 'line is', 'lines are')} not part of the recording.`;
    case 'noRaft':
      return f.files.length > 3
        ? `${formatNumber(f.files.length)} other files have nothing to do with Raft.`
        : `${list(f.files)}: no line is about Raft.`;
    case 'unread':
      return refusal(f.file, f.why.type === 'recording' ? { type: 'broken' } : f.why);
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
  /** Opens a scenario that explains terms. */
  clocks: 'Why Raft needs no clocks',
  more: (rest: number): string => `Show more of ${formatNumber(rest)}`,
};

export const logReportTexts = {
  finding,
  open,
  refusal,
  property: (name: SafetyPropertyName): string => PROPERTIES[name],
  page,
};
