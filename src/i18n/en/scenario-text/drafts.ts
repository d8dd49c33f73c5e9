/** The draft captions and comments of a scenario that's made from a run. */
import type { StepFactTexts, TitleTexts } from '../../draft-text-params';
import { commonPhrases } from '../core/common-phrases';
import { situationSentences } from '../explanations/situations';

const { server, servers, list, number, share, capital } = commonPhrases;

const STATUS_CHANGES = {
  crash: ['crashes', 'crash'],
  pause: ['pauses', 'pause'],
  wipe: ['loses its disk', 'lose their disks'],
  restart: ['restarts', 'restart'],
  resume: ['resumes', 'resume'],
};

const WAYS_TO_READ = {
  log: 'The read goes through the log, like a write.',
  confirmed: 'A majority confirms the leader first.',
  lease: 'It relies on its lease instead of checking with a majority.',
  unchecked: 'It doesn’t check with a majority, so the value could be stale.',
};

const answers = (id: number, key: string, value: string | null) =>
  `${server(id)} answers ${value === null ? `that ${key} is empty` : `${key} = ${value}`}`;

const answersStale = (id: number, key: string, value: string | null, newer: string) =>
  `${answers(id, key, value)}, but ${key} = ${newer} is already committed. That’s a stale read.`;

/** The sandbox reports a read once it's over, but a caption tells it as it happens. */
const situations: typeof situationSentences = {
  ...situationSentences,
  reading: (facts, isOwn) =>
    facts.isChecked
      ? `${server(facts.server)} gets the client’s read, but needs replies from a majority before it can answer.`
      : situationSentences.reading(facts, isOwn),
  read: ({ server: id, key, value, how }) => `${answers(id, key, value)}. ${WAYS_TO_READ[how]}`,
  staleRead: ({ server: id, key, value, newer }) => answersStale(id, key, value, newer),
};

const facts: StepFactTexts = {
  statusChange: ({ change, servers: ids, site, wasLeader }) => {
    if (site && (change === 'crash' || change === 'restart'))
      return `${site} ${change === 'crash' ? 'goes down' : 'comes back'}.`;
    return `${wasLeader ? `The leader, ${servers(ids)},` : servers(ids)} ${STATUS_CHANGES[change][Number(ids.length > 1)]}.`;
  },
  reconnected: ({ servers: ids }) =>
    ids === null ? 'The network heals.' : `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'} no longer isolated.`,
  merged: () => 'The partition ends.',
  linkChange: ({ change, from, to, isBothWays, sites }) => {
    const [one, other] = sites ?? [server(from), server(to)];
    return `The link ${isBothWays ? `between ${one} and` : `from ${one} to`} ${other} ${{ repair: 'is repaired', hold: 'holds its messages', release: 'releases its messages' }[change]}.`;
  },
  transferring: ({ server: id, to }) => `${server(id)} starts to transfer leadership to ${server(to)}.`,
  requested: ({ server: id, write, key }) =>
    write === null ? `The client asks ${server(id)} for ${key}.` : `The client sends ${write} to ${server(id)}.`,
  rejected: ({ server: id, write }) => `${server(id)} isn’t the leader, so it rejects ${write ?? 'the read'}.`,
  retrying: ({ write, key }) => `The client has been retrying ${write ?? `its read of ${key}`}.`,
  sentEarlier: ({ write, key }) => `The client had already ${write === null ? `asked for ${key}` : `sent ${write}`}.`,
  triedFirst: ({ server: id, write, key }) =>
    `The client first ${write === null ? `asked ${server(id)} for ${key}` : `sent ${write} to ${server(id)}`}.`,
  timedOut: ({ server: id }) => `${server(id)} times out.`,
  localRead: ({ server: id, key, value, newer, isByLease }) =>
    newer === null
      ? `${answers(id, key, value)}. ${WAYS_TO_READ[isByLease ? 'lease' : 'unchecked']}`
      : answersStale(id, key, value, newer),
  writesCommitted: ({ writes, isEarlier, isAlso }) => {
    const what =
      writes.length > 3 ? `${capital(number(writes.length))} ${isEarlier ? 'earlier ' : ''}writes` : list(writes);
    if (isEarlier && !isAlso && writes.length <= 3)
      return `So ${writes.length === 1 ? 'is' : 'are'} ${what}, which came earlier.`;
    return `${what} ${writes.length === 1 ? 'is' : 'are'} ${isAlso ? 'committed along with it' : 'now committed'}.`;
  },
  alsoStored: ({ write, servers: ids }) => `${servers(ids)} ${ids.length === 1 ? 'has' : 'have'} ${write} by now, too.`,
  arrived: ({ write, index, servers: ids }) =>
    `${write ?? `Entry ${index}`} was already in flight, so it still reaches ${servers(ids)}.`,
  commitSpread: ({ leader, write, index, servers: ids }) =>
    `${server(leader)} tells ${servers(ids)} that ${write ?? `entry ${index}`} is committed.`,
  won: ({ server: id, term, voters, outdone }) => {
    if (outdone !== null)
      return `${server(id)} wins term ${term}. Its last entry is from a later term than ${server(outdone)}’s, so ${server(outdone)} votes for it.`;
    return voters.length === 0
      ? `${server(id)} wins the election for term ${term}.`
      : `${server(id)} wins term ${term} with ${voters.length === 1 ? 'a vote' : 'votes'} from ${servers(voters)}.`;
  },
  stillLeads: ({ servers: ids }) =>
    `${servers(ids)} still ${ids.length === 1 ? 'thinks it’s the leader' : 'think they’re leaders'}.`,
  running: ({ server: id, term, votes, all }) =>
    `${server(id)} is a candidate in term ${term}${votes === null ? '' : `, with ${votes === 1 ? 'only its own vote' : `${share(votes, all)} votes`}`}.`,
  votesInFlight: ({ server: id, voters }) =>
    voters.length === 1
      ? `${servers(voters)} has voted for ${server(id)}, and its vote is on the way.`
      : `${servers(voters)} have voted for ${server(id)}, and their votes are on the way.`,
  lost: ({ server: id, what }) =>
    ({
      replies: `${server(id)} doesn’t hear back.`,
      answer: `${server(id)}’s answer never reaches the client.`,
      request: `${server(id)} is down, so it doesn’t get the client’s request.`,
    })[what],
  late: ({ from, to, isSingle, isReleased }) => {
    const between = `${isSingle ? 'message' : 'messages'} from ${servers(from)} to ${servers(to)}`;
    return isReleased
      ? `The delayed ${between} ${isSingle ? 'arrives' : 'arrive'}.`
      : `The ${between} ${isSingle ? 'is' : 'are'} delayed.`;
  },
  overtaken: ({ from, to, isSingle }) =>
    from.length + to.length === 2
      ? `A later message from ${servers(from)} to ${servers(to)} overtakes the delayed ${isSingle ? 'one' : 'ones'}.`
      : `Later messages from ${servers(from)} to ${servers(to)} overtake the delayed ones.`,
  lateReceived: ({ from, to, isSingle, outcome, isOld, isAll }) => {
    const does = (one: string, many: string) => `${servers(to)} ${to.length === 1 ? one : many}`;
    const them = isAll ? (isSingle ? 'it' : 'them') : `the ${isSingle ? 'one' : 'ones'} from ${servers(from)}`;
    if (outcome === 'granted') return `${does('votes', 'vote')} for ${servers(from)}.`;
    if (outcome === 'known') return `${does('already has', 'already have')} every entry in ${them}.`;
    const reason = isOld ? ` because ${isSingle ? 'it’s' : 'they’re'} from an earlier term` : '';
    return `${outcome === 'ignored' ? does('ignores', 'ignore') : does('rejects', 'reject')} ${them}${reason}.`;
  },
  retried: ({ server: id }) => `The client retries at ${server(id)}.`,
  repeated: ({ write }) => `The log has ${write} twice, but servers apply a request only once.`,
  unelected: ({ server: id }) => `${server(id)} asks for votes but isn’t elected.`,
  resigned: ({ server: id }) => `${server(id)} steps down.`,
  leads: ({ server: id, term }) => `${server(id)} is the leader in term ${term}.`,
  replicated: ({ leader, write, index, appended, previousWrite, copiedTo, copies, all, outcome }) => {
    const [who, what] = [server(leader), write ?? `entry ${index}`];
    const to = copiedTo.length + 1 === all && all > 2 ? 'every follower' : servers(copiedTo);
    const it = appended > 1 ? what : 'it';
    const isPair = appended === 2 && write !== null && previousWrite !== null;
    const several = isPair ? list([previousWrite, write]) : `${number(appended)} entries`;
    const deeds = [
      appended > 0 && `appends ${appended > 1 ? several : what}`,
      copiedTo.length > 0 && `replicates ${appended > 0 ? it : what} to ${to}`,
    ].filter((deed) => deed !== false);
    if (deeds.length === 0) return `${who} commits ${what}.`;
    const did = `${who} ${deeds.join(isPair ? ', and ' : ' and ')}.`;
    if (outcome === 'onMajority') return `${did} A majority has it, so it’s committed.`;
    if (outcome === 'commits') return `${did} It’s now committed.`;
    if (outcome === 'noMajority') return `${did} It can’t reach a majority, so ${what} stays uncommitted.`;
    if (outcome === 'unconfirmed') return `${did} A majority has ${it}, but ${who} hasn’t committed it.`;
    if (outcome === null) return did;
    return copies === 1
      ? `${did} No other server has ${it}.`
      : `${did} ${capital(share(copies, all))} servers is not a majority.`;
  },
  overwritten: ({ leader, servers: ids, writes, isSafe }) => {
    const isOne = writes.length === 1;
    const isNamed = writes.length <= 2 && !writes.includes(null);
    const what = isNamed ? list(writes as string[]) : isOne ? 'an entry' : `${number(writes.length)} entries`;
    const why = isSafe ? ` ${isOne ? 'That entry was' : 'Those entries were'} never committed.` : '';
    return `${server(leader)} overwrites ${what} on ${servers(ids)}.${why}`;
  },
};

const title: TitleTexts = {
  clauses: {
    stopped: ({ change, servers: ids, site, isDuringWrite }) => {
      const when = isDuringWrite ? ' during a write' : '';
      return site && change === 'crash'
        ? [site, `goes down${when}`]
        : [servers(ids), STATUS_CHANGES[change][Number(ids.length > 1)] + when];
    },
    restarted: ({ servers: ids }) => [servers(ids), STATUS_CHANGES.restart[Number(ids.length > 1)]],
    cutOff: ({ servers: ids, sides, site }) =>
      sides > 2 && !site
        ? ['the network', `splits into ${number(sides)} groups`]
        : [site ?? servers(ids), site || ids.length === 1 ? 'is cut off' : 'are cut off'],
    brokenLink: ({ from, to, isOneWay, sites }) => {
      const [one, other] = sites ?? [server(from), server(to)];
      return [`the link ${isOneWay ? `from ${one} to` : `between ${one} and`} ${other}`, 'breaks'];
    },
    won: ({ server: id, term }) => [server(id), `wins term ${term}`],
    running: ({ server: id, term }) => [server(id), `asks for votes in term ${term}`],
    splitVote: ({ term }) => ['the vote', `splits in term ${term}`],
    appended: ({ leader, write }) => [server(leader), `appends ${write}`],
    committed: ({ leader, write }) => [server(leader), `commits ${write}`],
    overwritten: ({ leader, writes }) => [
      server(leader),
      `overwrites ${writes.length > 1 ? `${number(writes.length)} entries` : (writes[0] ?? 'an entry')}`,
    ],
    staleRead: ({ server: id, key }) => [server(id), `returns a stale value of ${key}`],
    lostCommit: ({ leader }) => [server(leader), 'is missing a committed entry'],
    sharedTerm: ({ servers: ids, term }) => [servers(ids), `are leaders in the same term (${term})`],
  },
  join: ([who, deed], next, isComeback) => {
    const first = `${who.replace(/^the /, 'The ')} ${deed}`;
    if (next === undefined) return first;
    const [joint, rest] = isComeback ? ['but', `later ${next[1]}`] : ['and', next[1]];
    return next[0] === who ? `${first} ${joint} ${rest}` : `${first}, ${joint} ${next[0]} ${rest}`;
  },
  idle: (count) => (count === 1 ? 'A single server' : `A cluster of ${number(count)} servers`),
};

export const draftTexts = {
  /** The tag that picks the spelling of the scenario's lines. */
  language: 'en',
  facts,
  title,
  situations,
  together: (sentences: readonly string[]): string => sentences.join(' '),
  /** The comment above a scene that starts from a table. */
  tables: {
    rules: 'A rule was switched here, so this scene starts from a table of the run’s logs.',
    noMatch: 'No lines reproduce this step exactly, so this scene starts from a table of the run’s logs.',
    tooManyLines: 'This step has too many writes to list, so this scene starts from a table of the run’s logs.',
  },
  ends: {
    membership: 'The figure stops where the run begins a membership change, which can’t be converted.',
    snapshot: 'The figure stops where a server takes a snapshot, which can’t be converted.',
    tooLong: 'The figure stops here because the run is too long. Rewind to an earlier moment, or set bookmarks.',
    noTable: 'The figure stops here because a table can’t describe the logs that follow.',
  },
  refusals: {
    protocol: 'Only a Raft run can become a figure.',
    groups: 'A figure shows one Raft group, and this run has several.',
    noTable: 'A table can’t describe this run’s logs at its first move, so it can’t become a figure.',
    longBookmarks:
      'The bookmarks’ captions and notes are too long for a figure. Shorten them, or delete some bookmarks.',
    unreadable: 'This run can’t become a figure, because the scenario that we wrote for it has an error.',
  },
};
