/** Each server's tally of votes or acknowledgments. It's visible while undecided, and briefly afterward. */

import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import { isServerToServerPacket, MILLISECOND, type Microseconds } from '../../../engine/sim';
import {
  commitDecisionOf,
  type DecisionView,
  grantedVotersIn,
  type ProtocolDecision,
  type QuorumCount,
  quorumCountOf,
  voteTalliesPerVoterSet,
} from '../../../engine/trace/decision-evidence';
import type { ServerView } from '../../../engine/trace/frame-types';
import { entryAtIndex } from '../../logs/log-lookup';
import { commitmentOf } from '../../table/entry-marks';
import { arrowsOf } from '../scene/arrows';
import { LINGER } from '../scene/effects';
import type { Journey } from '../scene/recent-history';
import type { StageScene } from '../scene/stage-scene';
import { isAboutPointers } from '../stage-view';
import { type Count, isMajority } from './strip-marks';

/** How long a decided count stays visible after its last change. */
const COUNT_STAYS = 45 * MILLISECOND;

/** Whether a message is a response that counts toward its receiver's tally. */
function isCountedReply(scene: StageScene, { flight: { packet }, origin }: Journey): boolean {
  if (origin === null || origin.isRoutine || origin.asker !== packet.to || !isServerToServerPacket(packet))
    return false;
  const { positive } = scene.kit.appearanceOf(packet);
  if (origin.question.type === 'vote') return positive !== null;
  // While a configuration entry is uncommitted, don't count acknowledgments of earlier entries.
  const { configurationIndex = 0, commitIndex = 0 } = scene.frame.servers[packet.to - 1] ?? {};
  if (configurationIndex > commitIndex && copiedUpTo(scene, origin, packet.from) < configurationIndex) return false;
  return (
    positive === true &&
    origin.question.type !== 'commit' &&
    origin.answer === 'yes' &&
    (scene.shows('logs') || !scene.kit.hasRoles)
  );
}

interface Counted {
  readonly decision: ProtocolDecision;
  readonly opacity: number;
}

/**
 * Whether a server is a replaced leader that has no part in what's being explained. Its entry stays open for as long as
 * it's cut off, so its tally would otherwise stand beside every sentence about the new leader's entries.
 */
function isSideshow(scene: StageScene, { id, role, term }: ServerView): boolean {
  const { running } = scene.view;
  const successor = scene.frame.servers.find((other) => other.role === 'leader' && other.term > term);
  if (role !== 'leader' || successor === undefined) return false;
  if (running !== undefined) return running.server !== id && running.from !== id;
  if (isJustElected(scene, successor.id)) return true;
  const appendedAt = (server: ServerId) => scene.events('append', server).at(-1)?.at ?? -1;
  return scene.look.hasMainTally && !scene.look.stressesTallies && appendedAt(id) <= appendedAt(successor.id);
}

/** An earlier step's majority fades at this step's first fault, or it would seem to describe the cluster after that. */
function untilFault(scene: StageScene): number {
  const { history, playedFrom = Infinity, servers } = scene;
  const faults = [history.networkChange ?? [], ...servers.map(({ id }) => scene.events('status', id))].flat();
  return 1 - Math.max(0, ...faults.map(({ at }) => (at > playedFrom ? scene.effect(at) : 0)));
}

export function talliesOf(scene: StageScene): Count[] {
  const tallies = (scene.shows('tallies') ? scene.servers : []).flatMap((server) => {
    const { id } = server;
    const isElecting = server.votes !== null && server.role !== 'leader';
    // At high speed, only an election's tally lasts long enough to be read.
    if (server.status === 'crashed' || (scene.detail === 'states' && !isElecting)) return [];
    if (isSideshow(scene, server)) return [];
    const counts = scene.history.decisions.filter((one) => one.server === id && one.evidence?.type === 'count');
    if (server.votes === null && counts.length === 0) return [];
    const replies = scene.history.journeys.filter((one) => one.flight.packet.to === id && isCountedReply(scene, one));
    const counted = server.votes === null ? lastCount(scene, counts) : raftCount(scene, server, counts, replies);
    const isOver = counted?.decision.answer === 'yes' && counts.every(({ at }) => at <= (scene.playedFrom ?? -1));
    const opacity = (counted?.opacity ?? 0) * scene.emphasis.counts * (isOver ? untilFault(scene) : 1);
    return counted?.decision.evidence?.type === 'count' && opacity > 0.01
      ? { ...counted.decision, count: counted.decision.evidence, server, opacity }
      : [];
  });
  return tallies.map(({ server, question, answer, count, opacity }) => {
    const rivals = tallies.filter(
      (other) => other.server !== server && other.server.term === server.term && other.answer === 'yes',
    );
    const { terms, rows, of } = count;
    const { verdicts } = scene.texts;
    const title = titleOf(scene, server, question, count);
    // A majority isn't always enough. A recovering replica also waits for the primary's reply, for example.
    const missing = isMajority(rows[0]) ? verdicts.stillWaiting : verdicts.needs(rows[0].majority);
    const needs = scene.kit.hasRoles || answer !== 'open' ? undefined : missing;
    const isHeldBack = terms !== undefined && isWaiting(scene, server, question);
    const { counts } = verdicts.spoken;
    const unheard = question.type === 'commit' ? unheardOf(scene, server, question.index, count) : [];
    return {
      says: (ids) =>
        question.type === 'commit'
          ? counts.acknowledged(server.id, title, ids)
          : counts.received(server.id, verdicts.counts[question.type === 'read' ? 'answers' : of], ids),
      caveat: isHeldBack ? counts.olderTerm(terms.entry, terms.leader) : undefined,
      key: `tally ${server.id} ${of}${'index' in question ? ` ${question.index}` : ''}`,
      owner: server.id,
      term: scene.hueOf(server.term),
      title,
      ...(server.votes === null && { longTitle: verdicts.countedBy(title, server.id) }),
      ...(of === 'votes' && question.type !== 'transaction' && { longTitle: verdicts.votedFor(server.id) }),
      ...(question.type === 'commit' && {
        longTitle: verdicts.confirmedTo(title, server.id),
        basis: verdicts.confirmed,
      }),
      rows,
      remark: isHeldBack
        ? verdicts.butTerm(terms.entry, terms.leader)
        : (needs ?? remarkOn(scene, server, count, unheard)),
      unheard,
      isElection: of === 'votes' || of === 'prevotes',
      twice: of === 'votes' && answer === 'yes' ? rivals.flatMap((other) => grantedVotersIn(other.count.rows[0])) : [],
      opacity,
    };
  });
}

/** In a step, the followers that have an entry without the leader's knowing. */
function unheardOf(scene: StageScene, leader: ServerView, index: LogIndex, { rows }: QuorumCount): ServerId[] {
  if (!scene.look.hasArrows || !scene.kit.hasRoles || scene.isVeiled || scene.look.hidesAnswers) return [];
  const term = entryAtIndex(leader.log, index)?.term;
  const heard = rows.flatMap(grantedVotersIn);
  return scene.servers.flatMap(({ id, log }) =>
    id !== leader.id && !heard.includes(id) && log.index >= index && entryAtIndex(log, index)?.term === term ? id : [],
  );
}

/** “No majority” would contradict the logs if the unacknowledged copies make one. */
function remarkOn(
  scene: StageScene,
  leader: ServerView,
  { rows: [row, joint] }: QuorumCount,
  unheard: readonly ServerId[],
) {
  if (joint !== undefined || isMajority(row) || unheard.length === 0) return undefined;
  const { verdicts } = scene.texts;
  const lost = arrowsOf(scene).filter(
    ({ kind, asker, other, fate, at }) =>
      kind === 'ack' && asker === leader.id && unheard.includes(other) && fate !== 'arrived' && at <= scene.time,
  );
  if (lost.length > 0) return verdicts.arrows.acksLost(lost.length);
  return grantedVotersIn(row).length + unheard.length >= row.majority ? verdicts.needs(row.majority) : undefined;
}

/** Whether a step elects this server and adds nothing but a no-op, so that its votes are what counts. */
function isJustElected(scene: StageScene, id: ServerId): boolean {
  if (!scene.look.comesToRest || scene.subject.cells !== undefined || scene.subject.heartbeats) return false;
  const { log, term, commitIndex } = scene.atEnd().frame.servers[id - 1];
  const hasNews = log.term === term && log.command.type !== 'noop';
  const commitsOthers = commitIndex > 0 && scene.changes.some((one) => one.kind === 'committed' && one.server === id);
  return !hasNews && !commitsOthers && scene.changes.some(({ kind, server }) => kind === 'leads' && server === id);
}

/** Whether the counted entry is still uncommitted. An earlier leader may have committed it without this one knowing. */
function isWaiting(scene: StageScene, leader: ServerView, question: ProtocolDecision['question']): boolean {
  const entry = question.type === 'commit' ? entryAtIndex(leader.log, question.index) : null;
  return entry !== null && commitmentOf(scene, leader, entry) === 0;
}

/** A tally's title. When indexes are hidden, an entry is named by its command. */
function titleOf(
  scene: StageScene,
  { id, log }: ServerView,
  question: ProtocolDecision['question'],
  { of }: QuorumCount,
): string {
  const { verdicts } = scene.texts;
  if (question.type === 'read') return verdicts.stillLeader(id);
  if (question.type !== 'commit') return verdicts.counts[of];
  const entry = scene.shows('indexes') ? null : entryAtIndex(log, question.index);
  return entry === null ? verdicts.entries(question.index, question.index) : scene.labelOf(entry);
}

function lastCount(scene: StageScene, counts: readonly DecisionView[]): Counted | null {
  const decision = counts.at(-1);
  if (decision === undefined) return null;
  const { at, server, answer } = decision;
  const until = answer === 'open' ? at + 4 * COUNT_STAYS : Math.min(at + COUNT_STAYS, movedOnAt(scene, server, at));
  return { decision, opacity: scene.during(counts[0].at, until) };
}

/**
 * The next time a server requested votes or became a follower. Its old tally must be hidden by then, or it would be
 * mistaken for a new one.
 */
function movedOnAt(scene: StageScene, server: ServerId, after: Microseconds): Microseconds {
  const asks = scene.history.journeys.flatMap(({ flight: { packet, sentAt } }) =>
    isServerToServerPacket(packet) && packet.from === server && scene.kit.appearanceOf(packet).mark === 'vote'
      ? sentAt
      : [],
  );
  const follows = scene.events('role', server).flatMap(({ to, at }) => (to === 'follower' ? at : []));
  return Math.min(...[...asks, ...follows].filter((at) => at > after));
}

function raftCount(
  scene: StageScene,
  server: ServerView,
  counts: readonly DecisionView[],
  replies: readonly Journey[],
): Counted | null {
  const { id, role, term, votes, configuration, log, commitIndex } = server;
  const isPreVote = role === 'precandidate';
  // A leader ignores the answers that come after its win, but their arrows would then contradict its tally.
  const late = (role === 'leader' ? arrowsOf(scene) : []).filter(
    (one) => one.topic === 'votes' && one.isReply && one.asker === id && one.term === term && !one.isPreVote,
  );
  // A step can leave those arrows out, as the next one does, and the tally mustn't count down while it fades.
  const undrawn = (role === 'leader' && scene.look.hasArrows ? replies : []).filter(
    ({ origin, end, flight: { packet } }) =>
      origin?.question.type === 'vote' &&
      !origin.question.isPreVote &&
      'term' in packet &&
      packet.term === term &&
      end?.isLost === false &&
      end.at <= scene.time,
  );
  const rows = voteTalliesPerVoterSet(configuration, (voter) => {
    const answer = late.find(({ other, fate, at }) => other === voter && fate === 'arrived' && at <= scene.time);
    if (answer) return answer.kind === 'vote' ? 'granted' : 'refused';
    const given = undrawn.find(({ flight }) => flight.packet.from === voter)?.origin?.answer;
    return given ? (given === 'yes' ? 'granted' : 'refused') : (votes?.[voter - 1] ?? 'unknown');
  });
  const election: ProtocolDecision = {
    question: { type: 'win', term, isPreVote },
    answer: role === 'leader' ? 'yes' : 'open',
    evidence: { type: 'count', of: isPreVote ? 'prevotes' : 'votes', rows },
  };
  const roles = scene.events('role', id);
  if (role !== 'leader') {
    const stood = roles.findLast(({ from }) => from === 'follower');
    return { decision: election, opacity: stood === undefined ? 1 : scene.effect(stood.at) };
  }
  // Two leaders of one term keep showing their votes, which explain the violation.
  if (scene.frame.servers.some((other) => other.id !== id && other.role === role && other.term === term))
    return { decision: election, opacity: 1 };
  if (isJustElected(scene, id)) return { decision: election, opacity: 1 };
  const reading = readCount(scene, server);
  if (reading !== null) return reading;
  const acks = replies.filter(({ origin }) => origin?.question.type !== 'vote');
  // Entries before the latest configuration had other voters, so no tally is shown for them.
  const index = Math.max(countedIndex(scene, server, acks), server.configurationIndex);
  const entry = entryAtIndex(log, index);
  // Outside a step, show no tally for a committed entry from an earlier term, because it would be mistaken for the
  // reader's latest write.
  const isSettled =
    !scene.look.stressesTallies && entry !== null && entry.term < term && commitmentOf(scene, server, entry) === 1;
  const isDrawn = scene.shows('logs') && entry !== null && index > 0 && scene.columnOf(entry) !== null;
  const countsCopies = !scene.look.isFirstSight && isDrawn && !isAboutPointers(scene.view) && !isSettled;
  const won = roles.findLast(({ to }) => to === 'leader');
  const commits = counts.filter(({ question }) => question.type === 'commit');
  // Hide the votes once this leader has changed the configuration, because the old members cast them.
  if (won !== undefined && entryAtIndex(log, server.configurationIndex)?.term !== term) {
    const hasAcks = countsCopies && acks.some(({ flight }) => flight.sentAt > won.at);
    const isOver = countsCopies && index > commitIndex && scene.effect(won.at + 2 * LINGER) > 0;
    // Hide the votes once an append is rejected, or their checks and crosses would look like responses to it.
    const refused = scene.history.decisions.find(
      ({ asker, question, answer, at }) => asker === id && question.type === 'append' && answer === 'no' && at > won.at,
    );
    const opacity = 1 - scene.effect(Math.min(won.at + COUNT_STAYS, refused?.at ?? Infinity));
    // Beside a line of code about entries, the votes would be mistaken for acknowledgments.
    const isAboutEntries = countsCopies && scene.view.running !== undefined;
    if (!hasAcks && !isOver && !isAboutEntries && opacity > 0) return { decision: election, opacity };
  }
  if (!countsCopies || index <= server.base || (scene.look.hidesAnswers && configuration.next === null)) return null;
  // A server that starts the run as leader shows no tally until a follower has responded.
  const hasAsked =
    won !== undefined ||
    counts.length + acks.length > 0 ||
    server.matchIndex?.some((match, other) => other !== id && match > 0);
  if (!hasAsked) return null;
  const opened = scene.events('append', id).findLast(({ from, to }) => from <= commitIndex + 1 && commitIndex < to);
  const opacity = Math.max(
    index > commitIndex ? (opened === undefined || opened.seq === won?.seq ? 1 : scene.effect(opened.at)) : 0,
    ...commits.map(({ at, answer }) => (answer === 'yes' ? 1 : scene.effect(at)) - scene.effect(at + COUNT_STAYS)),
    ...acks.map(({ flight, end }) => scene.during(flight.sentAt, (end?.at ?? Infinity) + COUNT_STAYS)),
  );
  const decision = commitDecisionOf(index, server);
  // "No majority" beside a step that elects this server would seem to be about its election.
  const isShort = decision.evidence?.type === 'count' && !decision.evidence.rows.every(isMajority);
  return isShort && scene.subject.elected === id ? { decision: election, opacity: 1 } : { decision, opacity };
}

/** The servers that have confirmed the leader's authority, shown while a read waits for them and briefly afterward. */
function readCount(scene: StageScene, { id, leaderActivity, configuration }: ServerView): Counted | null {
  if (leaderActivity === null || scene.look.hidesAnswers || scene.subject.cells !== undefined) return null;
  const reads = scene.history.decisions.filter(({ server, question }) => server === id && question.type === 'read');
  const last = reads.at(-1);
  const { readsWaiting, confirmedBy } = leaderActivity;
  if (readsWaiting === 0 && (last?.evidence?.type !== 'count' || last.answer !== 'yes')) return null;
  const isAsked = readsWaiting === 1 && last?.answer === 'open';
  const opacity =
    readsWaiting > 0 ? (isAsked ? scene.effect(last.at) : 1) : 1 - scene.effect((last?.at ?? 0) + COUNT_STAYS);
  const evidence = quorumCountOf('answers', configuration, confirmedBy);
  const answer = readsWaiting > 0 ? 'open' : 'yes';
  return readsWaiting > 0 || opacity > 0
    ? { decision: { question: { type: 'read' }, answer, evidence }, opacity }
    : null;
}

/**
 * The index to tally. In order of preference, it's the one the caption is about, the next to be acknowledged, or the
 * leader's last.
 */
function countedIndex(scene: StageScene, { log, commitIndex }: ServerView, acks: readonly Journey[]): LogIndex {
  const named = Math.max(0, ...(scene.subject.cells ?? []).map(({ to }) => to));
  if (named > 0 && named >= commitIndex) return Math.min(named, log.index);
  const next = acks.find(({ end, flight }) => end === undefined && flight.dropReason === null);
  const answered = next?.origin ? copiedUpTo(scene, next.origin, next.flight.packet.from) : log.index;
  // Ignore late responses about committed entries, so that the tally stays on an uncommitted one.
  return answered > commitIndex ? Math.min(answered, log.index) : log.index;
}

/** The index up to which a follower's log matched the leader's after it accepted a request. */
function copiedUpTo(scene: StageScene, { question, at }: DecisionView, follower: ServerId): LogIndex {
  const appended = scene.events('append', follower).find((event) => event.at === at);
  return appended?.to ?? ('to' in question ? question.to : 0);
}
