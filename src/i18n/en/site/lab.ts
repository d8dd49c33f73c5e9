/** The texts of the lab, loaded with its page. */
import { formatMeasuredDuration, formatNumber, roundForDisplay } from '../../format-numbers';

/** The question of an experiment, what it does, and the names of its lines. */
export interface ExperimentTexts {
  readonly title: string;
  readonly about: string;
  /** What the results show. */
  readonly finding: string;
  readonly variants: Readonly<Record<string, string>>;
}

const churn = { plain: 'neither', preVote: 'PreVote', checkQuorum: 'CheckQuorum', both: 'both' };
const modes = { log: 'through the log', readIndex: 'ReadIndex', lease: 'lease', stale: 'stale' };
const four = { twoPhaseCommit: 'two-phase commit', paxos: 'Paxos', zab: 'Zab', raft: 'Raft' };

/** By id. */
const experiments: Readonly<Record<string, ExperimentTexts>> = {
  'figure-16': {
    title: 'How much randomness does an election need?',
    about: 'Crash the leader, time how long the cluster has none, repeat. As in Figure 16 of the Raft paper.',
    finding:
      'Without randomness, votes split forever; five milliseconds are enough for most elections. Shorter timeouts shorten the outage, until they get close to the time a vote takes.',
    variants: {},
  },
  'split-votes': {
    title: 'How wide must timeouts spread to avoid split votes?',
    about: 'Crash the leader and count the elections in which at least one term ended without a winner.',
    finding:
      'Votes split when servers start elections within one message delay of each other. With three servers, doubling the spread about halves that chance; with more servers, which have votes to spare, it falls faster.',
    variants: { servers3: '3 servers', servers5: '5 servers', servers9: '9 servers' },
  },
  availability: {
    title: 'How many servers does it take to stay available?',
    about: 'Servers crash and recover independently. How much of the time is there a leader that a majority follows?',
    finding:
      'Four servers are worse than three. Both survive one crash and no second one, and with four there is one more server that can crash.',
    variants: { all: 'all' },
  },
  throughput: {
    title: 'How much do batches and pipelines help?',
    about:
      'Nine clients write as fast as they get replies, while three of four followers move farther away. How many replies a second?',
    finding:
      'Sent one at a time, each entry costs a round trip. Batches share a round trip, and pipelines don’t wait for it. The farther away the followers, the more this helps.',
    variants: {
      single: 'one entry at a time',
      batch: 'batches of 8',
      pipeline: 'pipeline',
      both: 'pipeline, batches of 8',
    },
  },
  'write-latency': {
    title: 'Does a slow follower slow down writes?',
    about: 'One, two or three of four followers are farther away than the others. How long does a write take?',
    finding:
      'A majority is enough: with two near followers the leader never waits for the slow ones. As soon as a majority needs one of them, each write waits for it.',
    variants: { slow1: '1 slow', slow2: '2 slow', slow3: '3 slow' },
  },
  'churn-loss': {
    title: 'How much message loss can a leader take?',
    about: 'Only messages get lost. How often does the leader change with PreVote, with CheckQuorum, with both?',
    finding:
      'PreVote keeps followers that only missed some heartbeats from deposing a leader that the others still hear. CheckQuorum makes a leader step down early when replies are missing: safer for reads, but less stable.',
    variants: churn,
  },
  'churn-latency': {
    title: 'How slow can the network be?',
    about: 'Messages take longer and longer, timeouts stay at 150 to 300 ms. How often does the leader change?',
    finding:
      'The paper wants a broadcast to take much less time than an election timeout. When a round trip gets close to it, candidates start over before their votes arrive.',
    variants: churn,
  },
  recovery: {
    title: 'How fast does a follower catch up?',
    about:
      'A server comes back. It lacks some entries, and has as many that nobody else has. How long until it has committed everything?',
    finding:
      'The plain rule steps back one entry per refusal. The hint of §5.3 skips a whole term at once, and a snapshot replaces everything in one go.',
    variants: { plain: 'one entry at a time', hint: 'conflict hint', snapshot: 'snapshot' },
  },
  'read-rate': {
    title: 'What does a read cost?',
    about:
      'A client reads again as soon as it gets a reply: through the log, by ReadIndex, by lease, or from any server.',
    finding:
      'Through the log, a read waits for disks and a majority; with ReadIndex, only for a majority. Lease and stale reads wait for nobody: a lease relies on clocks, a stale read guarantees nothing.',
    variants: modes,
  },
  staleness: {
    title: 'How old are the values that reads return?',
    about:
      'One client keeps adding to a key, another reads it while messages get lost. How long ago had the value been overwritten?',
    finding:
      'Only stale reads are ever out of date: the more messages their server has missed, the older the value. The other three cost more but never return an overwritten value.',
    variants: modes,
  },
  continents: {
    title: 'Five continents: where should the leader be?',
    about:
      'A server in each of five regions. A client writes from one of them, the leader is in another. How long does a write take?',
    finding:
      'A write goes to the leader and from there to the nearest majority. Virginia is the best place on average, Sydney the worst, though the best for its own clients.',
    variants: {
      leader1: 'leader in Virginia',
      leader2: 'leader in São Paulo',
      leader3: 'leader in Ireland',
      leader4: 'leader in Tokyo',
      leader5: 'leader in Sydney',
    },
  },
  'slow-disk': {
    title: 'What does a slow disk cost?',
    about:
      'The timeouts are those of etcd, and so is the loop: heartbeats wait until the leader has written to its disk. How many elections are there in an hour?',
    finding:
      'A healthy cluster holds no elections at all. They begin when a single write takes as long as the shortest election timeout. A longer timeout hides the slow disk, and also delays the election after a real crash.',
    variants: { free: 'heartbeats do not wait', waiting: 'heartbeats wait', patient: 'they wait, timeout from 3 s' },
  },
  'decision-messages': {
    title: 'How many messages does a decision take?',
    about: 'One write, four protocols. Count what the servers send each other until it is settled.',
    finding:
      'Raft tells its followers about a commit along with the next entry or heartbeat, so it needs two messages for each follower. Paxos and Zab spend a third on saying “chosen”, and two-phase commit a fourth on “understood”.',
    variants: four,
  },
  'decision-writes': {
    title: 'How many disks have to write for a decision?',
    about: 'One write, four protocols. Count how often any server has to write to its disk.',
    finding:
      'With Paxos, Zab and Raft, each server writes the value once. With two-phase commit, each writes twice: first its promise, then the decision.',
    variants: four,
  },
  'without-service': {
    title: 'The leader dies. How long until the next write?',
    about: 'The one in charge crashes, and stays down for a while. A client keeps asking until its write is done.',
    finding:
      'Paxos, Zab and Raft choose another leader and go on, however long the old one is away. Two-phase commit has only one coordinator, so everybody waits for it.',
    variants: four,
  },
  own: {
    title: 'Your own experiment',
    about: 'Choose what to run, what changes from line to line, and what to measure. The address links to it.',
    finding: 'The address of this page opens this very experiment. The same seed gives the same numbers.',
    variants: { all: 'all' },
  },
};

const SPACE = '\u00a0';

const units = { ms: 'ms', seconds: 's', percent: '%' };

/** For the middle of a sentence: only names like PreVote keep their capitals. */
const inSentence = (text: string): string =>
  /^\w[a-z]*\b/.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text;

export const labTexts = {
  heading: 'Experiments with real numbers',
  intro:
    'Change a parameter and see what it does to a thousand clusters. Every trial runs the same Raft as Play, and you can open every point there.',
  all: 'All experiments',
  experiments,
  unknown: 'This link names an experiment that does not exist. Here are all of them.',
  badLink: (error: string) => `This link has an invalid setting (${error}), so the defaults are shown.`,

  parameters: {
    servers: 'Servers',
    electionMin: 'Shortest timeout',
    electionMax: 'Longest timeout',
    heartbeat: 'Heartbeat every',
    latency: 'One-way delay',
    jitter: 'Delay varies by',
    diskMin: 'Fastest disk write',
    diskMax: 'Slowest disk write',
    loss: 'Messages lost',
    skew: 'Timers start within',
    unequal: 'Logs differ',
    preVote: 'PreVote',
    checkQuorum: 'CheckQuorum',
    conflictHint: 'Conflict hint',
    snapshot: 'Snapshot',
    pipeline: 'Pipeline',
    batch: 'Entries per request',
    writers: 'Clients',
    slow: 'Delay of slow followers',
    slowFollowers: 'Slow followers',
    lag: 'Entries behind',
    uptime: 'Runs for',
    downtime: 'Down for',
    length: 'Watched for',
    reads: 'Read mode',
    leader: 'Leader in',
    client: 'Client in',
    heartbeatsWait: 'Heartbeats wait for the disk',
    protocol: 'Protocol',
  },
  switches: ['off', 'on'],
  modes: ['log', 'ReadIndex', 'lease', 'stale'],
  protocols: ['two-phase commit', 'Paxos', 'Zab', 'Raft'],
  regions: ['Virginia', 'São Paulo', 'Ireland', 'Tokyo', 'Sydney'],
  units,
  /** A setting with its unit. */
  setting: (value: number, unit: string) =>
    unit in units ? `${value}${unit === 'percent' ? '' : SPACE}${units[unit as keyof typeof units]}` : String(value),
  /** A parameter with its value. */
  parameterAt: (parameter: string, value: string) => `${parameter} ${value}`,
  /** The name of a line with the value that varies. */
  lineAt: (name: string, value: string) => `${name}, ${inSentence(value)}`,
  faults: {
    number: 'Enter a number.',
    whole: 'Enter a whole number.',
    range: (min: number, max: number) => `From ${formatNumber(min)} to ${formatNumber(max)}.`,
    electionMax: 'Not below the shortest timeout.',
    diskMax: 'Not below the fastest write.',
    slowFollowers: 'Fewer than the servers.',
    list: (most: number) => `One to ${most} numbers, separated by commas.`,
    pair: 'Two numbers, the second not below the first.',
    twice: 'This range is already there.',
  },
  cluster: 'Cluster',
  fewer: (name: string) => `${name}: less`,
  more: (name: string) => `${name}: more`,
  trials: 'trials',
  trialsEach: 'Trials for each line',
  seed: 'Seed',
  usual: 'Defaults',
  ranges: 'Election timeout',
  addRange: 'Add a range',
  removeRange: (name: string) => `Remove ${name}`,
  rangeMin: 'from',
  rangeMax: 'to',
  add: 'Add',
  own: {
    base: 'What to run',
    bases: {
      failover: 'A leader crashes',
      repairs: 'Servers crash and recover',
      quiet: 'Only the network fails',
      writes: 'Clients write',
      lagging: 'A follower comes back',
      reads: 'Clients read and write',
      continents: 'Five continents',
      protocols: 'Two-phase commit, Paxos, Zab or Raft',
    },
    measure: 'What to measure',
    sweep: 'What changes',
    values: 'Its values',
  },

  run: 'Run',
  skip: 'Skip to the run',
  goOn: 'Continue',
  pause: 'Pause',
  cancel: 'Cancel',
  startAnew: 'Start over',
  export: 'Download',
  copyLink: 'Copy link',
  copied: 'Link copied',
  progress: 'Progress',
  done: (done: number, total: number) => `${formatNumber(done)} of ${formatNumber(total)} trials`,
  remaining: (seconds: number) =>
    seconds < 60 ? `about ${Math.max(1, Math.round(seconds))} s left` : `about ${Math.ceil(seconds / 60)} min left`,
  begun: (total: number) => `Running ${formatNumber(total)} trials.`,
  paused: (count: string) => `Paused: ${count}`,
  finished: (count: string) => `Done: ${count}`,
  kept: (done: number, total: number) =>
    `Kept from last time: ${formatNumber(done)} of ${formatNumber(total)} trials. Continue, or start over.`,
  broke: (error: string) => `The experiment stopped: ${error}`,
  idle: 'The clusters are ready when you are.',

  views: 'View',
  view: { curves: 'Curves', trend: 'Trend', dots: 'Every trial' },
  panels: 'Panel',
  panel: ['More randomness', 'Shorter timeouts'],
  measures: {
    leaderless: 'time without a leader',
    lostTerms: 'elections with a split vote',
    available: 'time with a leader that a majority follows',
    leaderChanges: 'changes of leader per minute',
    elections: 'elections per hour',
    operationRate: 'operations per second',
    writeLatency: 'time per write',
    readRate: 'reads per second, one client',
    staleness: 'age of what was read',
    recovery: 'time to catch up',
    decisionMessages: 'messages for a decision',
    decisionWrites: 'disk writes for a decision',
    withoutService: 'time until the next write',
  },
  shareAxis: 'share of trials with a leader again',
  shareOf: 'share of trials',
  logScale: 'log scale',
  /** A measured value with its unit. */
  value: (value: number, unit: 'ms' | 'percent' | 'perSecond' | 'perMinute' | 'perHour' | 'terms' | 'count') => {
    if (!Number.isFinite(value)) return 'never';
    switch (unit) {
      case 'ms':
        return formatMeasuredDuration(value, 'ms', 's');
      case 'percent':
        return `${Math.round(value * 10) / 10}%`;
      case 'perSecond':
        return `${formatNumber(roundForDisplay(value))}${SPACE}/s`;
      case 'perMinute':
        return `${formatNumber(roundForDisplay(value))}${SPACE}/min`;
      case 'perHour':
        return `${formatNumber(roundForDisplay(value))}${SPACE}/h`;
      case 'terms':
      case 'count':
        return formatNumber(roundForDisplay(value));
    }
  },
  neverWithin: (line: string, limit: string) => `${line}: never within ${limit}`,
  plot: (name: string) => `Plot: ${name}`,
  plotHelp: 'Arrow keys move between points and lines, Enter opens the run.',
  point: (line: string, value: string, trial: number, seed: number) =>
    `${line}: ${value}, trial ${trial}, seed ${seed}`,
  within: (percent: number, value: string) => `${Math.round(percent)}% end within ${value}`,
  /** A note beside the median of 150–155 ms, in short lines. */
  fiveOfRandomness: (value: string) => ['5 ms of randomness:', 'half of all elections', `end within ${value}`],
  open: 'Click to open this run',
  paperBehind: 'Pale: the paper’s curves, read off at nine points.',
  table: 'Results in numbers',
  columns: {
    line: 'Line',
    trials: 'Trials',
    median: 'Median',
    mean: 'Mean',
    share: 'Share',
    most: 'Middle 80%',
    p99: '99th percentile',
    max: 'Maximum',
    never: 'Never',
    paper: 'paper',
    open: 'Open a run',
  },
  openMedian: 'typical',
  openMax: 'largest',
  differs: (percent: number) => (percent > 0 ? `+${percent}%` : `−${Math.abs(percent)}%`),
  finding: 'What it shows',
  differences: {
    title: 'Where we differ from the paper by more than 15%',
    none: 'No number differs from the paper by more than 15%.',
    notPapers: 'This is not the paper’s setup, so the numbers need not agree.',
    clocks:
      '150–150 ms: never here, 10 s to minutes in the paper. Simulated timers stay exactly in step forever; those of real computers slowly drift apart, and that is the only randomness such a cluster has.',
    rough:
      '150–151 ms: slower here. With only a millisecond of spread, small irregularities of a real computer (when a thread wakes, when the disk responds) also break ties; a simulated server has none beyond its disk.',
    maximum: (names: string) =>
      `Maxima (${names}): the largest of a thousand is one unlucky election; another seed can change it by a third.`,
    tail: (names: string) =>
      `99th percentiles (${names}): they lie where first elections end and second ones begin, so a few more second elections in a thousand move them a lot.`,
    sparse: 'Percentiles and maxima are compared once a line has 500 trials.',
    few: (names: string) => `Medians (${names}): too few trials so far, or another seed; a thousand trials come close.`,
  },
  latencySource:
    'Round trips between Amazon’s regions as measured in 2017, from the table “Latency Between AWS Global Regions” at acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html.',
  paperSource:
    'The paper’s curves were read off its published vector graphics; they agree with the numbers in its text.',
  leaderFor: (region: string, value: string) =>
    `Best for clients everywhere: a leader in ${region}, ${value} on average.`,
};
