/** What each sentence claims about the cluster. A sentence is taken down as soon as its condition fails. */
import { isMember, membersOf, type ServerId } from '../../engine/cluster-model';
import { isLinkCut } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import type { Situation } from '../../i18n/situation-text-params';
import { isSlow } from './election-causes';

type Conditions = {
  readonly [Type in Situation['type']]: (facts: Extract<Situation, { type: Type }>, frame: Frame) => boolean;
};

const at = (frame: Frame, id: ServerId): ServerView => frame.servers[id - 1];
const leads = (frame: Frame, id: ServerId) => at(frame, id).role === 'leader' && isUp(at(frame, id));
const isAble = (frame: Frame, id: ServerId) => ableLeaderOf(frame)?.id === id;
const reaches = (frame: Frame, from: ServerId, to: ServerId) => isUp(at(frame, to)) && talksTo(frame, from, to);
const isStranded = (frame: Frame, id: ServerId) => isUp(at(frame, id)) && !reachesMajority(frame, at(frame, id));
const isStalled = (frame: Frame) => !frame.servers.some((one) => reachesMajority(frame, one));
const isUnwon = (frame: Frame, term: number) => leadersOf(frame).every((one) => one.term < term);
const stands = (frame: Frame, id: ServerId, term: number, role = 'candidate') =>
  isUp(at(frame, id)) && at(frame, id).role === role && at(frame, id).term === term;

/** Whether a client waits for this write; null: for a read. */
const isOpen = ({ clients }: Frame, write: string | null) =>
  clients.some(({ pending }) =>
    pending.some(({ operation }) => formatOperation(operation as never).includes(write ?? '?')),
  );

function leadsAll({ leader }: { readonly leader: ServerId }, frame: Frame): boolean {
  const members = frame.servers.filter(({ id }) => isMember(at(frame, leader).configuration, id));
  return (
    isAble(frame, leader) && leadersOf(frame).length === 1 && members.every(({ id }) => reaches(frame, leader, id))
  );
}

/** The sentence tells what has happened, and that stays true. */
const isPast = () => true;

const CONDITIONS: Conditions = {
  leaderless: ({ fallen }, frame) =>
    !frame.servers.some(({ id }) => leads(frame, id)) && (fallen === null || !isUp(at(frame, fallen))),
  outdatedLeader: ({ leader, term }, frame) => leads(frame, leader) && at(frame, leader).term < term,
  election: ({ candidates, term, isPreVote, fallen }, frame) =>
    (fallen === undefined || !isUp(at(frame, fallen))) &&
    candidates.every((id) => stands(frame, id, term, isPreVote ? 'precandidate' : 'candidate')),
  tooSlow: (_, frame) => isSlow(frame) && ableLeaderOf(frame) === undefined,
  splitVote: ({ term, candidates }, frame) => isUnwon(frame, term) && candidates.every((id) => stands(frame, id, term)),
  staleCandidate: ({ server, term }, frame) => stands(frame, server, term),
  elected: ({ leader }, frame) => stands(frame, leader.id, leader.term, 'leader'),
  deposed: ({ server, term }, frame) => !leads(frame, server) && at(frame, server).term === term,
  heartbeats: leadsAll,
  stream: leadsAll,
  away: ({ servers, how, leader }, frame) =>
    isAble(frame, leader) &&
    servers.every((id) => (how === 'unreachable' ? !reaches(frame, leader, id) : at(frame, id).status === how)),
  termClimbs: ({ servers }, frame) => servers.every((id) => isStranded(frame, id)),
  returning: ({ server, term, leader }, frame) =>
    leads(frame, leader) && at(frame, leader).term < term && at(frame, server).term === term,
  disrupted: ({ leader }, frame) => !leads(frame, leader),
  back: ({ server }, frame) => isUp(at(frame, server)),
  healed: (_, frame) => frame.servers.every((a) => frame.servers.every((b) => talksTo(frame, a.id, b.id))),
  catchingUp: ({ servers, leader }, frame) => {
    const { index, term } = at(frame, leader).log;
    const isBehind = ({ log }: ServerView) => log.index < index || log.term !== term;
    return isAble(frame, leader) && servers.every((id) => reaches(frame, leader, id) && isBehind(at(frame, id)));
  },
  caughtUp: isPast,
  matchTooHigh: ({ server, leader, index }, frame) => leads(frame, leader) && at(frame, server).log.index < index,
  snapshotTaken: ({ server, index }, frame) => at(frame, server).base >= index,
  snapshotSent: ({ server, leader }, frame) => leads(frame, leader) && reaches(frame, leader, server),
  seeksLeader: ({ write }, frame) => isOpen(frame, write),
  sending: ({ write }, frame) => isOpen(frame, write),
  copying: ({ write, server }, frame) => leads(frame, server) && isOpen(frame, write),
  stuck: ({ server }, frame) => leads(frame, server) && isStranded(frame, server),
  committed: isPast,
  unanswered: ({ write, server }, frame) => isOpen(frame, write) && !leads(frame, server),
  lateWrite: isPast,
  lostWrite: isPast,
  overwriting: ({ leader }, frame) => leads(frame, leader),
  reading: ({ server, isChecked }, frame) => isOpen(frame, null) && (!isChecked || isAble(frame, server)),
  readWaits: ({ server }, frame) => isOpen(frame, null) && isStranded(frame, server),
  read: isPast,
  staleRead: isPast,
  lostCommit: ({ leader }, frame) => leadersOf(frame).some(({ id }) => id === leader),
  sharedTerm: ({ servers, term }, frame) =>
    servers.every((id) => leadersOf(frame).some((one) => one.id === id && one.term === term)),
  twoLeaders: ({ leaders, able }, frame) =>
    leadersOf(frame).length === leaders.length &&
    leaders.every(({ id }) => leadersOf(frame).includes(at(frame, id))) &&
    (ableLeaderOf(frame)?.id ?? null) === able,
  leaderCutOff: ({ leader }, frame) => leads(frame, leader) && isStranded(frame, leader),
  tooFewUp: ({ down }, frame) => isStalled(frame) && frame.servers.filter((one) => !isUp(one)).length >= down,
  noMajority: (_, frame) => isStalled(frame),
  removed: ({ server }, frame) => isUp(at(frame, server)) && isMember(at(frame, server).configuration, server),
  deaf: ({ server }, frame) =>
    frame.servers.every((one) => one.id === server || !isUp(one) || isLinkCut(frame.network, one.id, server)),
  brokenLink: ({ from, to, unled }, frame) =>
    isLinkCut(frame.network, from, to) &&
    (unled === null || leadersOf(frame).some(({ id }) => isLinkCut(frame.network, id, unled))),
  lostMessage: isPast,
  spare: ({ server }, frame) => at(frame, server).membership !== 'voter',
  joining: ({ server }, frame) => at(frame, server) !== undefined && leadersOf(frame).length > 0,
  joined: ({ server }, frame) => frame.servers.some(({ configuration }) => membersOf(configuration).includes(server)),
  left: ({ server }, frame) => frame.servers.some(({ configuration }) => !membersOf(configuration).includes(server)),
};

export const isTrueOf = (situation: Situation, frame: Frame): boolean =>
  CONDITIONS[situation.type](situation as never, frame);
