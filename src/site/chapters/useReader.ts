/** Where the reader is in a story, and what they can do from there in any kind of reading. */
import { use, useEffect, useState } from 'react';
import { saveAttempt } from '../../activities/progress/practice-record';
import { getReadingProgress, isLastChapterStep } from '../../activities/progress/reading-progress';
import { useNarratedIndex } from '../../activities/reader/ReaderControls';
import { useSavedTurn } from '../../activities/reader/saved-turn';
import { runToTakeOver } from '../../activities/reader/take-over';
import type { SideBySideRun } from '../../content/chapters';
import { isTour } from '../../content/tours/catalog';
import { type ChapterListTexts, TOUR_TEXTS, useTexts } from '../../i18n';
import { usePlaythrough } from '../../steps/playthrough';
import { narratedStepIndex, type Step, type Story, stepToTakeOver } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { useDetourOrigin } from '../../store/address/previous-page';
import { replaceUrl } from '../../store/address/url-writer';
import { type ChapterLink, chapterAddress, LOOKUP, ruleOfOrigin } from '../../store/route';
import { PreloadSandboxContext } from '../shell/sandbox-preload';
import { isLookupOrigin, wayBackFromLookup, wayBackTo } from './story-end';
import { useSavedPlace } from './useSavedPlace';

export interface ReadingProps {
  readonly story: Story;
  readonly link: ChapterLink;
  readonly contents: ChapterListTexts;
  readonly player: StepPlayer;
  /** The index of the step that the URL names. It's 0 if the URL names none, and -1 if the step is unknown. */
  readonly wanted: number;
  readonly word: string;
  readonly onWord: (word: string) => void;
}

export type Reader = ReturnType<typeof useReader>;

export function useReader(props: ReadingProps) {
  const { story, link, contents, player, wanted } = props;
  const { language, pages } = useTexts();
  const words = { language, pages, contents, texts: useTexts(TOUR_TEXTS) };
  const index = useStepInAddress(link, player);
  const step = player.steps[index];
  const place = `${story.id}/${step.id}`;
  const linkedBack = link.from === place ? undefined : wayBackTo(link.from, words);
  const origin = useDetourOrigin(link.from === LOOKUP || link.from === 'quiz' ? isLookupOrigin : null, link);
  const wayBack = origin === null ? linkedBack : wayBackFromLookup(origin, words);
  const isLast = index + 1 === player.steps.length;
  const [wasFinished] = useState(() => isLastChapterStep(link.chapter, getReadingProgress().places[link.chapter]));
  useSavedPlace(story, link, player);
  useSavedTurn(
    usePlaythrough(),
    player,
    (stepId, result) => isTour(story.id) && saveAttempt(`turn/${story.id}/${stepId}`, result),
  );
  return {
    ...props,
    words,
    index,
    step,
    /** The step as `STORY/STEP`. */
    place,
    isLast,
    /** The link to the page that the reader came from. */
    wayBack,
    /** Whether the reader came for just one part of a tour, which then ends by leading back. */
    isDetour: origin !== null || ruleOfOrigin(link.from) !== undefined,
    /** Whether a link, such as one from a wrong answer, has led here in a story that the reader had finished. */
    isLookedUp: wasFinished && index === wanted && !isLast && !step.part && !step.question,
    /** What a menu of exercises at this step returns to. */
    returnPlace: (linkedBack && link.from) ?? place,
    takeOver: useTakeOver(story, player),
  };
}

export const indexOfLink = ({ stepId }: ChapterLink, steps: readonly Step[]) =>
  stepId === null ? 0 : steps.findIndex(({ id }) => id === stepId);

/** Returns the index of the step whose caption is showing, and keeps the URL on that step. */
function useStepInAddress(link: ChapterLink, player: StepPlayer) {
  const { chapter, run, from } = link;
  const index = useNarratedIndex(player);
  const [firstLink] = useState(link);
  useEffect(() => {
    const wanted = indexOfLink(link, player.steps);
    if (link !== firstLink && wanted >= 0 && wanted !== narratedStepIndex(player.position())) player.goTo(wanted);
  }, [link, firstLink, player]);
  useEffect(() => {
    replaceUrl(chapterAddress({ chapter, run, stepId: player.steps[index].id, from }));
  }, [chapter, run, from, player, index]);
  return index;
}

/** Opens the sandbox with the current cluster, the cluster for the step's task, or one of several side-by-side runs. */
function useTakeOver(story: Story, player: StepPlayer): (beside?: SideBySideRun) => void {
  const store = useAppStore();
  const { language } = useTexts();
  const preloadSandbox = use(PreloadSandboxContext);
  return (beside) => {
    store.pause();
    const here = player.steps[narratedStepIndex(player.position())];
    const step = stepToTakeOver(story.steps, here);
    const { group = 1 } = step === here ? store.getState().session : step;
    const time = Math.max(0, (step === here ? store.time() : step.time) + (beside?.shift ?? 0));
    const back =
      story.id === null ? null : { chapter: story.id, stepId: here.standsAt ?? here.id, ...(group > 1 && { group }) };
    const open = () => continueInSandbox(beside ? { run: beside.run, time } : runToTakeOver(story, step, time), back);
    preloadSandbox(language)
      .catch(() => undefined)
      .then(open)
      .catch(() => undefined);
  };
}
