/**
 * Shows a step of a tour, a chapter, or a custom lesson as a large picture, a caption, and any prompt for the reader.
 */
import { narratedStep } from '../../steps/turns';
import './reader.css';
import { type ComponentType, type ReactNode, useSyncExternalStore } from 'react';
import type { Sentence } from '../../engine/scenario-text';
import { EXPLANATION_TEXTS, POINTER_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { withUnbrokenNumbers } from '../../i18n/format-numbers';
import { SentenceText } from '../../steps/SentenceText';
import type { Step } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { mayWarn } from '../../steps/step-warning';
import { lazyComponent } from '../../store/loading/lazy-component';
import { MAX_WORD_LENGTH } from '../../store/stored-keys';
import { announceRef } from '../../ui/announcer';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { LiveStage, type LiveStageProps } from '../../views/LiveStage';
import { usePointing } from '../../views/usePointing';
import type { MarkSentenceProps } from '../../views/why/MarkSentence';
import { focusNext } from './ReaderControls';
import { useInvitation } from './useInvitation';
import { useSentenceInView } from './useSentenceInView';

interface LessonSceneProps extends Pick<LiveStageProps, 'view'> {
  readonly player: StepPlayer;
  readonly word: string;
  readonly onWord: (word: string) => void;
  /** Replaces the default stage. */
  readonly picture?: ReactNode;
  /** Renders the caption, for a page that explains the terms in it. */
  readonly Words?: ComponentType<{ readonly sentence: Sentence; readonly step: Step }>;
  /** Whether a step has a special layout. The captions of such steps don't affect the size of the others. */
  readonly isApart?: (step: Step) => boolean;
  /** Shown above the caption. */
  readonly above?: ReactNode;
  /** Shown below the caption. */
  readonly children?: ReactNode;
}

/** A story gets a smaller font if its widest caption is longer than this, counting a Chinese character as three. */
const SHORT_SENTENCE = 110;

const widthOf = (text: string) => text.replace(/\p{Script=Han}/gu, '  ').length;

/** The captions that a step can show: its own, along with its question, and those of its wrong answers' detours. */
const captionsOf = ({ sentence, question }: Step): string[] => [
  `${sentence.text} ${question?.sentence?.text ?? ''}`,
  ...Object.values(question?.turn?.detours ?? {}).flatMap(captionsOf),
];

const PlainWords = ({ sentence }: { readonly sentence: Sentence }) => (
  <SentenceText sentence={sentence} target="_blank" />
);

const MarkSentence = lazyComponent<MarkSentenceProps>(
  async (language) =>
    (
      await Promise.all([
        import('../../views/why/MarkSentence'),
        EXPLANATION_TEXTS.load(language),
        POINTER_TEXTS.load(language),
      ])
    )[0].MarkSentence,
  ({ usual }) => usual,
);

export function LessonScene(props: LessonSceneProps) {
  const { player, view, word, onWord, picture, Words = PlainWords, above, children } = props;
  const { app, pages } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const step = narratedStep(player.steps, position);
  const { id, sentence, question, usualWord, voice } = step;
  const captions = player.steps.flatMap((one) => (props.isApart?.(one) ? '' : captionsOf(one)));
  const longest = captions.reduce((a, b) => (widthOf(b) > widthOf(a) ? b : a));
  const isLong = longest.replace(/\p{Script=Han}/gu, '   ').length > SHORT_SENTENCE;
  // A term in bold stays as it is written, so that it can be copied and searched for.
  const spans = sentence.spans.map((span) => (span.bold ? span : { ...span, text: withUnbrokenNumbers(span.text) }));
  const goOn = () => {
    player.next();
    focusNext();
  };
  const { hint, ...handlers } = useInvitation(player, goOn);
  const [pointed, point] = usePointing(step);
  // An explanation could give away a question's answer, and it's no use in a language that the site doesn't support.
  const explains = position.goal === null && !question && hint === undefined && !voice?.isForeign;
  const entries = explains && pointed?.type === 'entries' ? pointed : undefined;
  // A listener doesn't see the red marks that tell a wrong answer's outcome from the story itself.
  const isDetour = position.turn?.detour != null && step === player.steps[position.turn.index + 1];
  // The focus moves to a question's answers when its step has played, which would cut off a screen reader midsentence.
  const isHeld = question !== undefined && position.goal !== null;
  const caption = useSentenceInView(usualWord === undefined ? id + sentence.text : id);
  const usual = <Words sentence={{ ...sentence, spans }} step={step} />;
  return (
    <div className="tour__main column" lang={voice?.language} data-playing={position.goal !== null}>
      <section className={`tour__stage${handlers.onCut ? ' is-cutting' : ''}`} aria-label={app.regions.stage}>
        {!step.hasNoCluster &&
          (picture ?? (
            <LiveStage
              player={player}
              view={(one) => ({ ...(typeof view === 'function' ? view(one) : view), pointed: entries })}
              selection={null}
              onSelect={undefined}
              onPoint={explains ? point : undefined}
              {...handlers}
            />
          ))}
      </section>
      {player.steps.some(mayWarn) && (
        <div className="tour__rules">
          <DisabledRulesNote className="tour__off" step={step} />
        </div>
      )}
      <section id="narration" ref={caption} className="tour__words" aria-label={pages.story.narration} tabIndex={-1}>
        {above}
        <p className={`tour__sentence${isLong ? ' is-long' : ''}`} data-longest={longest} ref={announceRef}>
          <span
            key={id}
            className={question?.sentence ? 'tour__preamble' : undefined}
            data-unspoken={isHeld || undefined}
          >
            {explains && pointed ? (
              <MarkSentence mark={pointed} without={step.picture?.without} usual={usual} />
            ) : (
              usual
            )}
            {question?.sentence && (
              <span className="tour__question">
                {' '}
                <PlainWords sentence={question.sentence} />
              </span>
            )}
          </span>
        </p>
        {isDetour && (
          <p className="unseen" ref={announceRef}>
            {texts.detour}
          </p>
        )}
        <div className="tour__hand">
          {usualWord !== undefined && (
            <input
              className="input"
              translate="no"
              aria-label={texts.word}
              placeholder={usualWord}
              value={word}
              maxLength={MAX_WORD_LENGTH}
              autoComplete="off"
              enterKeyHint="send"
              onChange={({ target }) => onWord(target.value)}
              // This isn't a form, because a sandboxed frame may not be allowed to submit one.
              onKeyDown={(event) => {
                if (event.key !== 'Enter' || event.nativeEvent.isComposing) return;
                event.preventDefault();
                goOn();
              }}
            />
          )}
          {hint !== undefined && !voice?.isForeign && <p role="status">{hint}</p>}
          {children}
        </div>
      </section>
    </div>
  );
}
