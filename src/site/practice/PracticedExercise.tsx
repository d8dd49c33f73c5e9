/** Shows a variant of an exercise that the reader hasn't just seen. */
import { type ReactNode, useCallback } from 'react';
import { Board } from '../../activities/board/Board';
import { useSavedGame } from '../../activities/board/saved-game';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { loadPuzzleCase, loadTurnCase } from '../../activities/practice/load-case';
import type { CourseExercise } from '../../activities/progress/exercises';
import { gradePuzzle } from '../../activities/progress/grade-puzzle';
import { saveAttempt } from '../../activities/progress/practice-record';
import { useProgress } from '../../activities/progress/progress';
import type { AttemptResult } from '../../activities/progress/schedule';
import { variantToPractice } from '../../activities/progress/self-test';
import { LessonScene } from '../../activities/reader/LessonScene';
import { ReaderControls, useAutoplay } from '../../activities/reader/ReaderControls';
import { resumedTurn, useSavedTurn } from '../../activities/reader/saved-turn';
import { findChallenge } from '../../content/challenges';
import type { Puzzle } from '../../engine/board';
import {
  BOARD_TEXTS,
  CHALLENGE_LIST_TEXTS,
  type Language,
  PROGRESS_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { isCount, usePlaythrough } from '../../steps/playthrough';
import type { Step } from '../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { storePlayback } from '../../store/playback/store-playback';
import { PageHeading } from '../../views/layout/PageHeading';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { usePinnedValue } from '../activity/page-playthrough';

interface ExerciseProps {
  readonly exercise: CourseExercise;
  /** Called when the result has been saved. */
  readonly onResult: (result: AttemptResult) => void;
  readonly end: { readonly label: string; go(): void };
}

async function loadCase(language: Language, exercise: CourseExercise, number: number) {
  if (exercise.kind === 'turn') return { language, steps: await loadTurnCase(language, exercise, number) };
  if (exercise.kind === 'puzzle') {
    const [puzzle] = await Promise.all([loadPuzzleCase(language, exercise, number), BOARD_TEXTS.load(language)]);
    return { language, puzzle };
  }
  const entry = findChallenge(exercise.id);
  if (entry === null) throw new Error(`There is no challenge ${exercise.id}.`);
  const [{ InlineChallenge }, challenge] = await Promise.all([
    import('../activity/ChallengePage'),
    loadChallenge(entry, language),
    CHALLENGE_LIST_TEXTS.load(language),
  ]);
  return { language, InlineChallenge, challenge };
}

export function PracticedExercise(props: ExerciseProps) {
  const { exercise, onResult, end } = props;
  const { answers, practice } = useProgress();
  const [number] = usePinnedValue(usePlaythrough(), 'variant', isCount, () =>
    exercise.kind === 'challenge'
      ? variantToPractice(exercise.id, answers)
      : (practice.attempts[exercise.key]?.count ?? 0) + 1,
  );
  const load = useCallback((language: Language) => loadCase(language, exercise, number), [exercise, number]);
  const { data, failed, retry } = useLocalizedResource(load);
  if (data === undefined) return <PageLoadingFallback failed={failed} retry={retry} />;
  if (data.steps) return <Turn key={data.language} {...props} steps={data.steps} />;
  if (data.puzzle) return <PracticedPuzzle key={data.language} {...props} puzzle={data.puzzle} />;
  return (
    <Main>
      <data.InlineChallenge
        {...data.challenge}
        variant={number}
        end={end}
        onAnswered={(isRight) => onResult(isRight ? 'right' : 'wrong')}
      />
    </Main>
  );
}

const Main = ({ children }: { readonly children: ReactNode }) => (
  <main>
    <PageHeading className="unseen">{useTexts(PROGRESS_TEXTS).practice.title}</PageHeading>
    {children}
  </main>
);

function Turn({ steps, ...props }: ExerciseProps & { readonly steps: readonly Step[] }) {
  const store = useAppStore();
  const playthrough = usePlaythrough();
  const player = usePlayer(() => createStepPlayer(storePlayback(store), steps, resumedTurn(playthrough, steps)));
  return player && <PlayedTurn {...props} player={player} />;
}

function PlayedTurn({ exercise, onResult, end, player }: ExerciseProps & { readonly player: StepPlayer }) {
  const autoplay = useAutoplay(player);
  useSavedTurn(usePlaythrough(), player, (_, result) => {
    saveAttempt(exercise.key, result);
    onResult(result);
  });
  return (
    <>
      <Main>
        <LessonScene player={player} word="" onWord={() => undefined} />
      </Main>
      <footer>
        <ReaderControls player={player} autoplay={autoplay} end={end} />
      </footer>
      <ScreenReaderText announces={false} />
    </>
  );
}

function PracticedPuzzle({ exercise, onResult, end, puzzle }: ExerciseProps & { readonly puzzle: Puzzle }) {
  const playthrough = usePlaythrough();
  const [state, dispatch] = useSavedGame(playthrough, puzzle, undefined, ({ game }) =>
    onResult(gradePuzzle(playthrough, exercise.id, game.length)),
  );
  return (
    <Board
      state={state}
      dispatch={dispatch}
      end={end}
      layOut={(scene, controls) => (
        <>
          <Main>{scene}</Main>
          <footer>{controls}</footer>
        </>
      )}
    />
  );
}
