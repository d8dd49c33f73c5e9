/** Keeps the editor's cursor and its step player on the same step, whichever of them moves. */
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { type PreviewStep, placeOfLine, type ScenarioPreview } from '../../activities/editor/preview';
import { narratedStepIndex } from '../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { useAppStore } from '../../store';
import { storePlayback } from '../../store/playback/store-playback';
import { useLatest } from '../../ui/useLatest';

/**
 * A side scenario that plays in place of the example without changing its text. It's either the proof of an answer
 * about the logs or the action of one of the scenario's buttons.
 */
export interface Detour extends ScenarioPreview {
  /** The preview that the detour started from. The detour ends when the preview changes. */
  readonly from: ScenarioPreview;
}

/** @param onStep called when the player moves to a step that the cursor isn't in */
export function useCursorPlayer(
  preview: ScenarioPreview,
  text: string,
  cursor: { readonly line: number },
  onStep: (step: PreviewStep) => void,
) {
  const store = useAppStore();
  const [taken, setDetour] = useState<Detour | null>(null);
  const detour = taken?.from === preview ? taken : null;
  const [player, setPlayer] = useState<StepPlayer<PreviewStep> | null>(null);
  const played = useRef<ScenarioPreview | null>(null);
  const latest = useLatest(cursor);
  /** The text that a move has just produced. Its step is played instead of only shown. */
  const moved = useRef<string | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cursor alone needs no new player.
  useLayoutEffect(() => {
    const { steps } = detour ?? preview;
    const { index: first, turn } = placeOfLine(steps, detour === null ? cursor.line : 0);
    const plays = detour === null && moved.current === text && first > 0;
    moved.current = null;
    const next = createStepPlayer(storePlayback(store), steps, { first: first - Number(plays) });
    if (turn !== undefined) next.goTo(first, turn);
    played.current = detour ?? preview;
    setPlayer(next);
    if (detour !== null || plays) next.next();
    return next.dispose;
  }, [store, preview, detour]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a move of the cursor moves the picture.
  useEffect(() => {
    const { index, turn } = placeOfLine(preview.steps, cursor.line);
    setDetour(null);
    // A move changes the text and the cursor at once, and the old text's player would then bring back its run.
    if (player?.written === preview.steps && !tellsLine(player, cursor.line)) player.goTo(index, turn);
  }, [cursor]);
  useEffect(() => {
    if (player === null || played.current !== preview) return;
    return player.subscribe(() => {
      if (!tellsLine(player, latest.current.line)) onStep(player.steps[narratedStepIndex(player.position())]);
    });
  }, [player, preview, onStep]);
  return {
    player,
    detour,
    setDetour: (next: ScenarioPreview | null) => setDetour(next && { ...next, from: preview }),
    playWhenShown: (next: string | undefined) => {
      moved.current = next ?? null;
    },
  };
}

function tellsLine({ steps, written, position }: StepPlayer<PreviewStep>, line: number): boolean {
  const { index, step } = placeOfLine(written, line);
  return index === narratedStepIndex(position()) && step.line === steps[index].line;
}
