/** The page of a tour, a chapter or a typed lesson. */
import { use, useCallback, useEffect, useLayoutEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { LAZY_COMPARISONS } from '../../activities/chapter/lazy-pictures';
import { LazyNextStepLink } from '../../activities/progress/LazyNextStepLink';
import { saveAttempt, saveTourStep } from '../../activities/progress/practice-record';
import { isLastChapterStep, loadReadingProgress, saveReadingStep } from '../../activities/progress/reading-progress';
import { useFirstChoice } from '../../activities/progress/useFirstChoice';
import { LessonScene } from '../../activities/reader/LessonScene';
import { ReaderControls, useAutoplay } from '../../activities/reader/ReaderControls';
import { runToTakeOver } from '../../activities/reader/take-over';
import type { SideBySideRun } from '../../content/chapters';
import { isTour, TOURS } from '../../content/tours/catalogue';
import { type ChapterListTexts, type Language, TOUR_TEXTS, useTexts } from '../../i18n';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../picture/texts/protocol-text-adapter';
import { withOpenings } from '../../steps/parts';
import { type Step, type Story, stepsWithWord, stepToTakeOver, toldStepIndex } from '../../steps/step';
import { createStepPlayer, pressNext, type StepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { storePlayback } from '../../store/playback/store-playback';
import {
  type ChapterLink,
  chapterAddress,
  chapterLectureAddress,
  replaceAddressUnlessNavigated,
  summaryAddress,
} from '../../store/route';
import { storedWord, storeWord } from '../../store/stored-keys';
import { endsCore, nextChapterOf } from '../../store/texts/syllabus';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { PreloadSandboxContext } from '../shell/sandbox-preload';
import { ChapterShortcuts } from './ChapterShortcuts';
import { listenToSwipes, useChapterKeys } from './chapter-keys-and-swipes';
import { ChapterPicture, ChapterTask, ChapterWords, knowsRoles, StepSource, TourWords } from './chapter-parts';
import { PartOffers } from './PartOffers';
import { StoryHeader } from './StoryHeader';

interface StoryReaderProps {
  readonly story: Story;
  readonly link: ChapterLink;
  readonly contents: ChapterListTexts;
}

/** Loads what a story begins with, if that is not the stage. If that fails, its place shows the error. */
export const preloadFirstPicture = ({ steps }: Story, language: Language) =>
  steps[0].together &&
  Promise.allSettled([LAZY_COMPARISONS.Runs.load(language), LAZY_PROTOCOL_TEXT_ADAPTER.load(language)]);

export function StoryReader(props: StoryReaderProps) {
  const { story, link } = props;
  const store = useAppStore();
  const [word, setWord] = useState(storedWord);
  const steps = useMemo(() => {
    const all = stepsWithWord(story, word);
    // In a tour, each part follows from the one before it.
    return story.id === null ? withOpenings(all) : all;
  }, [story, word]);
  const wanted = link.stepId === null ? 0 : steps.findIndex(({ id }) => id === link.stepId);
  const player = usePlayer(() => createStepPlayer(storePlayback(store), steps, { first: Math.max(0, wanted) }));
  useLayoutEffect(() => player?.retell(steps), [player, steps]);
  const onWord = (typed: string) => {
    setWord(typed);
    storeWord(typed);
  };
  return player && <PlayedStory {...props} player={player} wanted={wanted} word={word} onWord={onWord} />;
}

interface PlayedStoryProps extends StoryReaderProps {
  readonly player: StepPlayer;
  /** The index of the step in the address; -1 if there is no such step. */
  readonly wanted: number;
  readonly word: string;
  readonly onWord: (word: string) => void;
}

function PlayedStory({ story, link, contents, player, wanted, word, onWord }: PlayedStoryProps) {
  const { pages } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const layout = usePageLayout();
  const autoplay = useAutoplay(player);
  const index = toldStepIndex(usePositionInAddress(link, player, wanted));
  const step = player.steps[index];
  const here = { ...link, stepId: step.id, from: undefined };
  const end = useEnd(story, player, contents);
  const takeOver = useTakeOver(story, player);
  const keys = useMemo(
    () => ({
      next: () => pressNext(player) || end.go(),
      back: player.back,
      first: () => player.goTo(0),
      last: () => player.goTo(player.steps.length - 1),
    }),
    [player, end],
  );
  const swipes = useCallback((element: HTMLElement) => listenToSwipes(element, keys), [keys]);
  useChapterKeys(keys);
  useFirstChoice(player, (stepId, result) => isTour(story.id) && saveAttempt(`turn/${story.id}/${stepId}`, result));
  usePageTitle(pages.titles.story(story.title));
  const isChapter = story.lesson === undefined;
  const tour = TOURS.find(({ id }) => id === story.id);
  // A wrong answer to a challenge links to a step of a story. If that story is already finished, the step offers a link
  // back to where the reader had got to.
  const [wasFinished] = useState(() => isLastChapterStep(link.chapter, loadReadingProgress().places[link.chapter]));
  const isLookedUp = wasFinished && index === wanted && index > 0 && index + 1 < player.steps.length;
  const linkTo = (place: string | undefined, label: (title: string) => string, from?: string) => {
    const [chapter, stepId = null] = place?.split('/') ?? [];
    if (!Object.hasOwn(contents, chapter) || step.voice?.isForeign) return undefined;
    return { label: label(contents[chapter].title), address: chapterAddress({ chapter, stepId, from }) };
  };
  const more = linkTo(chapterOfPart(player.steps, index), texts.chapter, tour && `${tour.id}/${step.id}`);
  const wayBack = link.from === `${story.id}/${step.id}` ? undefined : linkTo(link.from, texts.backTo);
  const isLast = index + 1 === player.steps.length;
  const isNarrow = layout.form === 'narrow';
  const source = step.source && <StepSource source={step.source} />;
  const [isLost] = useState(wanted < 0);
  const mayTakeOver = !isChapter || (knowsRoles(step) && step.together === undefined);
  return (
    <div className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour`}>
      <StoryHeader
        story={story}
        link={here}
        contents={contents}
        player={player}
        autoplay={autoplay}
        more={more}
        onTakeOver={mayTakeOver ? () => takeOver() : null}
      />
      <main ref={swipes}>
        <PageHeading className="unseen">{story.title}</PageHeading>
        <LessonScene
          player={player}
          word={word}
          onWord={onWord}
          picture={isChapter ? <ChapterPicture player={player} onOpen={takeOver} /> : undefined}
          Words={isChapter ? ChapterWords : step.voice?.isForeign ? undefined : TourWords}
        >
          {isChapter && isLost && index === 0 && <p role="status">{pages.story.noSuchStep}</p>}
          {isChapter && <ChapterTask id={link.chapter} step={step} isLast={isLast} />}
          {isNarrow && source}
          {wayBack && (
            <a className="button" href={wayBack.address}>
              {wayBack.label}
            </a>
          )}
          {isLookedUp && !wayBack && <LazyNextStepLink className="button" />}
          {tour && <PartOffers tour={tour.id} player={player} />}
          {tour?.offersSummary && isLast && (
            <a className="button" href={summaryAddress()}>
              {pages.summary}
            </a>
          )}
        </LessonScene>
      </main>
      <footer>
        <ReaderControls player={player} autoplay={autoplay} end={end}>
          {!isNarrow && (more ? <a href={more.address}>{more.label}</a> : source)}
        </ReaderControls>
      </footer>
      <ScreenReaderText announces={false} />
      <ChapterShortcuts lecture={chapterLectureAddress(here)} />
    </div>
  );
}

/** The chapter that tells more about a step: the one named last within the step's part. */
const chapterOfPart = (steps: readonly Step[], index: number): string | undefined =>
  steps.slice(0, index + 1).findLast(({ chapter, part }) => chapter ?? part)?.chapter;

function usePositionInAddress(link: ChapterLink, player: StepPlayer, wanted: number) {
  const { chapter, run, from } = link;
  const position = useSyncExternalStore(player.subscribe, player.position);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a link may lead to the same step once more.
  useEffect(() => {
    if (wanted >= 0 && wanted !== player.position().index) player.goTo(wanted);
  }, [link, wanted, player]);
  useEffect(() => {
    const { id: stepId } = player.steps[position.index];
    // Progress is not saved if the reader came by a link from a tour, only to look something up.
    if (run === undefined && from === undefined) {
      if (isTour(chapter)) saveTourStep(chapter, stepId);
      saveReadingStep(chapter, { cue: stepId, step: position.index + 1 });
    }
    replaceAddressUnlessNavigated(chapterAddress({ chapter, run, stepId, from }));
  }, [chapter, run, from, player, position.index]);
  return position;
}

/** Where the last step leads. */
function useEnd({ id, steps }: Story, player: StepPlayer, contents: ChapterListTexts) {
  const { pages } = useTexts();
  const { startAgain } = useTexts(TOUR_TEXTS);
  return useMemo(() => {
    const { next, voice } = steps[steps.length - 1];
    const to = (label: string, address: string) => ({ label, go: () => window.location.assign(address) });
    if (id === null) return { label: voice?.isForeign ? '↺' : startAgain, go: () => player.goTo(0) };
    const chapter = endsCore(id) ? null : nextChapterOf(id);
    if (chapter === null)
      return isTour(id) || endsCore(id) ? to(pages.summary, summaryAddress()) : to(pages.story.finish, '#learn');
    const usual = isTour(id) ? contents[chapter].title : pages.story.nextChapter;
    return to(next ?? usual, chapterAddress({ chapter, stepId: null }));
  }, [id, steps, player, contents, pages, startAgain]);
}

/** Opens the sandbox with the cluster on stage, with that of the step's task, or with one of several side by side. */
function useTakeOver(story: Story, player: StepPlayer): (beside?: SideBySideRun) => void {
  const store = useAppStore();
  const { language } = useTexts();
  const preloadSandbox = use(PreloadSandboxContext);
  return (beside) => {
    store.pause();
    const here = player.steps[player.position().index];
    const step = stepToTakeOver(player.steps, here);
    const { group = 1 } = step === here ? store.getState().session : step;
    const time = Math.max(0, (step === here ? store.time() : step.time) + (beside?.shift ?? 0));
    const back = story.id === null ? null : { chapter: story.id, stepId: here.id, ...(group > 1 && { group }) };
    const open = () => continueInSandbox(beside ? { run: beside.run, time } : runToTakeOver(story, step, time), back);
    preloadSandbox(language)
      .catch(() => undefined)
      .then(open)
      .catch(() => undefined);
  };
}
