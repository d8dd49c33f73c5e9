/** During playback a sentence stays long enough to be read, but never once it is false or the servers have moved on. */
import type { Frame } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { isTrueOf } from './conditions';
import type { ToldSituation } from './told-situation';

/** In real milliseconds. A Chinese character takes half the time of a word. */
const WORD_MS = 220;

const glanceTimeOf = (text: string): number =>
  (text.split(' ').length + (text.match(/\p{Script=Han}/gu)?.length ?? 0) / 2) * WORD_MS;

export interface HeldSentence {
  readonly told: ToldSituation | null;
  readonly trace: Trace;
  /** What the servers were when it last described the present. */
  readonly roles: string;
  /** When it has been read, in real milliseconds. */
  readonly until: number;
}

const rolesIn = ({ servers }: Frame): string => servers.map(({ status, role }) => `${status} ${role}`).join();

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
  const roles = rolesIn(frame);
  if (held?.trace === trace && held.roles === roles) {
    const situation = held.told?.situation;
    const isTrue =
      situation !== undefined &&
      situation.type !== 'trouble' &&
      (situation.type === 'event' || isTrueOf(situation, frame));
    if (held.told === present || (now < held.until && isTrue)) return held;
  }
  const isSame = held !== null && held.told?.says === present?.says;
  return { told: present, trace, roles, until: isSame ? held.until : now + glanceTimeOf(present?.says ?? '') };
}
