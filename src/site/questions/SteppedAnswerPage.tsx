import { useEffect, useMemo } from 'react';
import { LessonScene } from '../../activities/reader/LessonScene';
import { ReaderControls, useAutoplay, useNarratedIndex } from '../../activities/reader/ReaderControls';
import { resumedTurn, useSavedTurn } from '../../activities/reader/saved-turn';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { isCount, PlaythroughContext, usePlaythrough } from '../../steps/playthrough';
import type { Step } from '../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { storePlayback } from '../../store/playback/store-playback';
import { Button } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { usePagePlaythrough } from '../activity/page-playthrough';
import { currentHistoryEntry } from '../shell/useScrollRestoration';
import type { AnswerPageProps } from './answer-props';
import { FaqAnswer } from './FaqAnswer';

interface Way {
  readonly label: string;
  readonly steps: readonly Step[];
}

/** An FAQ answer whose runs are narrated step by step, as in a tour. */
export function SteppedAnswerPage({ found, safeWay, ...answered }: AnswerPageProps) {
  const store = useAppStore();
  const { withBug, byRaft } = answered.contents;
  const ways = useMemo((): readonly Way[] => {
    const harm = { label: withBug, steps: found.steps };
    if (safeWay === undefined) return [harm];
    const safe = { label: byRaft, steps: safeWay.steps };
    // If the safe run asks the reader to decide, show it first so that the buggy run doesn't give away the answer.
    return safe.steps.some(({ question }) => question?.turn) ? [safe, harm] : [harm, safe];
  }, [found, safeWay, withBug, byRaft]);
  // Opening the question again later starts over, because that's a new entry in the history.
  const visit = useMemo(currentHistoryEntry, []);
  const playthrough = usePagePlaythrough(`faq/${answered.question.id}/${visit}`);
  const player = usePlayer(() => {
    const steps = joined(ways);
    const saved = playthrough.get('step');
    const first = isCount(saved) && saved < steps.length ? saved : undefined;
    return createStepPlayer(storePlayback(store), steps, resumedTurn(playthrough, steps, first));
  });
  return (
    player && (
      <PlaythroughContext value={playthrough}>
        <SteppedAnswer {...answered} found={found} player={player} ways={ways} />
      </PlaythroughContext>
    )
  );
}

interface SteppedAnswerProps extends Omit<AnswerPageProps, 'safeWay'> {
  readonly player: StepPlayer;
  readonly ways: readonly Way[];
}

function SteppedAnswer({ found, player, ways, ...answered }: SteppedAnswerProps) {
  const store = useAppStore();
  const playthrough = usePlaythrough();
  useSavedTurn(playthrough, player, () => undefined);
  useEffect(() => player.subscribe(() => playthrough.set('step', player.position().index)), [player, playthrough]);
  const turn = ways[0].steps.findIndex(({ question }) => question?.turn);
  const isAsking = useNarratedIndex(player) <= turn;
  const isNarrow = usePageLayout().form === 'narrow';
  const onTakeOver = () => {
    store.pause();
    const { run, time } = found.release(player.steps[player.position().index]);
    continueInSandbox({ run, time }, { question: answered.question.id }).catch(() => undefined);
  };
  return (
    <FaqAnswer {...answered} onTakeOver={onTakeOver} isAsking={isAsking} isRunFirst={isNarrow && turn >= 0}>
      <Runs player={player} ways={ways} />
    </FaqAnswer>
  );
}

/** Joins the runs' steps, and labels the last button of each run with the name of the next. */
const joined = (ways: readonly Way[]): readonly Step[] =>
  ways.flatMap(({ steps }, way) =>
    steps.map((step, i) => (i + 1 < steps.length ? step : { ...step, next: ways[way + 1]?.label })),
  );

function Runs({ player, ways }: { readonly player: StepPlayer; readonly ways: readonly Way[] }) {
  const { startAgain } = useTexts(TOUR_TEXTS);
  const isWide = usePageLayout().form === 'wide';
  const autoplay = useAutoplay(player);
  const second = ways[0].steps.length;
  const shown = useNarratedIndex(player) < second ? 0 : 1;
  return (
    <div className={`question__lesson column reader${isWide ? '' : ' reader--narrow'}`}>
      {ways.length > 1 && (
        <div className="question__ways wrap">
          {ways.map(({ label }, way) => (
            <Button key={label} variant="plain" aria-pressed={way === shown} onClick={() => player.goTo(way * second)}>
              {label}
            </Button>
          ))}
        </div>
      )}
      <LessonScene player={player} word="" onWord={() => undefined} />
      <ReaderControls player={player} autoplay={autoplay} end={{ label: startAgain, go: () => player.goTo(0) }} />
      <ScreenReaderText announces={false} />
    </div>
  );
}
