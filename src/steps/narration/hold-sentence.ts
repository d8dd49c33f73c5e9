/** During playback a sentence stays long enough to be read, but never once it is false or the servers have moved on. */
import { formatOperation } from '../../engine/sim/operation-text';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { type ActionOfRun, readersLastAction } from './per-action';
import type { ToldSituation } from './told-situation';

/** In real milliseconds. A Chinese character takes half the time of a word. */
const WORD_MS = 220;

const glanceTimeOf = (text: string): number =>
  (text.split(' ').length + (text.match(/\p{Script=Han}/gu)?.length ?? 0) / 2) * WORD_MS;

export interface HeldSentence {
  readonly told: ToldSituation | null;
  readonly trace: Trace;
  /** The last action, and what the servers were, when it last described the present. */
  readonly action: ActionOfRun | undefined;
  readonly servers: string;
  /** When it has been read, in real milliseconds. */
  readonly until: number;
}

const serversIn = ({ servers }: Frame): string =>
  servers.map(({ role, term, configurationIndex }) => [role, term, configurationIndex]).join();

/** Only another action can make these sentences false. */
const OF_ACTIONS: readonly string[] = ['stopped', 'back', 'cutOff', 'healed'];

/** These tell what has happened, or depend only on roles, terms, and the network. All others are never held. */
const LASTING: readonly string[] = [
  'event',
  'leaderless',
  'preVote',
  'election',
  'awaitingVotes',
  'splitVote',
  'staleCandidate',
  'elected',
  'deposed',
  'away',
  'twoLeaders',
  'leaderCutOff',
  'brokenLink',
  'disrupted',
  'caughtUp',
  'snapshotSent',
  'committed',
  'lateWrite',
  'read',
  'staleRead',
  'lostMessage',
  'joined',
  'left',
];

function mayStay({ told, servers }: HeldSentence, frame: Frame): boolean {
  if (told === null) return false;
  const { situation } = told;
  if (OF_ACTIONS.includes(situation.type)) return true;
  if (servers !== serversIn(frame)) return false;
  if (situation.type !== 'sending' && situation.type !== 'copying') return LASTING.includes(situation.type);
  return frame.clients.some(({ pending }) =>
    pending.some(({ operation }) => formatOperation(operation as never) === situation.write),
  );
}

/**
 * The sentence to show now. Those that came and went while one was held are dropped.
 *
 * @param held null: show the present at once
 * @param now in real milliseconds
 */
export function holdSentence(
  held: HeldSentence | null,
  present: ToldSituation | null,
  trace: Trace,
  frame: Frame,
  now: number,
): HeldSentence {
  const action = readersLastAction(trace, frame.time);
  const servers = serversIn(frame);
  if (held?.trace === trace && held.action === action) {
    if (held.told === present ? held.servers === servers : now < held.until && mayStay(held, frame)) return held;
  }
  const until =
    held !== null && held.told?.says === present?.says ? held.until : now + glanceTimeOf(present?.says ?? '');
  return { told: present, trace, action, servers, until };
}
