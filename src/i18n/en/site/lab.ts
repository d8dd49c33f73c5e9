/** The texts of the lab, loaded with its page. */
import { formatMeasuredDuration, formatNumber, roundForDisplay } from '../../format-numbers';

/** An experiment's question, its description, and the names of the lines in its chart. */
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

/** The texts for each experiment, by ID. */
const experiments: Readonly<Record<string, ExperimentTexts>> = {
  'figure-16': {
    title: 'How much randomness does an election need?',
    about:
      'Crash the leader over and over, and measure how long it takes to elect a new one, as in Figure 16 of the Raft paper.',
    finding:
      'Without randomness, votes split forever. Just 5 ms of randomness is enough for most elections. Shorter timeouts shorten the outage, until they get close to the time it takes to collect votes.',
    variants: {},
  },
  'split-votes': {
    title: 'How wide should the timeout range be to avoid split votes?',
    about: 'Crash the leader and count the elections in which at least one term ended without a winner.',
    finding:
      'Votes split when servers start elections within one message delay of each other. With three servers, doubling the range roughly halves that chance. It drops faster in larger clusters, which have votes to spare.',
    variants: { servers3: '3 servers', servers5: '5 servers', servers9: '9 servers' },
  },
  availability: {
    title: 'How many servers does it take to stay available?',
    about: 'Servers crash and recover independently. How much of the time is there a leader that a majority follows?',
    finding:
      'Four servers are worse than three. Both clusters tolerate only one crash, and the fourth server is one more machine that can crash.',
    variants: { all: 'all' },
  },
  throughput: {
    title: 'How much do batching and pipelining help?',
    about:
      'Nine clients write as fast as they get replies, while three of the four followers move farther away. How many writes complete per second?',
    finding:
      'If entries are sent one at a time, each costs a round trip. Batching lets them share a round trip, and pipelining avoids waiting for it. The farther away the followers are, the more this helps.',
    variants: {
      single: 'one entry at a time',
      batch: 'batches of 8',
      pipeline: 'pipeline',
      both: 'pipeline, batches of 8',
    },
  },
  'write-latency': {
    title: 'Does a slow follower slow down writes?',
    about: 'One, two, or three of the four followers are farther away than the others. How long does a write take?',
    finding:
      'The leader needs only a majority, so with two nearby followers, it never waits for the slow ones. Once the majority has to include a slow follower, every write waits for it.',
    variants: { slow1: '1 slow', slow2: '2 slow', slow3: '3 slow' },
  },
  'churn-loss': {
    title: 'How much message loss can a leader survive?',
    about:
      'No servers crash, but messages get lost. How often does the leader change with PreVote, CheckQuorum, or both?',
    finding:
      'PreVote keeps followers that only missed some heartbeats from deposing a leader that the others still hear. CheckQuorum removes a leader that’s cut off, but under heavy loss it removes healthy ones too.',
    variants: churn,
  },
  'churn-latency': {
    title: 'How slow can the network be?',
    about: 'Messages take longer and longer while timeouts stay at 150 to 300 ms. How often does the leader change?',
    finding:
      'Once a round trip exceeds the minimum timeout, CheckQuorum makes a new leader step down before its first replies arrive. At longer delays, the lines with CheckQuorum fall only because fewer elections succeed.',
    variants: churn,
  },
  recovery: {
    title: 'How fast does a follower catch up?',
    about:
      'A server comes back with some entries missing and the same number of conflicting ones. How long until it has committed everything?',
    finding:
      'The basic algorithm backs up one entry per rejection. The conflict hint from §5.3 skips a whole term at once, and a snapshot replaces everything in one step.',
    variants: { plain: 'one entry at a time', hint: 'conflict hint', snapshot: 'snapshot' },
  },
  'read-rate': {
    title: 'What does a read cost?',
    about:
      'A client sends reads back to back in one of four modes: through the log, with ReadIndex, with a lease, or from any server.',
    finding:
      'A read through the log waits for disk writes and a majority, while ReadIndex waits only for a majority. Lease reads and stale reads don’t wait at all, but leases depend on clocks, and stale reads can return old data.',
    variants: modes,
  },
  staleness: {
    title: 'How old are the values that reads return?',
    about:
      'One client keeps incrementing a key while another reads it over a lossy network. How far out of date are the results?',
    finding:
      'The more messages a server has missed, the older its stale reads are. Log reads and ReadIndex are never stale. Neither are lease reads, as long as clock drift is bounded.',
    variants: modes,
  },
  continents: {
    title: 'Five continents: where should the leader be?',
    about:
      'There’s one server in each of five regions. How long does a write take, depending on where the client and the leader are?',
    finding:
      'A write goes to the leader and from there to the nearest majority. On average, Virginia is the best location for the leader and Sydney is the worst, but each client does best with the leader in its own region.',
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
      'This cluster uses etcd’s timeouts, and as in etcd, heartbeats wait for the leader’s disk writes. How many elections happen per hour?',
    finding:
      'A healthy cluster holds no elections at all. They begin when a single write takes as long as the minimum election timeout. A longer timeout hides the slow disk, but it also delays the election after a real crash.',
    variants: {
      free: 'heartbeats do not wait',
      waiting: 'heartbeats wait',
      patient: 'heartbeats wait, 3 s minimum timeout',
    },
  },
  'decision-messages': {
    title: 'How many messages does a decision take?',
    about: 'Send one write through each of four protocols, and count the messages between servers.',
    finding:
      'Raft piggybacks commit notifications on the next entry or heartbeat, so it needs two messages per follower. Our Paxos and Zab use a third to announce the decision, although Multi-Paxos can piggyback it too. Two-phase commit uses a fourth to acknowledge it.',
    variants: four,
  },
  'decision-writes': {
    title: 'How many disk writes does a decision take?',
    about: 'Send one write through each of four protocols, and count the disk writes across all servers.',
    finding:
      'With Paxos, Zab, and Raft, each server writes the value once. With two-phase commit, each writes twice: first its vote, then the decision.',
    variants: four,
  },
  'without-service': {
    title: 'The leader dies. How long until the next write?',
    about:
      'The leader or coordinator crashes and stays down for a while. A client keeps retrying until its write succeeds.',
    finding:
      'Paxos, Zab, and Raft elect a new leader and keep going, no matter how long the old one is down. Two-phase commit has a fixed coordinator, so every server has to wait for it.',
    variants: four,
  },
  own: {
    title: 'Your own experiment',
    about: 'Choose what to run, what to vary, and what to measure. Your setup is saved in the URL.',
    finding: 'This page’s URL reopens this exact experiment. The same seed always gives the same results.',
    variants: { all: 'all' },
  },
};

const SPACE = '\u00a0';

const units = { ms: 'ms', seconds: 's', percent: '%' };

/** Lowercases a text for the middle of a sentence. Names like PreVote keep their capitals. */
const inSentence = (text: string): string =>
  /^\w[a-z]*\b/.test(text) ? text.charAt(0).toLowerCase() + text.slice(1) : text;

interface CaptionFacts {
  readonly title: string;
  readonly about: string;
  /** The fewest and the most trials that have run for a setting in the plot. */
  readonly fewest: number;
  readonly most: number;
  readonly isUnfinished: boolean;
  readonly seed: number;
  readonly settings: readonly string[];
}

export const labTexts = {
  heading: 'Experiments with real numbers',
  intro:
    'Change a parameter and see what it does to a thousand clusters. Every trial runs the same Raft code as the sandbox, and you can open any data point there.',
  all: 'All experiments',
  experiments,
  unknown: 'This link points to an experiment that doesn’t exist. Here’s the full list.',
  badLink: (error: string) => `This link has an invalid setting (${error}), so the defaults are shown.`,

  parameters: {
    servers: 'Servers',
    electionMin: 'Minimum timeout',
    electionMax: 'Maximum timeout',
    heartbeat: 'Heartbeat interval',
    latency: 'One-way delay',
    jitter: 'Jitter',
    diskMin: 'Fastest disk write',
    diskMax: 'Slowest disk write',
    loss: 'Message loss',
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
    uptime: 'Uptime',
    downtime: 'Downtime',
    length: 'Trial length',
    reads: 'Read mode',
    leader: 'Leader’s location',
    client: 'Client’s location',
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
  /** Labels a line in the chart with its name and the value that varies. */
  lineAt: (name: string, value: string) => `${name}, ${inSentence(value)}`,
  /** The caption of an exported plot. */
  caption: ({ title, about, fewest, most, isUnfinished, seed, settings }: CaptionFacts) =>
    `${title} ${about} ${isUnfinished ? 'The experiment is unfinished. So far, each setting has had' : 'Each setting got'} ${fewest < most ? `${formatNumber(fewest)} to ` : ''}${formatNumber(most)} simulated ${fewest === 1 && most === 1 ? 'trial' : 'trials'}, starting with seed ${seed}. The other settings were: ${settings.map(inSentence).join('; ')}.`,
  faults: {
    number: 'Enter a number.',
    whole: 'Enter a whole number.',
    range: (min: number, max: number) => `Enter a value from ${formatNumber(min)} to ${formatNumber(max)}.`,
    electionMax: 'The maximum timeout can’t be less than the minimum.',
    diskMax: 'The slowest write can’t take less time than the fastest.',
    slowFollowers: 'There must be fewer slow followers than servers.',
    list: (most: number) => `Enter 1 to ${most} numbers, separated by commas.`,
    pair: 'Enter two numbers, with the smaller one first.',
    twice: 'You’ve already added this range.',
  },
  cluster: 'Cluster',
  fewer: (name: string) => `${name}: decrease`,
  more: (name: string) => `${name}: increase`,
  trials: 'trials',
  trialsEach: 'Trials per series',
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
      protocols: 'Two-phase commit, Paxos, Zab, or Raft',
    },
    measure: 'What to measure',
    sweep: 'What to vary',
    values: 'Values',
  },

  run: 'Run',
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
    `${formatNumber(done)} of ${formatNumber(total)} trials were saved from last time. You can continue or start over.`,
  broke: (error: string) => `The experiment stopped: ${error}`,
  idle: 'The clusters are ready when you are.',

  views: 'View',
  view: { curves: 'Curves', trend: 'Trend', dots: 'Every trial' },
  panels: 'Panel',
  panel: ['More randomness', 'Shorter timeouts'],
  measures: {
    leaderless: 'time without a leader',
    lostTerms: 'elections that need more than one term',
    available: 'time with a leader that can commit',
    leaderChanges: 'leader changes per minute',
    elections: 'elections per hour',
    operationRate: 'operations per second',
    writeLatency: 'time per write',
    readRate: 'reads per second, one client',
    staleness: 'staleness of reads',
    recovery: 'time to catch up',
    decisionMessages: 'messages per decision',
    decisionWrites: 'disk writes per decision',
    withoutService: 'time until the next write',
  },
  /** The summary of this measure is a share of elections, but each trial has a number of terms. */
  lostTermsAxis: 'terms that ended without a winner',
  shareAxis: 'share of trials with a new leader',
  shareOf: 'share of trials',
  logScale: 'log scale',
  /** A measured value with its unit. */
  value: (value: number, unit: 'ms' | 'percent' | 'perSecond' | 'perMinute' | 'perHour' | 'terms' | 'count') => {
    if (!Number.isFinite(value)) return 'unfinished';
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
  plotHelp: 'Use the arrow keys to move between points and series. Press Enter to open the run.',
  point: (line: string, value: string, trial: number, seed: number) =>
    `${line}: ${value}, trial ${trial}, seed ${seed}`,
  within: (percent: number, value: string) => `${Math.round(percent)}% end within ${value}`,
  /** A note beside the median for election timeouts of 150–155 ms, broken into short lines. */
  fiveOfRandomness: (value: string) => `With 5 ms of randomness, half of all elections end within ${value}.`,
  open: 'Click to open this run',
  paperBehind: 'The faint lines are the paper’s curves, sampled at nine points.',
  table: 'Results table',
  columns: {
    line: 'Series',
    trials: 'Trials',
    median: 'Median',
    mean: 'Mean',
    share: 'Share',
    most: 'Middle 80%',
    p99: '99th percentile',
    max: 'Maximum',
    never: 'Unfinished',
    paper: 'paper',
    open: 'Open a run',
  },
  openMedian: 'typical',
  openMax: 'largest',
  differs: (percent: number) => (percent > 0 ? `+${percent}%` : `−${Math.abs(percent)}%`),
  finding: 'What it shows',
  changed: 'The description and the conclusion are about the default settings, which you’ve changed.',
  leftOut: (count: number, total: number, reason: string) =>
    `The results leave out ${formatNumber(count)} of ${formatNumber(total)} trials because ${reason}.`,
  leftOutOfSeries: (count: number, reason: string) => `${formatNumber(count)} left out: ${reason}`,
  leftOutReasons: {
    leaderMoved: 'the wrong server became the leader',
    earlyElection: 'an election began before the crash',
    noLeader: 'no leader was elected in time',
    noSnapshot: 'the leader had no snapshot to send',
    unanswered: 'a request went unanswered',
    overloaded: 'the simulator reached its limit',
    followerBehind: 'a follower had fallen behind',
  },
  unfinished: (count: number, total: number) =>
    `Time ran out in ${formatNumber(count)} of ${formatNumber(total)} trials. They count as the slowest, but have no dot.`,
  differences: {
    title: 'Where we differ from the paper by more than 15%',
    none: 'No number differs from the paper by more than 15%.',
    notPapers: 'This setup differs from the paper’s, so the numbers may not match.',
    clocks:
      '150–150 ms: elections never finish here, while in the paper they take from 10 s to several minutes. Simulated timers stay in sync forever. Real ones slowly drift apart, and that drift is the only randomness such a cluster has.',
    rough:
      '150–151 ms: elections are slower here. With a range of only a millisecond, a real computer’s timing noise (from thread scheduling and disk latency) also helps break ties. A simulated server’s only noise comes from its disk.',
    maximum: (names: string) =>
      `Maximums (${names}): the slowest of a thousand trials is a single unlucky election, so a different seed can change it by a third.`,
    tail: (names: string) =>
      `99th percentiles (${names}): these fall on the boundary between trials that need one election and trials that need two, so a few extra split votes can move them a lot.`,
    sparse: 'Percentiles and maximums are compared once a series has 500 trials.',
    few: (names: string) =>
      `Medians (${names}): there are too few trials so far, or the seed is different. With a thousand trials, the results come close.`,
  },
  latencySource:
    'Round-trip times between AWS regions were measured in 2017 and come from the table “Latency Between AWS Global Regions” at acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html.',
  paperSource:
    'The paper’s curves were extracted from its published vector graphics and match the numbers in its text.',
  leaderFor: (region: string, value: string) =>
    `The best overall location for the leader is ${region}, with an average of ${value}.`,
};
