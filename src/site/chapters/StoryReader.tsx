/** The page that shows a tour, a chapter, or a user-written lesson. */
import { useLayoutEffect, useMemo, useState } from 'react';
import { LAZY_COMPARISONS } from '../../activities/chapter/lazy-pictures';
import { resumedTurn } from '../../activities/reader/saved-turn';
import { hashText } from '../../engine/utils';
import { type Language, TOUR_TEXTS, useTexts } from '../../i18n';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../picture/texts/protocol-text-adapter';
import { PlaythroughContext } from '../../steps/playthrough';
import { type Story, stepsWithWord } from '../../steps/step';
import { createStepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { storePlayback } from '../../store/playback/store-playback';
import { storedWord, storeWord } from '../../store/stored-keys';
import { PickWayContext } from '../../views/proof/lazy-proof-list';
import { usePagePlaythrough } from '../activity/page-playthrough';
import { ChapterReading } from './ChapterReading';
import { LessonReading } from './LessonReading';
import { type Reading, readingOf, stepsToRead } from './reading';
import { AsideReading, TourReading } from './TourReading';
import { usePickWay, useStepsInPickedOrder } from './useProofOrder';
import { indexOfLink, type ReadingProps } from './useReader';

type StoryReaderProps = Pick<ReadingProps, 'story' | 'link' | 'contents'>;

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

/** Each kind of reading supplies its own links and offers around the shared `ReadingFrame`. */
function PlayedStory({ reading, ...props }: ReadingProps & { readonly reading: Reading }) {
  switch (reading.type) {
    case 'own':
      return <LessonReading {...props} />;
    case 'course':
    case 'whole-tour':
      return <TourReading {...props} />;
    case 'asides':
      return <AsideReading {...props} part={reading.part} />;
    case 'chapter':
    case 'deeper':
      return <ChapterReading {...props} isExcerpt={reading.type === 'deeper'} />;
  }
}
