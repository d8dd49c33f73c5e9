import { useMemo, useSyncExternalStore } from 'react';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useAppState } from '../store';
import { useLectureSession, useLectureState } from './lecture-hooks';
import type { NextMove } from './next-move';
import { useWhatIf } from './what-if/useWhatIf';

export function useNextMove(): NextMove & { readonly text: string } {
  const session = useLectureSession();
  const { presenter, moves } = useTexts(LECTURE_TEXTS);
  const { place, side, show } = useLectureState();
  const { progress } = session.player;
  const leaving = useSyncExternalStore(progress.subscribe, () => progress.getSnapshot().motion?.from.id);
  const diversion = useSyncExternalStore(session.subscribe, session.diversion);
  const run = useAppState((state) => state.session.run);
  const { since, caption } = useWhatIf() ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: finding a move can take a simulation, so these are what it depends on.
  const move = useMemo(session.nextMove, [session, place, side, show, leaving, diversion, run, since, caption]);
  const { next } = session.plan;
  if (move.type === 'slide') return { ...move, text: move.slide.sentence.text || move.slide.name };
  if (move.type === 'end') return { ...move, text: next ? presenter.nextChapter(next.title) : presenter.end };
  return { ...move, text: move.type === 'choice' ? moves.choice(move.choice) : moves[move.type] };
}
