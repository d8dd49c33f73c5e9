/** Rules of snapshots, and of reads that bypass the log. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import {
  actingServerName,
  defineExplanation,
  majoritySentence,
  otherServerName,
  singularOrPlural,
} from './rule-phrases';

const { server, servers, entries } = commonPhrases;

/** "the value of x". */
const what = ({ key }: TransitionFacts): string => (key === '' ? 'a value' : `the value of ${key}`);

const applied = ({ index }: TransitionFacts): string => (index === 0 ? 'nothing' : `everything up to entry ${index}`);

/** Who confirmed the leader. */
const confirmed = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} is a majority by itself, so it leads for certain.`;
  return `${servers(others)} ${singularOrPlural(others, 'has', 'have')} replied to what ${actingServerName(f)} sent after the read arrived, so ${actingServerName(f)} was still leader. With ${actingServerName(f)} itself: ${majoritySentence(f).replace(/^./, (first) => first.toLowerCase())}`;
};

/** Who renews the lease. */
const lease = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} is a majority by itself.`;
  return `${servers(others)} ${singularOrPlural(others, 'has', 'have')} replied to what ${actingServerName(f)} sent in the last nine tenths of the shortest election timeout.`;
};

export const snapshotAndReadRuleExplanations = {
  takeSnapshot: defineExplanation(
    (f) => `Why does the log of ${actingServerName(f)} start later?`,
    (f) =>
      `${actingServerName(f)} has applied ${entries(1, f.index)}, so a snapshot of its state machine can replace ${f.from === 1 ? (f.index === 1 ? 'it' : 'them') : `${entries(f.from, f.index)} too`}. Its log continues after entry ${f.index}.`,
    (f) => `${actingServerName(f)} took a snapshot up to entry ${f.index}`,
    'A snapshot of the state machine replaces the applied entries, and no others.',
  ),
  sendSnapshot: defineExplanation(
    (f) => `Why does ${actingServerName(f)} send a snapshot?`,
    (f) =>
      `${servers(f.others)} may be missing entries that are no longer in the log of ${actingServerName(f)}: up to entry ${f.index} there is only its snapshot. So ${actingServerName(f)} sends that.`,
    (f) => `${actingServerName(f)} sent its snapshot up to entry ${f.index}`,
    'A server whose next entry is no longer in the log gets the snapshot.',
  ),
  installSnapshot: defineExplanation(
    (f) => `Why did ${actingServerName(f)} take a snapshot from ${otherServerName(f)}?`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `${actingServerName(f)} knew of commits up to entry ${f.from}, and the snapshot reaches only to entry ${f.index}. In this run ${actingServerName(f)} takes it anyway, and its state machine goes back.`
        : `The snapshot covers all entries up to ${f.index}, while ${actingServerName(f)} knew of ${f.from === 0 ? 'no commit' : `commits up to entry ${f.from}`}. It takes over the state machine of ${otherServerName(f)} as it was then.`,
    (f) => `${actingServerName(f)} installed the snapshot up to entry ${f.index}`,
    'A snapshot that reaches further replaces what the server has.',
  ),
  keepAfterSnapshot: defineExplanation(
    (f) => `Why did ${actingServerName(f)} keep its log?`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `The log of ${actingServerName(f)} does not match at entry ${f.index}, where the snapshot ends. In this run, what follows stays anyway.`
        : `The log of ${actingServerName(f)} holds entry ${f.index} of term ${f.otherTerm}, the last one of the snapshot. So both match up to there, and what follows stays.`,
    (f) => `${actingServerName(f)} kept what follows entry ${f.index}`,
    'Entries after the snapshot stay if the log held its last entry.',
  ),
  ignoreOldSnapshot: defineExplanation(
    () => 'Why does this snapshot change nothing?',
    (f) =>
      `${actingServerName(f)} knows of commits up to entry ${f.from}; the snapshot of ${otherServerName(f)} ends with entry ${f.index}. ${f.from === f.index ? 'It has nothing new.' : 'Taking it would set the state machine back.'}`,
    (f) => `${actingServerName(f)} ignored an old snapshot`,
    'A snapshot of entries that are already committed here changes nothing.',
  ),

  beginRead: defineExplanation(
    (f) => `Why does client ${f.client} have to wait for its read?`,
    (f) =>
      `Client ${f.client} asks ${actingServerName(f)} for ${what(f)}. There may be a newer leader that ${actingServerName(f)} does not know of, so it notes commitIndex ${f.index}, sends heartbeats, and answers once a majority has replied.`,
    (f) => `${actingServerName(f)} noted commitIndex ${f.index} and sent heartbeats`,
    'A read notes the commitIndex and waits for a majority to confirm the leader.',
  ),
  awaitRead: defineExplanation(
    (f) => `Why does ${actingServerName(f)} not answer?`,
    (f) =>
      `Client ${f.client} asks again for ${what(f)}. ${actingServerName(f)} still waits for a majority to reply and answers nothing: there may be a newer leader.`,
    (f) => `${actingServerName(f)} still waited for a majority`,
    'A leader that is asked for a read again still waits for a majority.',
  ),
  readAwaitsOwnTerm: defineExplanation(
    (f) => `Why does client ${f.client} have to wait for its read?`,
    (f) =>
      `${actingServerName(f)} leads term ${f.term}, but no entry of that term is committed yet. Its log has everything that is committed, but it does not know how far that reaches; client ${f.client} waits until it does.`,
    (f) => `${actingServerName(f)} did not know yet how far commits reach`,
    'A new leader answers no read before an entry of its term is committed.',
  ),
  serveRead: defineExplanation(
    (f) => `Why can ${actingServerName(f)} answer the read now?`,
    (f) => `${confirmed(f)} It has applied ${applied(f)}, so it can tell client ${f.client} ${what(f)}.`,
    (f) => `${actingServerName(f)} answered the read of client ${f.client}`,
    'A leader answers a read once a majority has confirmed it and it has applied enough.',
  ),
  readByLease: defineExplanation(
    (f) => `Why does ${actingServerName(f)} answer the read at once?`,
    (f) =>
      f.broken === 'leaseDrift'
        ? `${actingServerName(f)} relies on its lease to the very end of an election timeout, even while it hands over. Drifting clocks can make that wrong: this run leaves no margin.`
        : `${lease(f)} Voters stick to a leader for longer, so ${actingServerName(f)} trusts that it still leads, and answers client ${f.client} without asking.`,
    (f) => `${actingServerName(f)} answered by its lease`,
    'During its lease a leader answers at once: nobody else can lead yet.',
  ),
  askReadIndex: defineExplanation(
    (f) => `Why does ${actingServerName(f)} ask ${server(f.leader)} first?`,
    (f) =>
      `Client ${f.client} wants ${what(f)}, and ${actingServerName(f)} may lag behind. It asks the leader, ${server(f.leader)}, up to which entry it must have applied the log.`,
    (f) => `${actingServerName(f)} asked ${server(f.leader)} for its ReadIndex`,
    'A follower that answers a read itself first asks the leader how far it must be.',
  ),
  noteReadIndex: defineExplanation(
    (f) => `Why does ${actingServerName(f)} not reply at once?`,
    (f) =>
      `There may be a newer leader that ${actingServerName(f)} does not know of. It notes commitIndex ${f.index} for ${otherServerName(f)}, sends heartbeats, and replies once a majority has confirmed it.`,
    (f) => `${actingServerName(f)} noted commitIndex ${f.index} for ${otherServerName(f)}`,
    "A leader notes the commitIndex for a follower's read and waits for a majority.",
  ),
  sendReadIndex: defineExplanation(
    (f) => `Why may ${servers(f.others)} read now?`,
    (f) =>
      `A majority has replied to heartbeats that ${actingServerName(f)} sent after the read arrived, so it still led then. Whoever has applied everything up to entry ${f.index} has all that was committed at that time.`,
    (f) => `${actingServerName(f)} sent ReadIndex ${f.index} to ${servers(f.others)}`,
    'A confirmed leader tells the follower up to which entry it must have applied the log.',
  ),
  followerRead: defineExplanation(
    (f) => `Why may ${actingServerName(f)} answer, although it does not lead?`,
    (f) =>
      `${actingServerName(f)} has applied ${applied(f)}, and the leader asked for no more. So client ${f.client} gets ${what(f)} as fresh as from the leader.`,
    (f) => `${actingServerName(f)} answered the read of client ${f.client} itself`,
    "A follower answers a read once it has applied the leader's ReadIndex.",
  ),
  readStale: defineExplanation(
    (f) => `How fresh is this answer from ${actingServerName(f)}?`,
    (f) =>
      `Client ${f.client} accepts an old value, so ${actingServerName(f)} asks nobody: it returns ${what(f)} after applying ${applied(f)}. Others may be further ahead.`,
    (f) => `${actingServerName(f)} answered from what it has applied`,
    'Any server answers a stale read from what it has applied.',
  ),
};
