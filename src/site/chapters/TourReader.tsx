/** The tour: one large picture, one sentence below it, and one way on. */
import './tour.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { usePageTitle } from '../../player/layout/document-hooks';
import { PageHeading } from '../../player/layout/PageHeading';
import { ScreenReaderText } from '../../player/screen-reader/ScreenReaderText';
import { readingTimeOf } from '../../player/steps/pacing';
import { StepProgress } from '../../player/steps/StepProgress';
import { toldStepIndex } from '../../player/steps/step-player';
import { Button, Icon, IconButton } from '../../ui';
import { PageHeader } from '../shell/PageHeader';
import { ChapterPrediction } from './ChapterPrediction';
import { ChapterShortcuts } from './ChapterShortcuts';
import { listenToSwipes, useChapterKeys } from './chapter-keys-and-swipes';
import {
  type ChapterReaderProps,
  type PlayedChapterProps,
  usePlayedChapter,
  usePositionInAddress,
  useStoryActions,
} from './chapter-reading';
import { TourMenu } from './TourMenu';
import { TourStage } from './TourStage';
import { MAX_WORD_LENGTH, useReadersWord, withWord } from './tour-word';

/** A reader who only watches gets this long to make a prediction, in real milliseconds. */
const GUESSING_MS = 3000;

export function TourReader(props: ChapterReaderProps) {
  const played = usePlayedChapter(props);
  return played && <PlayedTour {...props} {...played} />;
}

function PlayedTour({ className, chapter, captions: usual, contents, positions, wanted, player }: PlayedChapterProps) {
  const { pages } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const { title } = contents[chapter.id];
  const [word, setWord] = useReadersWord();
  const captions = useMemo(() => withWord(usual, word), [usual, word]);
  const state = usePositionInAddress(chapter, player, wanted);
  const index = toldStepIndex(state);
  const { cue, act } = positions[index];
  const { say, term, next = pages.story.next, predict } = captions.cues[cue.id];
  const keys = useStoryActions(chapter, captions.words, player, positions[state.index], positions);
  const isLast = index + 1 === positions.length;
  const [isPlaying, setPlaying] = useState(false);
  const [isMiscut, setMiscut] = useState(false);
  const invites = state.goal === null ? cue.invites : undefined;
  const asksForWord = index === positions.findIndex((one) => one.cue.invites === 'write');
  const pause = readingTimeOf(say) + (predict ? GUESSING_MS : 0);
  useChapterKeys(keys);
  usePageTitle(pages.titles.story(title));
  // A finger that draws the cut does not swipe.
  const swipes = useCallback(
    (element: HTMLElement) => (invites === 'cut' ? undefined : listenToSwipes(element, keys)),
    [keys, invites],
  );
  useEffect(() => {
    if (!isPlaying || state.goal !== null) return;
    const timer = setTimeout(isLast ? () => setPlaying(false) : player.next, pause);
    return () => clearTimeout(timer);
  }, [isPlaying, isLast, state, pause, player]);

  return (
    <div className={`${className} tour`}>
      <PageHeader page="story" content="narration" title={<span>{title}</span>} />
      <main className="tour__main" ref={swipes}>
        <PageHeading className="unseen">{title}</PageHeading>
        <TourStage {...{ player, invites }} words={captions.words} onMiscut={() => setMiscut(true)} />
        <section id="narration" className="tour__words" aria-label={pages.story.narration} tabIndex={-1}>
          <p className="tour__sentence" aria-live="polite" aria-atomic="true">
            <Sentence text={say} term={term} />
            {predict && <span className="unseen"> {predict.question}</span>}
          </p>
          <div className="tour__hand">
            <ChapterPrediction {...{ chapter, positions, captions, player }} />
            {asksForWord && (
              <form
                onSubmit={(event) => {
                  event.preventDefault();
                  player.next();
                }}
              >
                <input
                  className="input"
                  aria-label={texts.word}
                  placeholder={usual.words?.tea}
                  value={word}
                  maxLength={MAX_WORD_LENGTH}
                  autoComplete="off"
                  enterKeyHint="send"
                  onFocus={() => setPlaying(false)}
                  onChange={({ target }) => setWord(target.value)}
                />
              </form>
            )}
            {invites === 'crash' && <p>{texts.clickLeader}</p>}
            {invites === 'cut' && <p role="status">{isMiscut ? texts.cutAgain : texts.drawCut}</p>}
            {isLast && (
              <Button icon={<Icon name="hand" size={18} />} onClick={() => keys.takeOver()}>
                {texts.breakIt}
              </Button>
            )}
          </div>
        </section>
      </main>
      <footer className="tour__foot">
        <fieldset className="tour__controls" aria-label={pages.story.controls}>
          <div>
            <IconButton
              icon={<Icon name={isPlaying ? 'pause' : 'play'} />}
              label={isPlaying ? texts.pause : texts.play}
              tip="above-start"
              disabled={isLast}
              onClick={() => {
                if (!isPlaying && state.goal === null) player.next();
                setPlaying(!isPlaying);
              }}
            />
            <IconButton
              icon={<Icon name="previous" />}
              label={pages.story.back}
              tip="above"
              disabled={index === 0}
              onClick={() => {
                setPlaying(false);
                keys.back();
              }}
            />
          </div>
          <Button variant="primary" className="controls__next" onClick={keys.next}>
            {next}
          </Button>
          <div>
            <IconButton
              icon={<Icon name="again" />}
              label={pages.story.again}
              tip="above"
              disabled={index === 0}
              onClick={player.again}
            />
            <TourMenu {...{ act, captions }} cue={cue.id} onTakeOver={() => keys.takeOver()} />
          </div>
        </fieldset>
        <StepProgress
          titles={positions.map(({ cue: { part } }) => part && captions.parts[part])}
          index={index}
          onGo={player.goTo}
        />
      </footer>
      <ScreenReaderText announces={false} />
      <ChapterShortcuts lecture={`#lecture=${chapter.id}&cue=${cue.id}`} />
    </div>
  );
}

function Sentence({ text, term }: { readonly text: string; readonly term?: string }) {
  const at = term === undefined ? -1 : text.lastIndexOf(term);
  if (term === undefined || at < 0) return text;
  return (
    <>
      {text.slice(0, at)}
      <strong>{term}</strong>
      {text.slice(at + term.length)}
    </>
  );
}
