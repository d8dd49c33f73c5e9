/** Short notes beside the symbols of a paused picture. */
import type { AppendEntries, PreVote, RequestVote } from '../../engine/raft/message';
import type { MessageView } from '../../engine/trace/frame-types';
import type { DecisionCardTexts } from '../../i18n/en/core/decision-cards';
import { type Box, estimateTextWidth, type Point } from './geometry';
import type { LabelPlacer } from './label-placer';
import { logCommandLabel } from './logs/entry-labels';

export interface StageNote {
  readonly text: string;
  readonly look: 'plain' | 'strong' | 'message';
  readonly font: number;
  readonly box: Box;
  /** The mark that a line leads to, if the note could be taken for another's. */
  readonly pointsAt?: Point;
}

/** Nothing, if there is no free place within `reach` pixels. */
export function placeStageNote(
  space: LabelPlacer,
  note: Omit<StageNote, 'box'>,
  anchor: Point,
  reach: number,
): StageNote[] {
  const { text, font, look } = note;
  const pad = look === 'message' ? 6 : 0;
  const size = { width: estimateTextWidth(text, font) + 2 * pad, height: font + 1 + pad };
  const box = text === '' ? null : space.takeNear(size, anchor, reach);
  return box === null ? [] : [{ ...note, box }];
}

/** What a request of Raft says; empty for other messages. */
export function requestNoteText({ message }: MessageView, texts: DecisionCardTexts): string {
  if (message.type === 'RequestVote' || message.type === 'PreVote') {
    // A user protocol may use the same names for other messages.
    if (!('lastLogTerm' in message)) return '';
    const { lastLogIndex, lastLogTerm } = message as RequestVote | PreVote;
    return texts.asksVote({ index: lastLogIndex, term: lastLogTerm });
  }
  if (message.type !== 'AppendEntries' || !('stamp' in message)) return '';
  const { entries, prevLogIndex, prevLogTerm, leaderCommit } = message as AppendEntries;
  if (entries.length === 0) return texts.heartbeat(leaderCommit);
  const carried =
    entries.length === 1
      ? logCommandLabel(entries[0].command, texts.noop)
      : texts.entries(prevLogIndex + 1, prevLogIndex + entries.length);
  return texts.carries(carried, { index: prevLogIndex, term: prevLogTerm });
}
