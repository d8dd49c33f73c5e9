/** Lets an author make the board's moves in the editor, where each one becomes a line of the scenario. */
import type { ReactNode } from 'react';
import { type PlayedMove, type Position, playMove, spellingOf, withheldSince } from '../../engine/board';
import type { ScenarioError } from '../../engine/scenario-text';
import { MILLISECOND, type Microseconds, type Run } from '../../engine/sim';
import type { StepSubject } from '../../engine/trace/step-subject';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import type { LogColumns } from '../../picture/table/log-columns';
import { type AppStore, seekSynchronously } from '../../store';
import type { MenuItem } from '../../ui';
import { menuItem } from '../../ui';
import { BoardHandles } from '../../views/by-hand/BoardHandles';
import { useBoardGesture } from '../../views/by-hand/useBoardGesture';
import { handlesOf } from './handles-of';
import { gestureInWords, moveInWords } from './puzzle-words';
import { MOVE_MS } from './useClip';

interface WhiteboardOptions {
  /** The language of the scenario lines that the moves generate, and of the values that they write. */
  readonly language: string;
  /** Whether clicks edit the initial table, which leaves only the drag for moves. */
  readonly isAtTable: boolean;
  readonly onMove: (played: PlayedMove, from: Position) => void;
  readonly onRefused: (error: ScenarioError) => void;
}

/** @param position the current position, or null if no move can be made right now */
export function useWhiteboard(
  position: Position | null,
  { language, isAtTable, onMove, onRefused }: WhiteboardOptions,
) {
  const texts = useTexts(BOARD_TEXTS);
  const gesture = useBoardGesture((move) => {
    if (position === null) return;
    const played = playMove(position, move, spellingOf(language));
    if (played.ok) onMove(played.value, position);
    else onRefused(played.error);
  });
  const hosts = position?.hosts ?? [];
  const isBegun = gesture.from !== null && gesture.from <= hosts.length;
  const handles = { ...handlesOf(hosts, gesture, texts), ...(isAtTable && { tapLabelOf: undefined, writable: [] }) };
  return {
    overlay: (layout: StageLayout, columns: LogColumns, marks: readonly Mark[]): ReactNode =>
      position && <BoardHandles layout={layout} columns={columns} marks={marks} gesture={gesture} {...handles} />,
    /** A description of what the gesture will do, or null if no gesture has started. */
    words: isBegun ? gestureInWords(gesture, hosts, texts) : null,
    /** A server's moves as menu items, for pages where tapping a server opens its menu. */
    itemsOf: (server: number): MenuItem[] => {
      if (hosts[server - 1]?.status !== 'up') return [];
      const talks = hosts.flatMap(({ id }) => (id === server ? [] : ({ type: 'talk', from: server, to: id } as const)));
      const writes = hosts[server - 1].server.role === 'leader' ? [{ type: 'write', server } as const] : [];
      return [...talks, ...writes].map((move) => menuItem(moveInWords(move, hosts, texts), () => gesture.make(move)));
    },
  };
}

/** Animates a move by playing the current run from `from` to `until`. */
export function playOnStage(store: AppStore, from: Microseconds, until: Microseconds): void {
  seekSynchronously(store, store.isMotionReduced() ? until : from);
  if (!store.isMotionReduced())
    store.playTo({ until, rate: Math.min(MAX_RATE, (until - from) / MILLISECOND / MOVE_MS), passesViolations: true });
}

/** A little above this playback rate, the stage starts to leave out its effects. */
const MAX_RATE = 0.05;

/** Hides the messages that the player's moves have dropped after `since`, so that only delivered ones are drawn. */
export const subjectOfMoves = (run: Run, since: Microseconds): StepSubject => ({
  untold: withheldSince(run, since),
  heartbeats: true,
});
