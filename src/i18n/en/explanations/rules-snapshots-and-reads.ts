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

/** A sentence about which servers confirmed that the leader is still the leader. */
const confirmed = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} is a majority by itself, so it knows it’s still the leader.`;
  return `${servers(others)} ${singularOrPlural(others, 'has', 'have')} replied to messages that ${actingServerName(f)} sent after the read arrived, so ${actingServerName(f)} was still the leader then. Counting ${actingServerName(f)} itself, ${majoritySentence(f).replace(/^./, (first) => first.toLowerCase())}`;
};

/** A sentence about which servers renewed the leader's lease. */
const lease = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} is a majority by itself.`;
  return `${servers(others)} ${singularOrPlural(others, 'has', 'have')} replied to messages that ${actingServerName(f)} sent recently, within 90% of the minimum election timeout.`;
};

export const snapshotAndReadRuleExplanations = {
  takeSnapshot: defineExplanation(
    (f) => `What happened to the start of ${actingServerName(f)}’s log?`,
    (f) =>
      `${actingServerName(f)} has applied ${entries(1, f.index)}, so a snapshot of its state machine can replace ${f.from === 1 ? (f.index === 1 ? 'it' : 'them') : `${entries(f.from, f.index)} too`}. Its log continues after entry ${f.index}.`,
    (f) => `${actingServerName(f)} took a snapshot up to entry ${f.index}`,
    'A snapshot of the state machine replaces only entries that have been applied.',
  ),
  sendSnapshot: defineExplanation(
    (f) => `Why does ${actingServerName(f)} send a snapshot?`,
    (f) =>
      `${servers(f.others)} may need entries that are no longer in ${actingServerName(f)}’s log. Everything through entry ${f.index} has been replaced by a snapshot, so ${actingServerName(f)} sends that instead.`,
    (f) => `${actingServerName(f)} sent its snapshot up to entry ${f.index}`,
    'If the leader has discarded the next entry a follower needs, it sends its snapshot.',
  ),
  installSnapshot: defineExplanation(
    (f) => `Why did ${actingServerName(f)} install ${otherServerName(f)}’s snapshot?`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `${actingServerName(f)} had committed through entry ${f.from}, but the snapshot ends at entry ${f.index}. In this run, ${actingServerName(f)} installs it anyway, and its state machine rolls back.`
        : `The snapshot covers everything through entry ${f.index}, while ${actingServerName(f)} ${f.from === 0 ? 'hadn’t committed anything' : `had committed only through entry ${f.from}`}. It replaces its own state with the state in ${otherServerName(f)}’s snapshot.`,
    (f) => `${actingServerName(f)} installed the snapshot up to entry ${f.index}`,
    'A server installs a snapshot that goes beyond what it has committed.',
  ),
  keepAfterSnapshot: defineExplanation(
    (f) => `Why did ${actingServerName(f)} keep its log?`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `${actingServerName(f)}’s log does not match at entry ${f.index}, where the snapshot ends. In this run, it keeps the later entries anyway.`
        : `${actingServerName(f)}’s log contains the snapshot’s last entry (index ${f.index}, term ${f.otherTerm}). That means they match up to that point, so it keeps the later entries.`,
    (f) => `${actingServerName(f)} kept everything after entry ${f.index}`,
    'A server keeps the entries after a snapshot if its log contains the snapshot’s last entry.',
  ),
  ignoreOldSnapshot: defineExplanation(
    () => 'Why does this snapshot have no effect?',
    (f) =>
      `${actingServerName(f)} has committed through entry ${f.from}, and ${otherServerName(f)}’s snapshot ends at entry ${f.index}. ${f.from === f.index ? 'It contains nothing new.' : 'Installing it would roll back the state machine.'}`,
    (f) => `${actingServerName(f)} ignored an old snapshot`,
    'A server ignores a snapshot that covers only entries it has already committed.',
  ),

  beginRead: defineExplanation(
    (f) => `Why does client ${f.client} have to wait for its read?`,
    (f) =>
      `Client ${f.client} asks ${actingServerName(f)} for ${what(f)}. There may be a newer leader that ${actingServerName(f)} doesn’t know about, so it records commitIndex ${f.index}, sends heartbeats, and answers once a majority has replied.`,
    (f) => `${actingServerName(f)} recorded commitIndex ${f.index} and sent heartbeats`,
    'To serve a read, the leader records its commitIndex and waits for a majority to confirm its leadership.',
  ),
  awaitRead: defineExplanation(
    (f) => `Why doesn’t ${actingServerName(f)} answer?`,
    (f) =>
      `Client ${f.client} asks again for ${what(f)}. ${actingServerName(f)} can’t answer until a majority replies, because there may be a newer leader.`,
    (f) => `${actingServerName(f)} kept waiting for a majority`,
    'A retried read still has to wait for a majority.',
  ),
  readAwaitsOwnTerm: defineExplanation(
    (f) => `Why does client ${f.client} have to wait for its read?`,
    (f) =>
      `${actingServerName(f)} hasn’t committed an entry in term ${f.term} yet. It has every committed entry but doesn’t know which ones they are, so client ${f.client} has to wait until it does.`,
    (f) => `${actingServerName(f)} didn’t know yet which entries were committed`,
    'A new leader doesn’t answer reads until it has committed an entry from its own term.',
  ),
  serveRead: defineExplanation(
    (f) => `Why can ${actingServerName(f)} answer the read now?`,
    (f) => `${confirmed(f)} It has applied ${applied(f)}, so it can tell client ${f.client} ${what(f)}.`,
    (f) => `${actingServerName(f)} answered client ${f.client}’s read`,
    'A leader answers a read once a majority confirms its leadership and it has applied the log up to the read index.',
  ),
  readByLease: defineExplanation(
    (f) => `Why does ${actingServerName(f)} answer the read immediately?`,
    (f) =>
      f.broken === 'leaseDrift'
        ? `${actingServerName(f)} trusts its lease for a full election timeout, even during a leadership transfer. That’s unsafe, because it leaves no margin for clock drift.`
        : `${lease(f)} Voters ignore candidates for a full timeout, so ${actingServerName(f)} assumes it’s still the leader and answers client ${f.client} without checking.`,
    (f) => `${actingServerName(f)} answered using its lease`,
    'A leader with a valid lease answers immediately, because no other server can have been elected yet.',
  ),
  askReadIndex: defineExplanation(
    (f) => `Why does ${actingServerName(f)} ask ${server(f.leader)} first?`,
    (f) =>
      `Client ${f.client} wants ${what(f)}, but ${actingServerName(f)} may be behind. It asks the leader, ${server(f.leader)}, how much of the log it has to apply before answering.`,
    (f) => `${actingServerName(f)} asked ${server(f.leader)} for its ReadIndex`,
    'Before answering a read, a follower asks the leader for a read index.',
  ),
  noteReadIndex: defineExplanation(
    (f) => `Why doesn’t ${actingServerName(f)} reply right away?`,
    (f) =>
      `There may be a newer leader that ${actingServerName(f)} doesn’t know about. It records commitIndex ${f.index} for ${otherServerName(f)}, sends heartbeats, and replies once a majority confirms its leadership.`,
    (f) => `${actingServerName(f)} recorded commitIndex ${f.index} for ${otherServerName(f)}`,
    'For a follower’s read, the leader records its commitIndex and waits for a majority.',
  ),
  sendReadIndex: defineExplanation(
    (f) => `Why can ${servers(f.others)} serve the read now?`,
    (f) =>
      `A majority has replied to heartbeats that ${actingServerName(f)} sent after the read arrived, so it was still the leader then. A server that has applied through entry ${f.index} has everything that was committed at that time.`,
    (f) => `${actingServerName(f)} sent ReadIndex ${f.index} to ${servers(f.others)}`,
    'After confirming its leadership, the leader tells the follower how much of the log to apply first.',
  ),
  followerRead: defineExplanation(
    (f) => `Why can ${actingServerName(f)} answer when it isn’t the leader?`,
    (f) =>
      `${actingServerName(f)} has applied ${applied(f)}, which is all the leader required. Client ${f.client} gets ${what(f)}, and it’s just as fresh as a read from the leader.`,
    (f) => `${actingServerName(f)} answered client ${f.client}’s read itself`,
    'A follower answers a read once it has applied the log up to the leader’s read index.',
  ),
  abandonRead: defineExplanation(
    (f) => `Why did ${actingServerName(f)} drop a read?`,
    (f) =>
      `${actingServerName(f)} asked the leader for a read index and got no answer for 20 election timeouts. It can’t answer safely without one, so it drops the read. A client that still wants the value has to ask again.`,
    (f) => `${actingServerName(f)} gave up on a read`,
    'A follower drops a read if the leader’s read index never arrives.',
  ),
  readStale: defineExplanation(
    (f) => `How fresh is this answer from ${actingServerName(f)}?`,
    (f) =>
      `Client ${f.client} allows stale reads, so ${actingServerName(f)} doesn’t check with any other server. It has applied ${applied(f)}, and it returns ${what(f)} as of that point. Other servers may be further ahead.`,
    (f) => `${actingServerName(f)} answered from what it has applied`,
    'Any server can answer a stale read from its own state machine.',
  ),
};
