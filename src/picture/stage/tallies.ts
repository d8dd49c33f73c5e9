/** What each server is counting. A tally stays for as long as its count is open, and a while after. */
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import { isServerToServerPacket, MILLISECOND, type Microseconds } from '../../engine/sim';
import {
  commitDecisionOf,
  type DecisionView,
  grantedVotersIn,
  type ProtocolDecision,
  type QuorumCount,
  quorumCountOf,
  voteTalliesPerVoterSet,
} from '../../engine/trace/decision-evidence';
import type { ServerView } from '../../engine/trace/frame-types';
import { clamp } from '../../engine/utils';
import { entryAtIndex } from '../logs/log-lookup';
import { type Box, estimateTextWidth, type Point } from '../primitives/geometry';
import { LINGER } from './effects';
import { LAYER, type Mark } from './marks';
import type { Journey } from './recent-history';
import type { StageScene } from './stage-scene';
import { type VoteTallyShape, voteTallyShape } from './vote-tally-layout';

export interface Tally extends Omit<ProtocolDecision, 'evidence'> {
  readonly server: ServerId;
  /** Its voters are in the order in which their answers came. */
  readonly count: QuorumCount;
  readonly opacity: number;
  readonly shape: VoteTallyShape;
  readonly box: Box;
  /** The decisions that it has come from. */
  readonly counts: readonly DecisionView[];
  /** The pips that are taken from the left and from the right; with a fraction while one fills. */
  readonly taken: readonly [yes: number, no: number];
}

export type Tallies = ReadonlyMap<ServerId, Tally>;

/** How long a count stays after its last news. */
const COUNT_STAYS = 45 * MILLISECOND;

/** Whether a message is an answer that its receiver counts. */
export function isCountedReply(scene: StageScene, { flight: { packet }, origin }: Journey): boolean {
  if (origin === null || origin.isRoutine || origin.asker !== packet.to || !isServerToServerPacket(packet))
    return false;
  const { positive } = scene.kit.appearanceOf(packet);
  if (origin.question.type === 'vote') return positive !== null;
  // The tally of a new configuration has no place for an answer about an earlier entry.
  const { configurationIndex = 0, commitIndex = 0 } = scene.frame.servers[packet.to - 1] ?? {};
  if (configurationIndex > commitIndex && copiedUpTo(scene, origin, packet.from) < configurationIndex) return false;
  return (
    positive === true &&
    origin.question.type !== 'commit' &&
    origin.answer === 'yes' &&
    (scene.shows('logs') || !scene.kit.hasRoles)
  );
}

type Counted = Pick<Tally, 'opacity'> & { readonly decision: ProtocolDecision };

export function talliesOf(scene: StageScene): Tallies {
  const tallies = new Map<ServerId, Tally>();
  for (const server of scene.shows('tallies') ? scene.frame.servers : []) {
    const { id } = server;
    const isElecting = server.votes !== null && server.role !== 'leader';
    // Only an election is counted slowly enough to be read at any speed.
    if (server.status === 'crashed' || (scene.detail === 'states' && !isElecting)) continue;
    const counts = scene.history.decisions.filter((one) => one.server === id && one.evidence?.type === 'count');
    if (server.votes === null && counts.length === 0) continue;
    const replies = scene.history.journeys.filter((one) => one.flight.packet.to === id && isCountedReply(scene, one));
    const counted = server.votes === null ? lastCount(scene, counts) : raftCount(scene, server, counts, replies);
    if (counted !== null && counted.opacity > 0 && counted.decision.evidence?.type === 'count')
      tallies.set(
        id,
        placeTally(
          scene,
          id,
          { ...counted, opacity: counted.opacity * scene.emphasis.counts },
          counted.decision.evidence,
          counts,
          replies,
        ),
      );
  }
  return tallies;
}

function lastCount(scene: StageScene, counts: readonly DecisionView[]): Counted | null {
  const decision = counts.at(-1);
  if (decision === undefined) return null;
  const { at, server, answer } = decision;
  const until = answer === 'open' ? at + 4 * COUNT_STAYS : Math.min(at + COUNT_STAYS, movedOnAt(scene, server, at));
  return { decision, opacity: scene.during(counts[0].at, until) };
}

/** When a server next asked for votes, or became a follower. A count that is over would be taken for a new one then. */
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
  const rows = voteTalliesPerVoterSet(configuration, (voter) => votes?.[voter - 1] ?? 'unknown');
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
  const reading = readCount(scene, server);
  if (reading !== null) return reading;
  const acks = replies.filter(({ origin }) => origin?.question.type !== 'vote');
  // An entry before the latest configuration was counted among other members.
  const index = Math.max(countedIndex(scene, server, acks), server.configurationIndex);
  const entry = entryAtIndex(log, index);
  const countsCopies =
    scene.shows('logs') && !scene.view.showsNext && entry !== null && index > 0 && scene.columnOf(entry) !== null;
  const won = roles.findLast(({ to }) => to === 'leader');
  const commits = counts.filter(({ question }) => question.type === 'commit');
  // Once it has changed the members, its votes would be counted among the wrong ones.
  if (won !== undefined && entryAtIndex(log, server.configurationIndex)?.term !== term) {
    const hasAcks = countsCopies && acks.some(({ flight }) => flight.sentAt > won.at);
    const isOver = countsCopies && index > commitIndex && scene.effect(won.at + 2 * LINGER) > 0;
    const opacity = 1 - scene.effect(won.at + COUNT_STAYS);
    if (!hasAcks && !isOver && opacity > 0) return { decision: election, opacity };
  }
  if (!countsCopies || index <= server.base || (scene.view.isQuestion && configuration.next === null)) return null;
  // A leader that a run begins with has not asked anybody yet.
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
  return { decision: commitDecisionOf(index, server), opacity };
}

/** Who has said that a leader still leads, while a read waits for that and a while after. */
function readCount(scene: StageScene, { id, leaderActivity, configuration }: ServerView): Counted | null {
  if (leaderActivity === null || scene.view.isQuestion || scene.subject.cells !== undefined) return null;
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

/** The entry that the sentence is about, or that of the next answer, or else the leader's last. */
function countedIndex(scene: StageScene, { log, commitIndex }: ServerView, acks: readonly Journey[]): LogIndex {
  const named = Math.max(0, ...(scene.subject.cells ?? []).map(({ to }) => to));
  if (named > 0 && named >= commitIndex) return Math.min(named, log.index);
  const next = acks.find(({ end, flight }) => end === undefined && flight.dropReason === null);
  const answered = next?.origin ? copiedUpTo(scene, next.origin, next.flight.packet.from) : log.index;
  // A late answer for a committed entry does not take the count from an entry that needs it.
  return answered > commitIndex ? Math.min(answered, log.index) : log.index;
}

function placeTally(
  scene: StageScene,
  server: ServerId,
  { decision, opacity }: Counted,
  count: QuorumCount,
  counts: readonly DecisionView[],
  replies: readonly Journey[],
): Tally {
  const { question } = decision;
  // The refusal of a leader that steps down is counted, but does not fly as a pip.
  const votedAt = (voter: ServerId) => counts.findLast((one) => one.asker === voter && one.question.type === 'win')?.at;
  const arrival = (voter: ServerId) =>
    (question.type === 'commit'
      ? confirmedAt(counts, voter, question.index)
      : Math.max(
          replies.findLast(({ flight, end }) => flight.packet.from === voter && end?.isLost === false)?.end?.at ?? -1,
          votedAt(voter) ?? -1,
        )) ?? -1;
  const rows = count.rows.map(({ voters, votes, majority }) => {
    const order = (i: number) => (voters[i] === server ? -2 : arrival(voters[i])) * (votes[i] === 'refused' ? -1 : 1);
    const sorted = [...voters.keys()].sort((a, b) => order(a) - order(b));
    return { majority, voters: sorted.map((i) => voters[i]), votes: sorted.map((i) => votes[i]) };
  });
  const [{ voters, votes }] = rows;
  const taken = (vote: string) =>
    voters.reduce((sum, id, i) => sum + (votes[i] === vote ? scene.effect(arrival(id)) : 0), 0);
  const { seats, pip, arrangement, size } = scene.layout;
  // Between two logs there is room for one row, so those of a joint configuration stand side by side.
  const strips = scene.layout.tallyWords === 'right' ? rows.length : 1;
  const shape = voteTallyShape(
    strips > 1 ? [rows.reduce((a, b) => (a.voters.length < b.voters.length ? b : a))] : rows,
    rows.length > 1 ? Math.min(pip, 7) : pip,
  );
  const { x, y } = seats[server - 1].tally;
  const left = clamp(
    arrangement === 'ring' ? x - shape.width / 2 : besideLog(scene, server),
    1,
    size.width - shape.width - 1,
  );
  const box = { x: left, y: y - shape.line / 2, width: shape.width * strips, height: shape.height };
  return {
    ...decision,
    server,
    opacity,
    shape,
    box,
    counts,
    count: { ...count, rows },
    taken: [taken('granted'), taken('refused')],
  };
}

/** A follower answers for each entry. The first answer that covers one counts for it. */
const confirmedAt = (counts: readonly DecisionView[], follower: ServerId, index: LogIndex): Microseconds | undefined =>
  counts.find(({ asker, question }) => asker === follower && 'index' in question && question.index >= index)?.at;

/** In wide rows a tally stands right after its server's last entry, which is mostly the one that it counts. */
function besideLog(scene: StageScene, id: ServerId): number {
  const { seats, tallyWords, cell } = scene.layout;
  const { tally } = seats[id - 1];
  if (tallyWords !== 'above') return tally.x;
  return Math.min(tally.x, scene.endOf(id).x + 6 + cell.height / 3);
}

/** Up to where a follower's log equalled the leader's after it took entries. */
function copiedUpTo(scene: StageScene, { question, at }: DecisionView, follower: ServerId): LogIndex {
  const appended = scene.events('append', follower).find((event) => event.at === at);
  return appended?.to ?? ('to' in question ? question.to : 0);
}

/** How many pips lie before the one that an answer fills, with a fraction while another fills. */
export function pipsBefore(scene: StageScene, tally: Tally, { origin, flight }: Journey, isYes: boolean): number {
  const { server, question, taken, counts } = tally;
  const { voters } = tally.count.rows[0];
  const { matchIndex } = scene.frame.servers[server - 1];
  if (!isYes) return voters.length - 1 - taken[1];
  if (question.type !== 'commit' || origin === null || matchIndex === null) return taken[0];
  // The tally may still be counting an earlier entry.
  const index = copiedUpTo(scene, origin, flight.packet.from);
  const holders = voters.filter((id) => id === server || matchIndex[id] >= index);
  return holders.reduce((sum, id) => sum + scene.effect(confirmedAt(counts, id, index) ?? -1), 0);
}

/** The centre of a pip, from 0. */
export function pipAt({ box, shape, count }: Tally, place: number): Point {
  const within = clamp(place, 0, count.rows[0].voters.length - 1);
  return { x: box.x + 2 + shape.step * (within + 0.5), y: box.y + shape.line / 2 };
}

/** A longer command would push the count out of sight. */
const MAX_COMMAND_WIDTH = 48;

function tallyText(scene: StageScene, { server, question, answer, count }: Tally): string {
  const { verdicts } = scene.texts;
  const share = verdicts.reason(count, null);
  if (question.type === 'read') return verdicts.stillLeader(count.rows, answer === 'yes');
  if (question.type !== 'commit') return share;
  const { log } = scene.frame.servers[server - 1];
  const entry = entryAtIndex(log, question.index);
  // It stands beside the last entry, so any other is named by its index.
  const isBeside = question.index === log.index || !scene.shows('indexes');
  if (count.rows.length > 1 && isBeside) return share;
  const command = entry === null || entry.command.type === 'configuration' ? '' : scene.labelOf(entry);
  const isShort = isBeside && command !== '' && estimateTextWidth(command, 13) <= MAX_COMMAND_WIDTH;
  return verdicts.withReason(
    isShort ? command : verdicts.entries(question.index, question.index),
    answer === 'yes' ? verdicts.committed : share,
  );
}

/** The room that a server's tally and its words may take. */
export function tallyBox({ layout, frame }: StageScene, id: ServerId): Box {
  const { log, tally } = layout.seats[id - 1];
  const { x, y } = tally;
  const [width, height] = [frame.servers.length * (2 * layout.pip + 3) + 4, 2 * layout.pip + 5];
  const top = y - height / 2;
  if (layout.tallyWords === 'none') return { x: x - width / 2, y: top, width, height };
  return layout.tallyWords === 'above'
    ? { x: log.x, y: top - 18, width: x - log.x + 180, height: height + 18 }
    : { x, y: top, width: width + 170, height };
}

export function tallyMarks(scene: StageScene, tallies: Tallies): Mark[] {
  const { layout, frame } = scene;
  const names = frame.servers.map(({ id }) => scene.nameOf(id));
  return [...tallies.values()].flatMap((tally): Mark[] => {
    const { server, box, shape, count, answer, question } = tally;
    const key = `tally ${server} ${count.of}${'index' in question ? ` ${question.index}` : ''}`;
    const rivals = [...tallies.values()].filter((other) => other !== tally && other.answer === 'yes');
    const isRival = (other: Tally) => frame.servers[other.server - 1].term === frame.servers[server - 1].term;
    const doubled =
      count.of === 'votes' ? rivals.filter(isRival).flatMap((other) => grantedVotersIn(other.count.rows[0])) : [];
    const shared = { layer: LAYER.notes, opacity: tally.opacity * scene.emphasis.server(server) };
    const middle = box.y + box.height / 2;
    const parts = box.width > shape.width ? count.rows.map((row) => [row]) : [count.rows];
    const strips = parts.map(
      (rows, i): Mark => ({
        ...{
          type: 'tally',
          key: i === 0 ? key : `${key} new`,
          ...shared,
          x: box.x + shape.width * (i + 0.5),
          y: middle,
        },
        ...{ rows, of: count.of, shape, names, doubled },
      }),
    );
    if (layout.tallyWords === 'none' || !scene.shows('verdicts')) return strips;
    const at =
      layout.tallyWords === 'above' ? { x: box.x + 2, y: box.y - 7 } : { x: box.x + box.width + 7, y: middle + 4.5 };
    const text = tallyText(scene, tally);
    // The pips say the same, so words without room are left out.
    if (estimateTextWidth(text, 13) > layout.size.width - at.x + 8) return strips;
    const look = answer === 'open' ? 'plain' : 'strong';
    return [...strips, { type: 'text', key: `${key} words`, ...shared, ...at, text, font: 13, anchor: 'start', look }];
  });
}
