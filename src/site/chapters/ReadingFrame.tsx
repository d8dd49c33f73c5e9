/** The header, picture, caption, and controls that every kind of reading shares. */
import { type ComponentProps, type ReactNode, useCallback, useEffect, useMemo } from 'react';
import { LessonScene } from '../../activities/reader/LessonScene';
import { ReaderControls, useAutoplay } from '../../activities/reader/ReaderControls';
import { pressNext } from '../../steps/step-player';
import { navigate } from '../../store/address/url-writer';
import { chapterAddress, chapterLectureAddress } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { LazyProofList } from '../../views/proof/lazy-proof-list';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { ChapterShortcuts } from './ChapterShortcuts';
import { listenToSwipes, useChapterKeys } from './chapter-keys-and-swipes';
import { TourWords } from './chapter-parts';
import { StoryHeader } from './StoryHeader';
import type { WayOn } from './story-end';
import type { Reader } from './useReader';

interface ReadingFrameProps
  extends Pick<ComponentProps<typeof LessonScene>, 'picture' | 'Words' | 'isApart' | 'above' | 'children'> {
  readonly reader: Reader;
  /** Where the primary button leads after the last step. Without it, the story starts over. */
  readonly wayOn: WayOn | undefined;
  /** Whether the primary button leads there from this step already. */
  readonly isEnd?: boolean;
  readonly mayTakeOver?: boolean;
  /** Shown beside the controls, unless the screen is narrow. It defaults to the link to a related chapter. */
  readonly footnote?: ReactNode;
  readonly className?: string | undefined;
}

export function ReadingFrame(props: ReadingFrameProps) {
  const { reader, wayOn, isEnd = false, mayTakeOver = true, footnote, className = '', ...scene } = props;
  const { story, link, player, index, step, word, onWord } = reader;
  const { language, pages, texts } = reader.words;
  const layout = usePageLayout();
  const autoplay = useAutoplay(player);
  const here = { ...link, stepId: story.id === null ? step.id : (step.standsAt ?? step.id), from: undefined };
  const address = wayOn?.address;
  const leave = useCallback(() => (address === undefined ? player.goTo(0) : navigate(address)), [address, player]);
  const end = { label: wayOn?.label ?? (step.voice?.isForeign ? '↺' : texts.startAgain), go: leave };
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
  const isProofNear = player.steps.slice(index, index + 4).some(({ proof }) => proof);
  useEffect(() => {
    if (isProofNear) LazyProofList.load(language).catch(() => undefined);
  }, [isProofNear, language]);
  usePageTitle(pages.titles.story(story.title));
  const more = relatedChapterOf(reader);
  return (
    <div className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour ${className}`}>
      <StoryHeader
        story={story}
        link={here}
        player={player}
        autoplay={autoplay}
        more={more}
        onTakeOver={mayTakeOver ? () => reader.takeOver() : null}
      />
      <main ref={swipes}>
        <PageHeading className="unseen">{story.title}</PageHeading>
        <LessonScene
          player={player}
          word={word}
          onWord={onWord}
          Words={step.voice?.isForeign ? undefined : TourWords}
          {...scene}
        />
      </main>
      <footer>
        <ReaderControls player={player} autoplay={autoplay} end={end} isEnd={isEnd} hasShortcuts>
          {layout.form !== 'narrow' && (footnote ?? (more && <a href={more.address}>{more.label}</a>))}
        </ReaderControls>
      </footer>
      <ScreenReaderText announces={false} />
      <ChapterShortcuts lecture={chapterLectureAddress(here)} />
    </div>
  );
}

/** The chapter that covers a step in more depth, which is the latest one referenced so far in this part. */
function relatedChapterOf({ player, index, step, words: { contents, texts } }: Reader): WayOn | undefined {
  const place = player.steps.slice(0, index + 1).findLast(({ chapter, part }) => chapter ?? part)?.chapter;
  const [chapter, stepId = null] = place?.split('/') ?? [];
  if (!Object.hasOwn(contents, chapter) || step.voice?.isForeign) return undefined;
  return { label: texts.chapter(contents[chapter].title), address: chapterAddress({ chapter, stepId }) };
}
