/** The page that shows a tour, a chapter, or a user-written lesson. */
import { use, useCallback, useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { LAZY_COMPARISONS } from '../../activities/chapter/lazy-pictures';
import { LazyNextStepLink } from '../../activities/progress/LazyNextStepLink';
import { saveAttempt } from '../../activities/progress/practice-record';
import { getReadingProgress, isLastChapterStep } from '../../activities/progress/reading-progress';
import { LessonScene } from '../../activities/reader/LessonScene';
import { ReaderControls, useAutoplay, useNarratedIndex } from '../../activities/reader/ReaderControls';
import { resumedTurn, useSavedTurn } from '../../activities/reader/saved-turn';
import { runToTakeOver } from '../../activities/reader/take-over';
import { findChapter, type SideBySideRun } from '../../content/chapters';
import { findPart, partEndingAt } from '../../content/course';
import { isTour } from '../../content/tours/catalog';
import { hashText } from '../../engine/utils';
import { type ChapterListTexts, type Language, TOUR_TEXTS, useTexts } from '../../i18n';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../picture/texts/protocol-text-adapter';
import { PlaythroughContext, usePlaythrough } from '../../steps/playthrough';
import { narratedStepIndex, type Step, type Story, stepsWithWord, stepToTakeOver } from '../../steps/step';
import { createStepPlayer, pressNext, type StepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { navigate, replaceUrl } from '../../store/address/url-writer';
import { storePlayback } from '../../store/playback/store-playback';
import {
  type ChapterLink,
  chapterAddress,
  chapterLectureAddress,
  FIRST_VOTE,
  LOOKUP,
  stepAddress,
  TOUR_ADDRESS,
} from '../../store/route';
import { hasProgress, storedWord, storeWord } from '../../store/stored-keys';
import { titleOfPart } from '../../store/texts/part-title';
import { Button, Icon } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { LazyProofList, PickWayContext } from '../../views/proof/lazy-proof-list';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { usePagePlaythrough } from '../activity/page-playthrough';
import { PreloadSandboxContext } from '../shell/sandbox-preload';
import { linkItem } from '../shell/site-menu';
import { ChapterShortcuts } from './ChapterShortcuts';
import { listenToSwipes, useChapterKeys } from './chapter-keys-and-swipes';
import { ChapterPicture, ChapterWords, knowsRoles, StepSource, TourWords } from './chapter-parts';
import {
  ExerciseMenu,
  endsWithCode,
  FailureLine,
  PartCode,
  PartOffers,
  PartRule,
  usePreloadedEnding,
} from './lazy-ending';
import { type Reading, readingOf, stepsToRead } from './reading';
import { StoryHeader } from './StoryHeader';
import { wayAfterChapter, wayAfterLesson, wayBackTo, waysAfterPart } from './story-end';
import { usePickWay, useStepsInPickedOrder } from './useProofOrder';
import { useSavedPlace } from './useSavedPlace';

interface StoryReaderProps {
  readonly story: Story;
  readonly link: ChapterLink;
  readonly contents: ChapterListTexts;
}

/** Preloads the side-by-side comparison if the story opens with one. A failure is reported when it renders. */
export const preloadFirstPicture = ({ steps }: Story, language: Language) =>
  steps[0].together &&
  Promise.allSettled([LAZY_COMPARISONS.Runs.load(language), LAZY_PROTOCOL_TEXT_ADAPTER.load(language)]);

export function StoryReader(props: StoryReaderProps) {
  const reading = readingOf(props.story, props.link);
  const key = JSON.stringify({ ...reading, part: 'part' in reading && reading.part.key });
  return <Steps key={key} {...props} reading={reading} />;
}

function Steps(props: StoryReaderProps & { readonly reading: Reading }) {
  const { story, link } = props;
  const store = useAppStore();
  const { openings } = useTexts(TOUR_TEXTS);
  const [word, setWord] = useState(storedWord);
  const [reading] = useState(props.reading);
  const written = useMemo(
    () => stepsToRead(reading, story, stepsWithWord(story, word), openings),
    [reading, story, word, openings],
  );
  const playthrough = usePagePlaythrough(`story/${story.id ?? hashText(link.run ?? '')}`, link);
  const steps = useStepsInPickedOrder(playthrough, written);
  const wanted = indexOfLink(link, steps);
  const player = usePlayer(() =>
    createStepPlayer(storePlayback(store), steps, resumedTurn(playthrough, steps, Math.max(0, wanted))),
  );
  useLayoutEffect(() => player?.retell(steps), [player, steps]);
  const pickWay = usePickWay(playthrough, steps, player);
  const onWord = (typed: string) => {
    setWord(typed);
    storeWord(typed);
  };
  return (
    player && (
      <PlaythroughContext value={playthrough}>
        <PickWayContext value={pickWay}>
          <PlayedStory {...props} player={player} wanted={wanted} word={word} onWord={onWord} />
        </PickWayContext>
      </PlaythroughContext>
    )
  );
}

const indexOfLink = ({ stepId }: ChapterLink, steps: readonly Step[]) =>
  stepId === null ? 0 : steps.findIndex(({ id }) => id === stepId);

interface PlayedStoryProps extends StoryReaderProps {
  readonly reading: Reading;
  readonly player: StepPlayer;
  /** The index of the step that the URL names. It's 0 if the URL names none, and -1 if the step is unknown. */
  readonly wanted: number;
  readonly word: string;
  readonly onWord: (word: string) => void;
}

function PlayedStory({ story, link, contents, reading, player, wanted, word, onWord }: PlayedStoryProps) {
  const { language, pages } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const layout = usePageLayout();
  const autoplay = useAutoplay(player);
  const index = useStepInAddress(link, player);
  const step = player.steps[index];
  const here = { ...link, stepId: story.id === null ? step.id : (step.standsAt ?? step.id), from: undefined };
  const words = { language, pages, texts, contents };
  const endedPart = partEndingAt(`${story.id}/${step.id}`);
  const afterPart = endedPart && waysAfterPart(endedPart, words);
  const wayBack = link.from === `${story.id}/${step.id}` ? undefined : wayBackTo(link.from, words);
  const wayOn =
    afterPart?.end ??
    wayBack ??
    (reading.type === 'own' ? wayAfterLesson(story.id, words) : wayAfterChapter(story, words));
  const address = wayOn?.address;
  const leave = useCallback(() => {
    if (address === undefined) player.goTo(0);
    else navigate(address);
  }, [address, player]);
  const end = { label: wayOn?.label ?? (step.voice?.isForeign ? '↺' : texts.startAgain), go: leave };
  const takeOver = useTakeOver(story, player);
  const isEnd = endedPart !== undefined;
  const keys = useMemo(
    () => ({
      next: () => pressNext(player, isEnd) || leave(),
      back: player.back,
      first: () => player.goTo(0),
      last: () => player.goTo(player.steps.length - 1),
    }),
    [player, isEnd, leave],
  );
  const swipes = useCallback((element: HTMLElement) => listenToSwipes(element, keys), [keys]);
  useChapterKeys(keys);
  useSavedPlace(story, link, player);
  usePreloadedEnding(
    player.steps.slice(index, index + 4).flatMap(({ id }) => partEndingAt(`${story.id}/${id}`) ?? [])[0],
  );
  const isProofNear = player.steps.slice(index, index + 4).some(({ proof }) => proof);
  useEffect(() => {
    if (isProofNear) LazyProofList.load(language).catch(() => undefined);
  }, [isProofNear, language]);
  useSavedTurn(
    usePlaythrough(),
    player,
    (stepId, result) => isTour(story.id) && saveAttempt(`turn/${story.id}/${stepId}`, result),
  );
  usePageTitle(pages.titles.story(story.title));
  const isChapter = story.lesson === undefined;
  // A wrong answer to a challenge links to a step of a story. If that story is already finished, the step offers a link
  // back to where the reader left off.
  const [wasFinished] = useState(() => isLastChapterStep(link.chapter, getReadingProgress().places[link.chapter]));
  // A newcomer who arrives at the first vote is offered the whole tour once it's cast.
  const [isNewcomer] = useState(
    () => link.chapter === FIRST_VOTE.chapter && link.stepId === FIRST_VOTE.stepId && !hasProgress(),
  );
  const offersTour = isNewcomer && player.steps[index - 1]?.id === FIRST_VOTE.stepId;
  const isLast = index + 1 === player.steps.length;
  const isLookedUp = wasFinished && index === wanted && !step.part && !isLast && !isEnd && !step.question;
  const [chapter, stepId = null] = chapterOfPart(player.steps, index)?.split('/') ?? [];
  const more =
    Object.hasOwn(contents, chapter) && !step.voice?.isForeign
      ? { label: texts.chapter(contents[chapter].title), address: chapterAddress({ chapter, stepId }) }
      : undefined;
  const challenges = isLast ? challengesAfter(story, reading) : [];
  const skip = afterPart?.skip && <a href={afterPart.skip.address}>{afterPart.skip.label}</a>;
  const isNarrow = layout.form === 'narrow';
  const source = step.source && <StepSource source={step.source} />;
  const [isLost] = useState(wanted < 0);
  const mayTakeOver = !isChapter || (knowsRoles(step) && step.together === undefined);
  // The sandbox states the task, so here it's only offered.
  const hasTask = mayTakeOver && step.tryIt !== undefined;
  const basics = index === 0 && reading.type === 'chapter' && !wayBack ? findPart(story.basics ?? '') : undefined;
  const skipped = story.steps.find(({ id, isAside }) => isAside && !player.steps.some((one) => one.id === id));
  const whole = skipped && chapterAddress({ ...here, stepId: skipped.id });
  return (
    <div
      className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour${endedPart?.line ? ' has-rule' : ''}${step.code ? ' has-code' : ''}`}
    >
      <StoryHeader
        story={story}
        link={here}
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
          isApart={({ id }) => partEndingAt(`${story.id}/${id}`)?.line !== undefined}
          above={endedPart?.line ? <PartRule line={endedPart.line} /> : step.code && <FailureLine step={step} />}
        >
          {endedPart && endsWithCode(endedPart) && <PartCode tour={story} part={endedPart.key} />}
          {isChapter && isLost && index === 0 && <p role="status">{pages.story.noSuchStep}</p>}
          {basics && (
            <a className="tour__offer" href={stepAddress(basics.key, LOOKUP)}>
              {texts.basics(titleOfPart(basics, language))}
            </a>
          )}
          {hasTask && (
            <Button
              className={isLast ? undefined : 'tour__offer'}
              variant="plain"
              icon={<Icon name="hand" size={18} />}
              onClick={() => {
                // The task starts where this step ends, even if its animation is still playing.
                player.goTo(index);
                takeOver();
              }}
            >
              {pages.story.tryIt}
            </Button>
          )}
          {isNarrow && !(basics || hasTask || wayBack || isLast) && source}
          {wayBack && !isLast && (
            <a className="button" href={wayBack.address}>
              {wayBack.label}
            </a>
          )}
          {offersTour && <a href={TOUR_ADDRESS}>{texts.fromTheStart}</a>}
          {isLookedUp && !wayBack && <LazyNextStepLink className="button" />}
          {endedPart && (
            <PartOffers part={endedPart} contents={contents} skip={isNarrow ? afterPart?.skip : undefined} />
          )}
          {challenges.length > 0 && (
            <ExerciseMenu
              exercises={challenges}
              from={(wayBack && link.from) ?? `${story.id}/${step.id}`}
              reading={whole ? [linkItem('whole', texts.skippedSteps, whole)] : []}
            />
          )}
        </LessonScene>
      </main>
      <footer>
        <ReaderControls player={player} autoplay={autoplay} end={end} isEnd={isEnd} hasShortcuts>
          {!isNarrow && (skip ?? (more ? <a href={more.address}>{more.label}</a> : source))}
        </ReaderControls>
      </footer>
      <ScreenReaderText announces={false} />
      <ChapterShortcuts lecture={chapterLectureAddress(here)} />
    </div>
  );
}

/** The chapter that covers a step in more depth, which is the latest one referenced so far in this part. */
const chapterOfPart = (steps: readonly Step[], index: number): string | undefined =>
  steps.slice(0, index + 1).findLast(({ chapter, part }) => chapter ?? part)?.chapter;

/** The challenges offered at the last step of a whole chapter, or after a part's extra steps. */
function challengesAfter({ id }: Story, reading: Reading): readonly string[] {
  if (reading.type === 'asides') return reading.part.afterAsides ?? [];
  const ids = reading.type === 'chapter' ? findChapter(id ?? '')?.challenges : undefined;
  return (ids ?? []).map((challenge) => `challenge/${challenge}`);
}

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
