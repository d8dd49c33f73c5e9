/**
 * The general reasons that "Why?" gives for situations. They describe Raft's rules, so they aren't shown while one is
 * off.
 */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ReasonTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames } from '../sandbox/option-names';
import { fewWrites } from './situations';

const { list, server } = commonPhrases;

function afterLostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `${to} starts an election only if it times out before another one arrives.`;
    case 'append':
      return `A leader keeps resending them until ${to} acknowledges them.`;
    case 'snapshot':
      return `A leader keeps resending it until ${to} acknowledges it.`;
    case 'vote':
    case 'prevote':
      return `${from} needs a majority, not every vote.`;
    case 'granted':
    case 'pregranted':
      return `${to} counts only the votes that arrive.`;
    case 'denied':
    case 'predenied':
      return 'A missing reply has the same effect as a no.';
    case 'success':
    case 'rejected':
    case 'installed':
      return 'A leader tries again by its next heartbeat at the latest.';
    case 'handover':
      return `Without it, ${to} doesn’t know to start an election.`;
    case 'readindex':
    case 'readable':
      return 'The client has to retry.';
  }
}

const NEEDS_MAJORITY =
  'Every election and every commit needs a majority of the voters, counting those that are down or unreachable.';

const STEPS_DOWN = 'A leader can learn about a newer term only from a message, and then it must step down.';

const STRANDED = `${STEPS_DOWN} Until then, it can accept writes, but it can’t commit them without a majority.`;

const CHECKS = 'A server’s values may be out of date if there’s a newer leader. Replies from a majority rule that out.';

const REPAIRS = 'The leader backs up until a follower’s log matches its own, and then sends everything after that.';

const COUNTS = 'A membership change is a log entry. Each server counts majorities by the latest one in its log.';

const CHANGES = {
  single:
    'If two configurations differ by only one server, every majority of one shares a server with every majority of the other.',
  joint:
    'A server whose latest configuration is joint needs separate majorities of the old and new configurations to win or commit. Otherwise, each configuration could make its own decisions.',
  afterJoint:
    'Once the joint entry commits, every future leader has it, so the old configuration can’t act alone. The entry after it needs only a majority of the new one.',
};

export const reasonTexts: ReasonTexts = {
  leaderless: () =>
    'A follower starts an election if its timer runs out before it hears from a leader. Timeouts are random, so one server usually gets a head start.',
  awaitingVotes: () =>
    'A candidate counts only the votes that reach it. If they aren’t a majority when its timer runs out, it tries again in a new term.',
  outdatedLeader: () => STEPS_DOWN,
  recovered: () =>
    'That’s how long no leader could commit. Real clients can wait longer, because they may not try again until their own requests time out.',
  heartbeats: () => 'A follower whose timer runs out starts an election, so the leader keeps resetting it.',
  stream: () => 'Servers that apply the same writes in the same order end up with the same values.',
  away: () => 'A leader needs only a majority of the voters to commit, so it doesn’t wait for the rest.',
  termClimbs: () =>
    'A server that gets no heartbeats times out and starts a new term. It can’t win without a majority, so it times out again.',
  termStays: () =>
    'With PreVote, a server starts a new term only after a majority says it could win. A server that’s cut off never gets those answers.',
  ignored: () =>
    'A removed server gets no heartbeats, so it keeps starting elections. Servers that have a working leader ignore its requests and don’t adopt its term.',
  returning: () => `Every election starts a new term, even if nobody wins it. ${STEPS_DOWN}`,
  disrupted: () => 'With PreVote, a server doesn’t increase its term while it’s cut off.',
  catchingUp: () => REPAIRS,
  caughtUp: () => REPAIRS,
  matchTooHigh: ({ server: id }) =>
    `${server(id)} lost its disk, but matchIndex never decreases. It stays behind until the next election or until it’s removed and added again.`,
  sending: () => 'Only a leader accepts writes, so that one server decides their order.',
  copying: () =>
    'A write isn’t committed until a majority stores it, because only then is it sure to survive a change of leader.',
  stuck: () =>
    'An entry is committed only once a majority stores it. Until then, it has a dashed outline, and a later leader may overwrite it.',
  unanswered: ({ metTransfer }) =>
    metTransfer
      ? 'The next leader needs every entry before it takes over, and new entries would keep it behind.'
      : 'A client can’t tell a lost request from a slow one, so all it can do is wait or retry. A retried write keeps its serial number, so it isn’t applied twice.',
  lateWrite: () => 'The writes were concurrent, so either order is correct. The log determines which comes first.',
  overwriting: () => 'Counting replicas commits an entry only during the term in which it was created.',
  heldBack: () =>
    'A later leader could still overwrite an entry from an earlier term, even on a majority. It commits along with the first entry from the leader’s own term.',
  unsaved: () =>
    'A crash erases whatever is only in memory. That’s why a server writes an entry to disk before acknowledging it.',
  staleTerm: () =>
    'A candidate only adds one to the last term it knows about. Once it learns the current term, it can run in the next one.',
  reading: () => CHECKS,
  readWaits: () => CHECKS,
  twoLeaders: ({ leaders }) => `${list(leaders.map(({ id, term }) => `${server(id)} won term ${term}`))}. ${STRANDED}`,
  leaderCutOff: () => STRANDED,
  tooFewUp: () => NEEDS_MAJORITY,
  noMajority: () => `${NEEDS_MAJORITY} A new server doesn’t count until it’s in the configuration.`,
  removed: () =>
    `The leader sends no heartbeats to a removed server, so it times out. The “${booleanOptionNames.stickyLeader}” option makes the others ignore it.`,
  deaf: () =>
    'Neither heartbeats nor votes reach it, but its own requests get through. With PreVote, they don’t disrupt the leader.',
  brokenLink: () => 'Heartbeats come straight from the leader, and other servers don’t pass them on.',
  splitVote: () =>
    'Each server votes only once per term, and every candidate votes for itself. Random timeouts make another tie in the next term unlikely.',
  lostWrite: ({ writes, retried, author, by, term }) => {
    const it = writes.length === 1 ? 'it' : 'them';
    const lost = `${server(author)} accepted ${fewWrites(writes)} but needed a majority to commit ${it}. ${server(by)} won term ${term} without ${it}, and followers replace any entries that conflict with the leader’s.`;
    return `${lost} ${retried.length > 0 ? 'A retry goes into the log as a new entry.' : 'The client has no way to know, but it was never told that the write succeeded.'}`;
  },
  lostMessage: ({ symbol, from, to }) => afterLostMessage(symbol, server(from), server(to)),
  spare: () => COUNTS,
  joining: () => 'A voter with an empty log would raise the majority without helping to commit anything.',
  stalledJoin: () =>
    'A leader makes one membership change at a time. Removing a server that’s still catching up cancels its change.',
  canceledJoin: () =>
    'The configuration changes only after the new servers catch up. Until then, there’s nothing in any log to undo.',
  changeDropped: ({ isRemoved, outlook, remedy }) =>
    [
      isRemoved && 'A removed server gets no heartbeats, and each election that it starts raises its term.',
      'A leader that sees a higher term steps down, even if it’s in a reply from a server that’s still catching up. The change isn’t in the log yet, so the next leader knows nothing about it.',
      remedy && 'PreVote stops the term from rising, but it can’t lower it.',
      (remedy || outlook === 'stillAhead') &&
        'One more attempt may fail, but that brings the cluster up to the server’s term, so the next one can succeed.',
    ]
      .filter(Boolean)
      .join(' '),
  changing: ({ phase }) => CHANGES[phase],
  changed: () => CHANGES.afterJoint,
  oneMajority: () => CHANGES.joint,
  joined: () => COUNTS,
  left: () => COUNTS,
  totalLoss: () => 'Committed entries are safe, but nothing new can commit until messages get through again.',
  heavyLoss: () =>
    'A follower can’t tell lost heartbeats from a crashed leader, and a vote counts only if both the request and the reply arrive.',
  slowMessages: () =>
    'Raft stays safe, but it needs timeouts that are much longer than a round trip to make steady progress.',
  rareHeartbeats: () => 'The heartbeat interval should be well below the shortest election timeout.',
  sameTimeouts: () =>
    'Servers with the same timeout start every election together. A random timeout lets one of them go first.',
  similarTimeouts: () => 'With a wider range, one server usually times out first and wins before the others start.',
  shakyLeader: () => 'A follower can’t tell lost or late heartbeats from a crashed leader.',
  silentLinks: () => NEEDS_MAJORITY,
  hungDisks: () =>
    'A commit needs the entry on the disks of a majority, and a server does nothing else while it writes.',
  deafLeader: () =>
    'A leader counts only acknowledged replicas. Meanwhile, the followers that get its heartbeats see no reason to replace it.',
  muteFollowers: () =>
    'A follower that can receive but not send may store an entry, but the leader can’t count that replica.',
  oneWayLinks: () => 'Both winning an election and committing a write take a round trip to a majority.',
};
