import type { StagePart } from '../../engine/trace/step-subject';
import { voteTallyRowsOf } from '../stage/servers/membership-status';
import type { StageServerState } from '../stage/servers/server-state';
import type { StageTexts } from '../stage/stage-types';

/** Describes a server's part in a membership change or leadership transfer, or returns null if it has none. */
export function specialStandingText(
  { membership, half, handsOverTo }: StageServerState,
  texts: StageTexts,
): string | null {
  if (handsOverTo !== null) return texts.handsOver(handsOverTo);
  if (half !== null) return texts.half[half];
  return membership === 'leaving' || membership === 'removed' ? texts.standing[membership] : null;
}

/** Describes a server's tally in each configuration, which counts votes or, for a leader, replicas. */
function tally(server: StageServerState, texts: StageTexts): string | null {
  const { role, half } = server;
  const ballots = voteTallyRowsOf(server);
  // Leave out a leader's tally, except in a joint configuration.
  if (ballots === null || (role === 'leader' && half === null)) return null;
  const counts = ballots.map(({ votes }) => ({
    granted: votes.filter((vote) => vote === 'granted').length,
    all: votes.length,
  }));
  return role === 'leader' ? texts.copies(counts) : texts.votes(counts);
}

/** The label for a server's role. A crashed, paused, learner, or spare server is labeled as such instead. */
export function serverStateText(
  { status, membership, stateLabel }: Pick<StageServerState, 'status' | 'membership' | 'stateLabel'>,
  texts: StageTexts,
): string {
  if (status === 'crashed') return texts.crashed;
  if (status === 'paused') return texts.paused;
  return membership === 'learner' || membership === 'spare' ? texts.standing[membership] : texts.says(stateLabel);
}

/** Describes a server for screen readers, leaving out its role and term if the picture does. */
export function describeServer(
  server: StageServerState,
  texts: StageTexts,
  notes: readonly string[],
  without: readonly StagePart[] = [],
): string {
  const { id, term, isolated, waiting, status, role, membership, half, handsOverTo } = server;
  const hasRoles = !without.includes('roles');
  const standing = status === 'paused' && hasRoles ? texts.pausedRole(role) : serverStateText(server, texts);
  const state = hasRoles || status !== 'up' ? standing : '';
  const rest: string[] = [];
  const counted = tally(server, texts);
  if (counted !== null && hasRoles) rest.push(counted);
  if (membership !== 'voter' && (status !== 'up' || !state.includes(texts.standing[membership]))) {
    rest.push(texts.standing[membership]);
  }
  if (half !== null) rest.push(texts.half[half]);
  if (handsOverTo !== null) rest.push(texts.handsOver(handsOverTo));
  if (isolated) rest.push(texts.isolated);
  if (waiting > 0) rest.push(texts.waiting(waiting));
  return texts.describe(id, state, without.includes('terms') ? null : term, [...rest, ...notes.filter(Boolean)]);
}

const none = () => '';

/** Empty texts for protocols whose servers are labeled only with their state. */
export const EMPTY_SERVER_DETAIL_LABELS = {
  half: { old: '', new: '', both: '' },
  noVote: '',
  voted: none,
  commit: none,
  votes: none,
  handsOver: none,
} satisfies Partial<StageTexts>;
