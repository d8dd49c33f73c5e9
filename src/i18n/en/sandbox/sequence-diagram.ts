/** The sequence diagram. A note sits on a server's line, so that server is the subject of its verb. */
import type { LatencyShape } from '../../../engine/sim';
import { formatDuration, formatInstant, formatNumber, formatPercent } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames, type RuleName, ruleNames } from './option-names';

const { list } = commonPhrases;

const more = (count: number, one: string, many: string): string =>
  `${formatNumber(count)} more ${count === 1 ? one : many}`;

const has = (servers: readonly string[]): string => `${list(servers)} ${servers.length === 1 ? 'has' : 'have'}`;

const linksAre = (links: readonly string[]): string =>
  links.length === 1 ? `The link ${links[0]} is` : `The links ${list(links)} are`;

const on = (where: string): string => (where === '' ? '' : ` ${where}`);

const SHAPES = {
  uniform: 'are spread evenly',
  triangular: 'are mostly near the middle of their range',
  tail: 'have a long tail',
};

const VIOLATIONS: Readonly<Record<string, string>> = {
  electionSafety: 'two leaders were elected in the same term',
  leaderAppendOnly: 'a leader overwrote its own log',
  logMatching: 'two logs have the same index and term but don’t match',
  leaderCompleteness: 'a leader is missing a committed entry',
  stateMachineSafety: 'different commands were applied at the same index',
  linearizability: 'the clients’ results aren’t linearizable',
};

export const sequenceDiagramTexts = {
  title: 'Sequence diagram',
  close: 'Close',
  empty: 'Nothing has happened yet. Select Play to start.',
  earlier: (time: number): string => `Show what happened before ${formatInstant(time)}`,
  by: (time: number): string => `by ${formatInstant(time)}`,
  client: 'Client',
  parts: commonPhrases.parts,
  labeled: commonPhrases.labeled,
  aside: (text: string, remark: string): string => `${text} (${remark})`,
  sentences: (all: readonly string[]): string => all.join('. '),
  key: {
    scale: 'Time not to scale',
    lifelines: ['Colors are terms', 'A thick line is a leader'],
    lost: '× lost',
    unrecorded: '× lost or not recorded',
    stub: '○ arrives later',
    open: 'Open arrows may arrive out of order',
    index: '# log index',
    hidden: (count: number): string => `${count} other ${count === 1 ? 'server' : 'servers'} not shown`,
  },
  /** What turns the diagram's labels into sentences for screen readers. */
  spoken: {
    client: 'the client',
    /** A null subject is the client. */
    does: (subject: string | null, action: string): string => `${subject ?? 'The client'} ${action}`,
    ended: (text: string): string => (/[.!?。！？…]$/.test(text.replace(/[”"’)）]+$/, '')) ? text : `${text}.`),
    time: (time: string): string => (/^\d/.test(time) ? `This is at ${time}` : `This happens ${time}`),
    caption: (text: string): string => `Caption: ${text}`,
    routine: (messages: string): string => `The servers send ${messages}`,
    partition: (sides: readonly (readonly string[])[]): string =>
      `A partition separates ${sides.map((names, i) => `${['', 'from '][i] ?? 'and from '}${list(names)}`).join(' ')}`,
    cut: (links: readonly string[]): string => `${linksAre(links)} cut`,
    repaired: (links: readonly string[]): string => `${linksAre(links)} repaired`,
  },
  message: {
    heartbeat: 'heartbeat',
    term: commonPhrases.term,
    client: commonPhrases.client,
    noop: 'no-op',
    configuration: 'configuration',
    values: (count: number): string => `${count} values`,
    yes: 'yes',
    no: 'no',
    ok: 'ok',
    failed: 'failed',
    voted: (candidate: string): string => `voted for ${candidate}`,
    votedBefore: (candidate: string): string => `already voted for ${candidate}`,
    laterLog: (mine: number, yours: number): string => `my log ends in term ${mine}, yours in term ${yours}`,
    longerLog: (mine: number, yours: number): string =>
      `my log ends at #${mine}, yours ${yours === 0 ? 'is empty' : `at #${yours}`}`,
    oldTerm: (mine: number, yours: number): string => `my term is ${mine}, yours is ${yours}`,
    isLeader: 'I’m the leader',
    hasLeader: 'there may still be a leader',
    missing: (index: number): string => `I don’t have #${index}`,
    mismatch: (index: number, mine: number, yours: number): string => `my #${index} is from term ${mine}, not ${yours}`,
    after: (index: number, term: number): string => `after #${index} (term ${term})`,
    fromStart: 'from the start of the log',
    readIndex: (index: number): string => `read index ${index}`,
    write: 'write',
    retry: 'retry',
    stale: (key: string, value: string): string => `stale: ${key} is already ${value}`,
    redirect: (leader: string | null): string => (leader === null ? 'try another server' : `try ${leader}`),
    from: (sender: string): string => `from ${sender}`,
    duplicate: 'duplicate',
    delayed: 'delayed',
    lost: 'lost',
    earlier: 'sent earlier',
    stub: 'arrives later',
    inFlight: 'in flight',
    sends: (label: string, to: readonly string[]): string => `sends “${label}” to ${list(to)}`,
    receives: (label: string, from: string): string => `receives “${label}” from ${from}`,
    misses: (label: string, from: string): string => `never receives “${label}” from ${from}`,
  },
  note: {
    crashes: 'crashes',
    restarts: 'restarts',
    forgets: (lost: readonly string[], areSeveral: boolean): string =>
      `restarts and has forgotten ${list(lost)}, which ${areSeveral ? 'weren’t' : 'wasn’t'} on disk`,
    /** A null candidate is the server itself. */
    voteFor: (candidate: string | null): string => `its vote for ${candidate ?? 'itself'}`,
    clears: (vote: string): string => `clears ${vote}`,
    pauses: 'pauses',
    resumes: 'resumes',
    wiped: 'loses its disk',
    timesOut: 'times out',
    stands: (term: number): string => `starts an election in term ${term}`,
    ballot: (ballot: number): string => `starts ballot ${ballot}`,
    adopts: (term: number): string => `moves to term ${term}`,
    votes: (candidate: string): string => `votes for ${candidate}`,
    share: (count: number, all: number): string => `${count} of ${all}`,
    /** A joint configuration has two shares. */
    loses: (shares: readonly string[], isPreVote: boolean): string =>
      `got only ${list(shares)} ${isPreVote ? 'pre-votes' : 'votes'}`,
    inTerm: (result: string, term: number): string => `${result} in term ${term}`,
    wins: (term: number | null): string => (term === null ? 'becomes the leader' : `becomes leader in term ${term}`),
    stepsDown: (term: number | null): string => (term === null ? 'steps down' : `sees term ${term} and steps down`),
    leaves: 'steps down, because it’s not in the new configuration',
    cancelsChange: 'cancels the membership change without appending an entry',
    losesQuorum: 'steps down, because it hasn’t heard from a majority',
    ignoresVoteRequest: 'ignores the request, because there may still be a leader',
    appends: (entries: string): string => `appends ${entries}`,
    deletes: (entries: string, term: number | null): string =>
      `deletes ${entries}${term === null ? '' : ` from term ${term}`}`,
    replaces: (deletion: string, entries: string): string => `${deletion} and stores the new ${entries}`,
    commits: (entries: string): string => `commits ${entries}`,
    stuck: (entry: string, acks: number, all: number): string => `can’t commit ${entry} with ${acks} of ${all} acks`,
    heldBack: (entry: string, term: number): string =>
      `has ${entry} on a majority, but it’s from term ${term}, so it can’t commit it yet`,
    appliesOnce: (command: string, index: number, first: number): string =>
      `applies ${command} only once, because #${index} is a retry of #${first}`,
    appliesAgain: (command: string, index: number, first: number): string =>
      `applies ${command} again, although #${index} is a retry of #${first}`,
    learnsCommit: (index: number): string => `learns that #${index} is committed`,
    confirmsRead: 'has heard from a majority, so it answers the read',
    usesLease: 'has a lease, so it answers right away',
    readAwaitsMajority: (wantsLease: boolean, count: number, all: number): string =>
      `${wantsLease ? 'has no lease, so it ' : ''}needs a majority to answer the read, but reaches only ${count} of ${all} servers`,
    readAwaitsTerm: (term: number): string => `can’t answer the read until it commits an entry from term ${term}`,
    decides: (values: string): string => `decides ${values}`,
    learns: (values: string): string => `learns ${values}`,
    commitsTransaction: 'commits',
    aborts: 'aborts',
    saves: (index: number): string => `takes a snapshot up to #${index}`,
    installs: (index: number): string => `installs a snapshot up to #${index}`,
    givesUp: (operation: string): string => `gives up on ${operation}`,
  },
  band: {
    partition: 'Partition',
    heals: 'The network heals',
    partitionEnds: 'The partition ends',
    cut: 'Link cut',
    repaired: 'Link repaired',
    rule: (rule: RuleName, isOn: boolean): string =>
      `The rule “${ruleNames[rule]}” is turned ${isOn ? 'back on' : 'off'}`,
    option: (option: keyof typeof booleanOptionNames, isOn: boolean): string =>
      `The option “${booleanOptionNames[option]}” is turned ${isOn ? 'on' : 'off'}`,
    batchMax: (count: number): string =>
      `AppendEntries now carries at most ${count} ${count === 1 ? 'entry' : 'entries'}`,
    snapshotEvery: (count: number): string =>
      count === 0
        ? 'Automatic snapshots are turned off'
        : `Servers now take a snapshot after ${count === 1 ? 'every entry' : `every ${count} entries`}`,
    priorities: (all: readonly (readonly [server: string, priority: number])[]): string =>
      all.length === 0
        ? 'All priorities are now equal'
        : `The priorities are now ${list(all.map(([server, priority]) => `${priority} for ${server}`))}`,
    group: (letter: string): string => `Raft group ${letter}`,
    violation: (property: string): string => ['Safety violation', VIOLATIONS[property]].filter(Boolean).join(': '),
    unanswered: (operations: readonly string[]): string => `The client has no result yet for ${list(operations)}`,
    added: (server: string): string => `${server} starts up`,
    leader: (server: string, term: number | null): string =>
      `${server} is the leader${term === null ? '' : ` in term ${term}`}`,
    candidate: (server: string, term: number): string => `${server} is a candidate in term ${term}`,
    /** Null means every server. */
    lastEntry: (servers: readonly string[] | null, entry: string): string =>
      `${has(servers ?? ['Every server'])} entries up to ${entry}`,
    noEntries: (servers: readonly string[]): string => `${has(servers)} no entries`,
    snapshot: (servers: readonly string[], last: string): string => `${has(servers)} a snapshot up to ${last}`,
    down: (server: string): string => `${server} is down`,
    paused: (server: string): string => `${server} is paused`,
  },
  /** `where` is empty for the whole network. */
  traffic: {
    link: (from: string, to: string, isBothWays: boolean): string =>
      isBothWays ? `between ${from} and ${to}` : `from ${from} to ${to}`,
    where: list,
    withinSite: 'within a site',
    latency: (where: string, min: number, max: number): string =>
      `Messages${on(where)} take ${min === max ? '' : `${formatDuration(min)} to `}${formatDuration(max)}`,
    shape: (where: string, shape: LatencyShape): string => `Delays${on(where)} ${SHAPES[shape]}`,
    loss: (where: string, rate: number): string =>
      `The network loses ${rate === 0 ? 'no' : `${formatPercent(rate)} of`} messages${on(where)}`,
    duplication: (where: string, rate: number): string =>
      `The network duplicates ${rate === 0 ? 'no' : `${formatPercent(rate)} of`} messages${on(where)}`,
    held: (where: string): string => `Messages${on(where)} are held`,
    released: (where: string): string => `Messages${on(where)} are released`,
  },
  fold: {
    heartbeats: 'heartbeats',
    retries: 'repeated messages',
    both: 'heartbeats and retries',
    someLost: 'some lost',
    allLost: 'all lost',
    pending: 'more messages',
    commits: (server: string, count: number): string => `${server} commits ${more(count, 'entry', 'entries')}`,
    decides: (server: string, count: number): string => `${server} makes ${more(count, 'decision', 'decisions')}`,
    timeouts: (servers: readonly string[], count: number): string =>
      `${list(servers)} ${servers.length === 1 ? 'times' : 'time'} out ${more(count, 'time', 'times')}${servers.length === 1 ? '' : ' in total'}`,
    ballots: (servers: readonly string[], count: number): string =>
      `${list(servers)} ${servers.length === 1 ? 'starts' : 'start'} ${more(count, 'ballot', 'ballots')}`,
    waiting: (operations: readonly string[]): string => `No result yet for ${list(operations)}`,
    requests: (count: number): string => `${formatNumber(count)} requests`,
    unelected: (timeouts: string): string => `${timeouts} without winning an election`,
    expand: 'Press Enter to expand',
    collapse: 'Press Enter to collapse',
  },
  export: {
    open: 'Export',
    title: 'Export the sequence diagram',
    from: 'First row',
    to: 'Last row',
    format: 'Format',
    image: 'Image',
    narrow: 'Image for phones',
    mermaidHint: 'Paste this into Markdown on GitHub or any other site that supports Mermaid.',
    tooLong: 'This is more text than Mermaid accepts by default. Choose fewer rows.',
  },
};
