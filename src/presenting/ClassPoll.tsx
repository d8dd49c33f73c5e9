/** Polls the class on a lecture's question, by phone or by a show of hands, and shows the results. */
import './class-poll.css';
import { useEffect, useRef, useState } from 'react';
import { CLASS_POLL_TEXTS, type ClassPollTexts, useTexts } from '../i18n';
import { isTurnAt } from '../steps/turns';
import { LoadBoundary } from '../store/loading/LoadBoundary';
import { Button, Icon, onSingleClick } from '../ui';
import { useEventListener } from '../ui/useEventListener';
import { classPollStateOf } from './class-poll-state';
import { useLectureSession, useLectureState, useNarratedSlideStep } from './lecture-hooks';
import { type ClassPollQuestion, pollBarLengths, verdictOn } from './poll';
import { SlideLines } from './SlideWords';
import type { PollTally } from './sync/class-messages';
import { changeSitting, displayUrl, useLecturerState } from './sync/lecturer-client';

interface ClassPollProps {
  readonly poll: ClassPollQuestion;
  /** The slide's default lines, shown until there are results to display. */
  readonly lines: readonly string[];
  /** Whether the answer has been revealed, so that the bars mark it. */
  readonly isRevealed: boolean;
  /** The index of the wrong option whose outcome is on the stage. */
  readonly played?: number;
}

/** The poll's texts. The audience sees them, so a lesson's own labels replace them. */
function usePollWords(): ClassPollTexts {
  const words = useTexts(CLASS_POLL_TEXTS);
  const { labels = {}, isForeign = false } = useNarratedSlideStep().voice ?? {};
  const { ask = words.ask, hands = words.hands, results: show = words.show } = labels;
  const played = (choice: string) => `✕ ${choice}`;
  const signs = {
    again: `↻ ${ask}`,
    chose: played,
    tied: played,
    tried: played,
    partial: '⚠',
    noAnswers: '∅',
    takenBack: (choice: string) => `↶ ${choice}`,
    vote: (round: number) => `${round}.`,
    answered: (count: number, all: number) => `${count} / ${all}`,
  };
  return { ...words, ask, hands, show, ...(isForeign && signs) };
}

/** Shows the options, or the results once the class has voted. */
export const ClassPoll = (props: ClassPollProps) => (
  <LoadBoundary fallback={() => <SlideLines lines={props.lines} />}>
    <ClassPollContent {...props} />
  </LoadBoundary>
);

function useVotes(poll: ClassPollQuestion) {
  const desk = useLecturerState();
  const { place } = useLectureState();
  return { desk, place, isReachable: desk?.outage === null, ...classPollStateOf(poll, useLectureSession(), desk) };
}

function ClassPollContent({ poll, lines, isRevealed, played }: ClassPollProps) {
  const words = usePollWords();
  const { place, phase, rounds, isPartial, isEarlier, isReachable, answered } = useVotes(poll);
  const { index, goal, turn } = place;
  const { choices } = poll.parts[0];
  // An earlier class's wrong choice would give the answer away.
  const wrong = played ?? (turn?.index === index && !isEarlier ? turn.detour : null);
  const isPlaying = goal !== null && goal > index;
  const say = (option: number) => {
    const verdict =
      played === undefined && !isPlaying ? 'takenBack' : verdictOn(option, rounds.at(-1)?.[0] ?? [], isPartial);
    return words[verdict](choices[option].replace(/^[A-Z]\. /, ''));
  };
  const hasBars = rounds.length > 0 && (isRevealed || !phase.isOpen);
  const isUnanswered = isReachable && phase.round > 0 && !phase.isOpen && !phase.isByHand && answered === 0;
  return (
    <>
      {hasBars && <Bars poll={poll} rounds={rounds} isRevealed={isRevealed} wrong={wrong} words={words} />}
      {hasBars && isPartial && <p className="class-poll__partial">{words.partial}</p>}
      {!hasBars && played === undefined && <SlideLines lines={lines} />}
      {isUnanswered && !isRevealed && wrong === null && <p className="class-poll__partial">{words.noAnswers}</p>}
      {wrong !== null && <p className="class-poll__choice">{say(wrong)}</p>}
    </>
  );
}

/** The buttons to ask the class, on the slide or in the presenter window. */
export const AskClassButtons = ({ poll }: { readonly poll: ClassPollQuestion }) => (
  <LoadBoundary fallback={(failure) => failure}>
    <AskContent poll={poll} />
  </LoadBoundary>
);

function AskContent({ poll }: { readonly poll: ClassPollQuestion }) {
  const words = usePollWords();
  const {
    desk,
    isReachable,
    phase,
    answered,
    phones,
    isByPhone,
    isEarlier,
    isPartial,
    rounds,
    departed,
    isInDoubt,
    ask,
    askNewClass,
    close,
    countHands,
  } = useVotes(poll);
  const { hasPresenter } = useLectureState();
  const [isCounting, setCounting] = useState(false);
  const isOpen = isReachable && phase.isOpen;
  const count = (tally: PollTally | null) => {
    if (tally !== null) countHands(tally);
    setCounting(false);
  };
  if (isCounting) return <HandCountForm poll={poll} words={words} onDone={count} />;
  // The students shouldn't watch this being decided if the instructor has a window of their own.
  const offer = (text: string, isNeeded: boolean) =>
    hasPresenter ? null : (
      <div className={`class-poll__acts class-poll__offer wrap${isNeeded ? ' is-needed' : ''}`}>
        <p className="class-poll__earlier">{text}</p>
        <Button variant={isEarlier ? 'primary' : 'outline'} onClick={onSingleClick(askNewClass)}>
          {words.earlier.startNew}
        </Button>
        <Button onClick={onSingleClick(() => changeSitting('continue').catch(() => undefined))}>
          {isEarlier ? words.earlier.resume : words.earlier.same}
        </Button>
      </div>
    );
  if (isEarlier && desk?.outage === null) return offer(words.earlier.onSlide(desk.sitting.answers), true);
  const buttons = (
    <div className={`class-poll__acts wrap${isPartial || (phase.isOpen && !isReachable) ? ' is-needed' : ''}`}>
      {isOpen ? (
        <>
          <output>{words.answered(answered, phones)}</output>
          <Button onClick={onSingleClick(close)}>{words.show}</Button>
          {desk === null ? null : <span className="class-poll__address">{displayUrl(desk.address)}</span>}
        </>
      ) : (
        <>
          {!isReachable ? null : (
            <Button variant={rounds.length === 0 ? 'primary' : 'outline'} onClick={onSingleClick(ask)}>
              {isByPhone ? words.again : words.ask}
            </Button>
          )}
          {phase.isOpen && answered > 0 && <Button onClick={onSingleClick(close)}>{words.show}</Button>}
          {isByPhone && isReachable && !isPartial ? null : (
            <Button onClick={() => setCounting(true)}>
              {rounds.length === 0 || desk !== null ? words.hands : words.again}
            </Button>
          )}
          <PlayOptionButtons poll={poll} words={words} />
        </>
      )}
    </div>
  );
  return (
    <>
      {isReachable && departed > 0 && offer(words.earlier.departed(departed, isInDoubt), isInDoubt)}
      {buttons}
    </>
  );
}

/**
 * Buttons that play the outcome of each option, if the question has outcomes, for an audience that calls out its
 * choice.
 */
function PlayOptionButtons({ poll, words }: Pick<BarsProps, 'poll' | 'words'>) {
  const session = useLectureSession();
  const { place, improvised } = useLectureState();
  if (improvised || !isTurnAt(session.plan.steps, place.index)) return null;
  return poll.parts[0].choices.map((choice, i) => (
    <Button
      key={choice}
      variant="plain"
      aria-label={words.play(choice)}
      onClick={onSingleClick(() => session.choose(i))}
    >
      <Icon name="play" size={16} />
      {choice[0]}
    </Button>
  ));
}

/** More choices than this leave little room for the logs. */
const CHOICES_MOST = 7;

const longOf = ({ parts }: ClassPollQuestion): string =>
  parts.flatMap(({ choices }) => choices).length > CHOICES_MOST ? ' is-long' : '';

interface BarsProps extends Pick<ClassPollProps, 'poll' | 'isRevealed'> {
  readonly rounds: readonly PollTally[];
  /** The index of the wrong option whose outcome has been played, or null. */
  readonly wrong: number | null;
  readonly words: ClassPollTexts;
}

/** A bar chart of the votes. If there were several rounds, the last two are shown side by side. */
function Bars({ poll, rounds, isRevealed, wrong, words }: BarsProps) {
  const shown = rounds.slice(-2);
  return (
    <div className={`class-poll__bars${longOf(poll)}`}>
      {poll.parts.map(({ label, choices, answer }, part) => (
        <table key={label}>
          <caption>{label}</caption>
          {shown.length < 2 ? null : (
            <thead>
              <tr>
                <td />
                {shown.map((_, i) => {
                  const round = rounds.length - shown.length + i + 1;
                  return (
                    <th key={round} scope="col">
                      {words.vote(round)}
                    </th>
                  );
                })}
              </tr>
            </thead>
          )}
          <tbody>
            {choices.map((choice, place) => (
              <tr
                key={choice}
                className={isRevealed && answer.includes(place) ? 'is-right' : place === wrong ? 'is-wrong' : undefined}
              >
                <th scope="row">
                  {choice}
                  {isRevealed && answer.includes(place) ? <span className="unseen"> {words.right}</span> : null}
                </th>
                {pollBarLengths(shown.map((tally) => tally[part])).map((bars, round) => (
                  // biome-ignore lint/suspicious/noArrayIndexKey: rounds keep their order.
                  <td key={round}>
                    <span className="class-poll__bar">
                      <span style={{ width: `${80 * bars[place]}%` }} />
                      {shown[round][part][place]}
                    </span>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </div>
  );
}

interface HandCountFormProps extends Pick<BarsProps, 'poll' | 'words'> {
  /** Called with null if the instructor backs out or counts no hands. */
  readonly onDone: (tally: PollTally | null) => void;
}

/** A form in which the instructor types the results of a show of hands, which works without a network. */
function HandCountForm({ poll, words, onDone }: HandCountFormProps) {
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector('input')?.focus(), []);
  // The remote's keys go to the form wherever the focus is, because leaving the slide would lose the numbers.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'PageDown') form.current?.requestSubmit();
    else if (event.key === 'PageUp' || event.key === 'Escape') onDone(null);
    else return;
    event.preventDefault();
  };
  useEventListener('document', 'keydown', onKeyDown, { capture: true });
  return (
    <form
      ref={form}
      className={`class-poll__hands wrap${longOf(poll)}`}
      onSubmit={(event) => {
        event.preventDefault();
        const fields = new FormData(event.currentTarget);
        const tally = poll.parts.map(({ choices }, part) =>
          choices.map((_, place) => Number(fields.get(`${part}.${place}`))),
        );
        onDone(tally.flat().some((hands) => hands > 0) ? tally : null);
      }}
    >
      {poll.parts.map(({ label, choices }, part) => (
        <fieldset key={label}>
          <legend>{label}</legend>
          {choices.map((choice, place) => (
            <label key={choice}>
              <input
                className="input"
                type="number"
                name={`${part}.${place}`}
                aria-label={words.handsFor(choice)}
                min={0}
                max={9999}
                placeholder="0"
              />
              {choice}
            </label>
          ))}
        </fieldset>
      ))}
      <Button type="submit" variant="primary">
        {words.show}
      </Button>
    </form>
  );
}
