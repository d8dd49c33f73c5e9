/**
 * What the home page does when it's left alone. It crashes the leader, and then cuts off the next one, whose
 * uncommitted entry is replaced after the heal. It writes a word in every term, so the logs show their history in color.
 */
import type { Action, Run } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { minorityPartition } from '../../engine/trace/minority-partition';
import { isHealthy, leadersOf } from '../../engine/trace/reach';
import type { HomeNarrationEvent } from './home-narration';
import { storeWordAction, wordWrittenByAction } from './home-page-run';

/** The demo's next action, or null until the cluster has settled. */
export function nextDemoAction(
  event: HomeNarrationEvent,
  frame: Frame,
  run: Run,
  words: readonly string[],
): Action | null {
  const [leader, stranded] = leadersOf(frame);
  if (leader === undefined) return null;
  const written = run.actions.filter(({ action }) => wordWrittenByAction(action) !== null).length;
  const write = storeWordAction(words[written % words.length], written + 1);
  switch (event.type) {
    case 'elected':
      // A client that retried would get the word committed by the new leader, so this one tries only once.
      return stranded === undefined ? { ...write, to: leader.id } : { ...write, to: stranded.id, once: true };
    case 'stranded':
      return { ...write, to: leader.id };
    case 'kept': {
      if (!isHealthy(frame)) return { type: 'heal' };
      const crashed = frame.servers.find(({ status }) => status === 'crashed');
      return crashed === undefined ? { type: 'crash', server: leader.id } : { type: 'restart', server: crashed.id };
    }
    case 'back':
      return minorityPartition(frame);
    case 'leads':
    case 'stepsDown':
    case 'replaced':
      return { type: 'crash', server: leader.id };
    default:
      return null;
  }
}
