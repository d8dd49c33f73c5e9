/** The notes that a challenge shows beside its servers: a timer's time left, a round-trip time, or what a server did. */

import type { ChallengeInstance, ChallengeServerAnnotation } from '../../content/challenges';
import { MILLISECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { type ChallengeListTexts, formatInstant, useTexts } from '../../i18n';
import { lookOf } from '../../picture/stage/looks';
import type { Step } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

/** The note for each server in a frame; undefined if the challenge has no notes. */
export function serverNotesAt(
  notes: ChallengeServerAnnotation | undefined,
  frame: Frame,
  contents: ChallengeListTexts,
): readonly (string | null)[] | undefined {
  if (notes === undefined) return undefined;
  const word = notes.type === 'timers' ? contents.timeLeft : contents.roundTrip;
  return serverNoteValues(notes, frame).map((value) => (value === null ? null : word(value)));
}

/** In a question about votes, marks each server that has restarted, and names its vote if the restart erased it. */
export function restartNotes(question: Step, contents: ChallengeListTexts): readonly (string | null)[] | undefined {
  if (!lookOf(question.picture ?? {}).showsVotes) return undefined;
  const trace = traceOfStep(question);
  return frameAt(trace, question.time).servers.map(({ id, status, votedFor }) => {
    const crash = question.run.actions.findLast(
      ({ at, action }) => at <= question.time && action.type === 'crash' && action.server === id,
    );
    if (crash === undefined || status === 'crashed') return null;
    const before = frameAt(trace, crash.at - 1).servers[id - 1];
    return votedFor === null && before.votedFor !== null
      ? contents.votedAndRestarted(`S${before.votedFor}`)
      : contents.restarted;
  });
}

/** The count of rejections, for the answer's picture. */
export const rejectionNotes = (
  { rejections }: ChallengeInstance,
  { servers }: Frame,
  contents: ChallengeListTexts,
): readonly (string | null)[] | undefined =>
  rejections && servers.map(({ id }) => (id === rejections.by ? contents.rejections(rejections.count) : null));

/** Round-trip times without a label, for small pictures. Null if the challenge doesn't show round-trip times. */
export function shortServerNotes({ notes }: Pick<ChallengeInstance, 'notes'>): readonly (string | null)[] | null {
  if (notes?.type !== 'roundTrips') return null;
  return notes.values.map((value) => (value === null ? null : formatInstant(value * MILLISECOND)));
}

/** The number in each server's note, in milliseconds; null for a server that has no note. */
export function serverNoteValues(
  notes: ChallengeServerAnnotation | undefined,
  { servers, time }: Frame,
): readonly (number | null)[] {
  if (notes === undefined) return [];
  if (notes.type === 'roundTrips') return notes.values;
  const { forced } = notes;
  return servers.map(({ id, timer, role }) => {
    if (timer?.kind !== 'election' || role !== 'follower') return null;
    return Math.round((forced?.server === id && time < forced.at ? forced.at - time : timer.remaining) / MILLISECOND);
  });
}

/** Lists the servers' notes, for when they don't fit on the stage. */
export function ServerNoteList({ notes }: { readonly notes: readonly (string | null)[] }) {
  const { server } = useTexts().common;
  return (
    <ul className="challenge__notes">
      {notes.map((note, i) =>
        note === null ? null : (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index is the server.
          <li key={i}>
            <strong>{server(i + 1)}</strong> {note}
          </li>
        ),
      )}
    </ul>
  );
}
