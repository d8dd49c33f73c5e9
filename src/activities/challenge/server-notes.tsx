/** The notes that a challenge shows beside its servers: the time left on a timer, or a round-trip time. */
import type { ChallengeInstance, ChallengeServerAnnotation } from '../../content/challenges';
import { MILLISECOND } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { type ChallengeListTexts, formatInstant, useTexts } from '../../i18n';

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

/** Round-trip times without a label, for small pictures. Null if the challenge doesn't show round-trip times. */
export function shortServerNotes({ notes }: Pick<ChallengeInstance, 'notes'>): readonly (string | null)[] | null {
  if (notes?.type !== 'roundTrips') return null;
  return notes.values.map((value) => (value === null ? null : formatInstant(value * MILLISECOND)));
}

/** The number in each server's note, in milliseconds; null for a server that has no note. */
export function serverNoteValues(
  notes: ChallengeServerAnnotation | undefined,
  { servers }: Frame,
): readonly (number | null)[] {
  if (notes === undefined) return [];
  if (notes.type === 'roundTrips') return notes.values;
  return servers.map(({ timer, role }) =>
    timer?.kind === 'election' && role === 'follower' ? Math.round(timer.remaining / 1000) : null,
  );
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
