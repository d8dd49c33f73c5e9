/** During playback, a sentence stays long enough to be read, unless it may have become false. */
import { moveAt } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { truncatedEntriesOf } from '../../engine/trace/explain/detect-server-changes';
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import type { NarratedSituation } from './narrated-situation';
import type { ActionOfRun } from './per-action';

/** The time to read one word, in real milliseconds. A Chinese character takes half as long. */
const WORD_MS = 220;

const glanceTimeOf = (text: string): number =>
  (text.split(' ').length + (text.match(/\p{Script=Han}/gu)?.length ?? 0) / 2) * WORD_MS;

export interface HeldSentence {
  readonly told: NarratedSituation | null;
  readonly trace: Trace;
  /** The last action, and the servers' states, at the last time that the sentence described the present. */
  readonly action: ActionOfRun | undefined;
  readonly servers: string;
  /** When the reader will have finished reading the sentence, in real milliseconds. */
  readonly until: number;
}

const serversIn = ({ servers }: Frame): string =>
  servers.map(({ role, term, configurationIndex }) => [role, term, configurationIndex]).join();

type Kind = NarratedSituation['situation']['type'];

/** The situations whose sentences only another action can make false. */
const OF_ACTIONS: readonly Kind[] = ['stopped', 'unsaved', 'staleTerm', 'back', 'cutOff', 'healed'];

/**
 * The situations whose sentences can be held while the servers' roles, terms, and configurations stay the same. They
 * describe the past or depend only on those and the network.
 */
const LASTING: readonly Kind[] = [
  'event',
  'leaderless',
  'preVote',
  'election',
  'awaitingVotes',
  'splitVote',
  'staleCandidate',
  'elected',
  'recovered',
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
  'changed',
];

/** Whether a sentence explains a deletion or a lost crown, which the picture shows only briefly. */
const isUrgent = ({ situation }: NarratedSituation): boolean =>
  situation.type === 'event'
    ? truncatedEntriesOf(situation.transition) !== null
    : ['lostWrite', 'overwriting', 'deposed', 'disrupted', 'changeDropped'].includes(situation.type);

function mayStay({ told, servers }: HeldSentence, present: NarratedSituation | null, frame: Frame): boolean {
  if (told === null || (present !== null && isUrgent(present))) return false;
  const { situation } = told;
  if (OF_ACTIONS.includes(situation.type)) return true;
  if (servers !== serversIn(frame)) return false;
  if (situation.type !== 'sending' && situation.type !== 'copying') return LASTING.includes(situation.type);
  return frame.clients.some(({ pending }) =>
    pending.some(({ operation }) => formatOperation(operation as never) === situation.write),
  );
}

/**
 * The sentence to show now. Any that came and went while one was being held are dropped.
 *
 * @param held the sentence being held, or null to show the present one immediately
 * @param now the current real time, in milliseconds
 */
export function holdSentence(
  held: HeldSentence | null,
  present: NarratedSituation | null,
  trace: Trace,
  frame: Frame,
  now: number,
): HeldSentence {
  const action = moveAt(trace.run, frame.time)?.actions.findLast(({ at }) => at <= frame.time);
  const servers = serversIn(frame);
  if (held?.trace === trace && held.action === action) {
    if (held.told === present ? held.servers === servers : now < held.until && mayStay(held, present, frame))
      return held;
  }
  const until =
    held !== null && held.told?.says === present?.says ? held.until : now + glanceTimeOf(present?.says ?? '');
  return { told: present, trace, action, servers, until };
}
