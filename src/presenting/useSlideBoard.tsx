/**
 * Lets the instructor make a puzzle's moves on a slide's cluster, to answer questions like "What if S2 asked first?"
 */
import { useMemo } from 'react';
import { moveInWords } from '../activities/board/puzzle-words';
import { ServerActions } from '../activities/board/ServerActions';
import { playOnStage, subjectOfMoves, useWhiteboard } from '../activities/board/useWhiteboard';
import type { Position } from '../engine/board';
import { parseLesson } from '../engine/scenario-text';
import { clusterAt } from '../engine/trace/trace-operations';
import type { RaftTrace } from '../engine/trace/trace-types';
import { BOARD_TEXTS, useTexts } from '../i18n';
import type { StageView } from '../picture/stage/stage-view';
import { useAppState, useAppStore } from '../store';
import { captionedMoveOf, withMoveCaption } from './board-move-caption';
import { useMoveCaption, useNarratedSlideStep } from './lecture-hooks';

/** The board position at the play head, or null during playback. */
function usePausedPosition(): Position | null {
  const trace = useAppState(({ session }) => session.trace) as RaftTrace;
  const time = useAppState(({ playback }) => (playback.playing ? null : Math.floor(playback.time)));
  return useMemo(
    () => (time === null ? null : { run: trace.run, time, hosts: trace.kit.copy(clusterAt(trace, time)).hosts }),
    [trace, time],
  );
}

/** @param isAllowed whether the lecture's permissions allow moves */
export function useSlideBoard(isAllowed: boolean) {
  const store = useAppStore();
  const { language } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  const step = useNarratedSlideStep();
  const run = useAppState(({ session }) => session.run) as Position['run'];
  const position = usePausedPosition();
  const hasMoved = useMoveCaption() !== null;
  const task = useMemo(() => {
    const lesson = parseLesson(run.text ?? '');
    return lesson.ok ? lesson.value.scenes.flatMap(({ steps }) => steps).find(({ goal }) => goal) : undefined;
  }, [run.text]);
  // Until the first move, the logs of a typed scenario that isn't a puzzle are a table to edit.
  const editsTable = run.text !== undefined && task === undefined && !hasMoved;
  const board = useWhiteboard(isAllowed ? position : null, {
    language: step.voice?.language ?? language,
    // Outside a puzzle, clicking a server selects it, as in every lecture.
    hasTaps: task !== undefined,
    hasWrites: !editsTable,
    handsOver: true,
    onMove: ({ run: next, time, move, outcome }, from) => {
      const captioned = withMoveCaption(next, time, moveInWords(move, from.hosts, texts), texts.outcome(outcome));
      store.openRun(captioned, from.time);
      playOnStage(store, from.time, time);
    },
  });
  const view = useMemo((): Partial<StageView> => {
    if (!hasMoved) return {};
    const { trace } = store.getState().session;
    const { hosts } = clusterAt(trace as RaftTrace, captionedMoveOf(run)?.at ?? 0);
    const hidden = step.picture?.without?.filter((part) => ['keys', 'indexes'].includes(part)) ?? [];
    return {
      subject: subjectOfMoves(run, step.time),
      without: [...hidden, 'timers', 'clock', 'tallies', 'values'],
      entries: Math.max(...hosts.map(({ server }) => server.log.index)) + 1,
    };
  }, [hasMoved, run, step, store]);
  const words = board.words !== null && (
    <p className="slide__gesture">
      {board.words} <ServerActions actions={task?.allows ?? []} hosts={position?.hosts ?? []} gesture={board.gesture} />
    </p>
  );
  return { overlay: board.overlay, words, view, editsTable };
}
