import type { ChallengeInstance, ChallengeQuestionPart } from '../../content/challenges';
import type { RunSegment } from '../../content/challenges/challenge-builders';
import { entriesBetween } from '../../engine/raft/log';
import type { Frame } from '../../engine/trace/frame-types';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { Button, Icon, IconButton, onSingleClick } from '../../ui';
import { Marked } from '../exercise/ExerciseFrame';
import { AnswerChoiceContent } from './AnswerChoiceContent';
import type { ChallengeTextFormatter } from './challenge-text-formatter';

/** Whether the reader thinks that each log is possible, keyed by the choice's index. */
export type Judgments = Readonly<Record<number, boolean>>;

interface LogsToJudgeProps {
  readonly part: ChallengeQuestionPart;
  readonly facts: ChallengeInstance['facts'];
  /** The cluster that the question is about. */
  readonly frame: Frame;
  readonly wording: ChallengeTextFormatter;
  readonly judged: Judgments;
  /** Null while the reader can't answer, such as after they've answered or the poll has closed. */
  readonly onJudge: ((judged: Judgments) => void) | null;
  /** Null until the answer has been revealed. */
  readonly onWatch: ((stretch: RunSegment) => void) | null;
}

/**
 * The picture for a question about which logs are possible. The logs are lined up below the leader's, if there is one.
 */
export function LogsToJudge({ part, facts, frame, wording, judged, onJudge, onWatch }: LogsToJudgeProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const leaders = frame.servers.filter(({ role }) => role === 'leader');
  const whose = 'follower' in facts ? wording.fill('{follower}?') : '';
  return (
    <table className="judged">
      <tbody>
        {leaders.map(({ name, log }) => {
          const terms = entriesBetween(log, 1, log.index).map(({ term }) => term);
          return (
            <tr key={name} className="is-given">
              <th scope="row">{name}</th>
              <td colSpan={2}>
                <AnswerChoiceContent choice={{ type: 'log', terms, made: null }} wording={wording} />
              </td>
            </tr>
          );
        })}
        {part.choices.map((choice, place) => {
          const isPossible = part.answer.includes(place);
          const made = choice.type === 'log' ? choice.made : null;
          const said = wording.choice(choice);
          return (
            <tr key={said}>
              <td>{whose}</td>
              <th scope="row">
                <AnswerChoiceContent choice={choice} wording={wording} />
              </th>
              {onWatch === null ? (
                <td className="judged__answer">
                  {[true, false].map((isYes) => (
                    <Button
                      key={String(isYes)}
                      aria-pressed={judged[place] === isYes}
                      disabled={onJudge === null}
                      onClick={onSingleClick(() => onJudge?.({ ...judged, [place]: isYes }))}
                    >
                      {isYes ? contents.choices.yes : contents.choices.no}
                    </Button>
                  ))}
                </td>
              ) : (
                <td className="judged__answer">
                  <Marked isRight={judged[place] !== !isPossible}>
                    {judged[place] === !isPossible && (
                      <span className="unseen">{contents.said(contents.choices[isPossible ? 'no' : 'yes'])} </span>
                    )}
                    {isPossible ? contents.possible : contents.impossible}
                  </Marked>
                  {made && (
                    <IconButton
                      tip="above-end"
                      label={contents.watch(said)}
                      icon={<Icon name="play" size={13} />}
                      onClick={() => onWatch(made)}
                    />
                  )}
                </td>
              )}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
