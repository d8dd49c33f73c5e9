/** Turns the editor's picture into a whiteboard. At the end of the scenario, each move is appended to the text. */
import { useEffect, useMemo, useState } from 'react';
import { playOnStage, subjectOfMoves, useWhiteboard } from '../../activities/board/useWhiteboard';
import type { PreviewStep } from '../../activities/editor/preview';
import { type PlayedMove, positionAt } from '../../engine/board';
import type { Lesson, ScenarioError } from '../../engine/scenario-text';
import type { Microseconds } from '../../engine/sim';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';

interface EditorBoardOptions {
  readonly lesson: Lesson;
  readonly step: PreviewStep;
  /** Appends lines to the text. Null unless the text is valid and the picture shows its end. */
  readonly onLines: ((lines: readonly string[]) => void) | null;
  /** Whether the picture shows the initial table, where a click edits the table instead. */
  readonly isAtTable: boolean;
  readonly onRefused: (error: ScenarioError) => void;
}

export function useEditorBoard({ lesson, step, onLines, isAtTable, onRefused }: EditorBoardOptions) {
  const store = useAppStore();
  const { language } = useTexts();
  const texts = useTexts(BOARD_TEXTS);
  const [latest, setLatest] = useState<(PlayedMove & { readonly from: Microseconds }) | null>(null);
  const isOpen = onLines !== null && step.scene === lesson.scenes.at(-1) && step.time === step.scene.end;
  const position = useMemo(() => (isOpen ? positionAt(step.run, step.time) : null), [isOpen, step]);
  const board = useWhiteboard(position, {
    language: lesson.language ?? language,
    isAtTable,
    onRefused,
    onMove: (played, { time }) => {
      setLatest({ ...played, from: time });
      onLines?.(played.lines);
    },
  });
  const isShown =
    isOpen && latest !== null && step.time > latest.from && step.run.text?.trimEnd().endsWith(latest.lines.join('\n'));
  const shown = isShown ? latest : null;
  useEffect(() => {
    if (shown !== null) playOnStage(store, shown.from, step.time);
  }, [store, shown, step.time]);
  const longest = Math.max(0, ...(position?.hosts ?? []).map(({ server }) => server.log.index));
  const canWrite = position?.hosts.some(({ server }) => server.role === 'leader') ?? false;
  return {
    ...board,
    view: {
      ...(shown && { subject: subjectOfMoves(step.run, shown.from) }),
      ...(canWrite && !isAtTable && { entries: longest + 1 }),
    },
    /** What the gesture will do, or what the latest move has done. */
    words: board.words ?? (shown && texts.outcome(shown.outcome)),
    hint: isOpen && !isAtTable ? texts.gesture(canWrite, []) : null,
  };
}
