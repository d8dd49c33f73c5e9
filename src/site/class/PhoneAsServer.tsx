/** A phone's view during a role-play, in which the student's group plays one server of the cluster on the projector. */
import '../../activities/level/level.css';
import { useMemo, useState } from 'react';
import { LastLevelDecision, LevelDecisionPrompt } from '../../activities/level/ClassDecision';
import { decisionAnswerText, decisionPromptContent } from '../../activities/level/decision-texts';
import type { JudgedLevelDecision } from '../../content/levels/judge-decisions';
import type { Run } from '../../engine/sim';
import { CLASS_POLL_TEXTS, LEVEL_TEXTS, useTexts } from '../../i18n';
import type { ActivePollQuestion, PhoneDisplayState, PollBallot } from '../../presenting/sync/class-messages';
import { Button } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { nextDecisionForServers } from './class-role-play';
import { PhoneStage, useProjectedRunState } from './PhoneStage';

export interface PhoneAsServerProps {
  readonly steering: PhoneDisplayState;
  /** The server that this phone plays, or 0 if it has none. */
  readonly server: number;
  /** The text shown while an answer is undelivered; null if there's no answer or it has arrived. */
  readonly undelivered: string | null;
  /** This phone's answer, which survives a reload. Null until the student answers. */
  readonly given: PollBallot | null;
  readonly onServer: (server: number) => void;
  readonly onAnswer: (ballot: PollBallot) => void;
}

export function PhoneAsServer({ steering, server, undelivered, given, onServer, onAnswer }: PhoneAsServerProps) {
  const { groups: words } = useTexts(CLASS_POLL_TEXTS);
  const { common } = useTexts();
  const levels = useTexts(LEVEL_TEXTS);
  const { question, look, groups = 0 } = steering;
  const shown = useProjectedRunState(look);
  const [last, setLast] = useState<JudgedLevelDecision | null>(null);
  if (server === 0 || server > groups) {
    return (
      <fieldset className="class__groups wrap">
        <legend>{words.choose}</legend>
        {Array.from({ length: groups }, (_, i) => i + 1).map((id) => (
          <Button key={id} onClick={() => onServer(id)}>
            {common.server(id)}
          </Button>
        ))}
      </fieldset>
    );
  }
  return (
    <>
      <p className="class__you">
        {words.you(server)} <Button onClick={() => onServer(0)}>{words.other}</Button>
      </p>
      {question?.server === server && shown !== null && shown.address === look ? (
        <Decision
          key={question.id}
          question={question}
          shown={shown}
          undelivered={undelivered}
          given={given?.[0][0] ?? null}
          onDecide={(made, place) => {
            setLast(made);
            onAnswer([[place]]);
          }}
        />
      ) : (
        <div className="class__decision">
          {/* The rest of the group may have decided otherwise, so this names the answer and not what the server did. */}
          {last && (
            <LastLevelDecision {...last} text={words.answered(decisionAnswerText(last.due, last.answer, levels))} />
          )}
          <p role="status">{question?.server === undefined ? words.wait : words.upTo(question.server)}</p>
        </div>
      )}
      {look === null ? null : <PhoneStage you={server || undefined} />}
    </>
  );
}

interface DecisionProps extends Pick<PhoneAsServerProps, 'undelivered'> {
  readonly question: ActivePollQuestion;
  readonly shown: NonNullable<ReturnType<typeof useProjectedRunState>>;
  readonly given: number | null;
  readonly onDecide: (made: JudgedLevelDecision, place: number) => void;
}

/** The decision that is pending on the projector, recomputed from the same run. */
function Decision({ question: { server = 0, parts }, shown, undelivered, given, onDecide }: DecisionProps) {
  const texts = useTexts();
  const levels = useTexts(LEVEL_TEXTS);
  const { groups } = useTexts(CLASS_POLL_TEXTS);
  const due = useMemo(() => nextDecisionForServers(shown.run as Run, shown.time, [server]), [shown, server]);
  if (due === null || due.choices.length !== parts[0]) return null;
  return (
    <section className="class__decision">
      <PageHeading>{decisionPromptContent(due, levels, texts).question}</PageHeading>
      <LevelDecisionPrompt
        due={due}
        given={given}
        onDecide={(choice) => {
          const place = (due.choices as readonly unknown[]).indexOf(choice);
          onDecide({ due, answer: choice, isRight: choice === due.raftAnswer.answer }, place);
        }}
      />
      <p role="status">{given === null ? null : (undelivered ?? groups.sent)}</p>
    </section>
  );
}
