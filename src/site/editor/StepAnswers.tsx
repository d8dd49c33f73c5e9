/** The questions about the logs at the editor's selected step. */
import { useMemo } from 'react';
import { LogQuestions } from '../../activities/editor/LogQuestions';
import { type PreviewStep, type ScenarioPreview, tableAtStep } from '../../activities/editor/preview';
import { impossibilityIn, useLogAnswers, useStoryAnswers } from '../../activities/editor/useLogAnswers';
import { hasCutLink } from '../../engine/log-questions';
import { isImpossibleRow, type ScenarioError } from '../../engine/scenario-text';
import { frameAt } from '../../engine/trace/frame-at';
import type { StepSubject } from '../../engine/trace/step-subject';
import { ANSWER_TEXTS, EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { traceOfStep } from '../../steps/step-stage';

/**
 * The scene's own logs are always checked, because the picture has to say if Raft can't reach them. Empty logs don't
 * need the search, or the large worker that runs it.
 */
export function useStepAnswers(preview: ScenarioPreview, step: PreviewStep, isOpen: boolean) {
  const opening = preview.steps.find(({ scene }) => scene === step.scene) ?? preview.steps[0];
  const typed = useMemo(() => tableAtStep(opening), [opening]);
  const asked = useMemo(() => tableAtStep(step), [step]);
  const isWanted = typeof typed !== 'string' && (isOpen || typed.rows.some(({ log }) => log.length > 0));
  const typedSearch = useLogAnswers(isWanted ? typed : null);
  const later = !isOpen || typeof asked === 'string' || asked === typed ? null : asked;
  const laterSearch = useStoryAnswers(later, step.run, step.time, typedSearch);
  const isTyped = asked === typed;
  return { asked, isTyped, search: isTyped ? typedSearch : laterSearch, impossible: impossibilityIn(typedSearch) };
}

interface StepAnswersProps extends Pick<ReturnType<typeof useStepAnswers>, 'asked' | 'search'> {
  readonly step: PreviewStep;
  readonly onPoint: (subject: StepSubject | undefined) => void;
  readonly onPlay: (text: string) => void;
}

export function StepAnswers({ step, asked, search, onPoint, onPlay }: StepAnswersProps) {
  const answers = useTexts(ANSWER_TEXTS);
  const isCut = useMemo(() => hasCutLink(frameAt(traceOfStep(step), step.time)), [step]);
  if (typeof asked === 'string') return <p className="quiet">{answers.notApplicable[asked]}</p>;
  if (search === null) return null;
  return (
    <div className="stack">
      {isCut ? <p>{answers.cutsIgnored}</p> : null}
      <LogQuestions table={asked} search={search} onPoint={onPoint} onPlay={onPlay} />
    </div>
  );
}

/** Takes the place of the answers while an error leaves the text with no picture of its own. */
export function OutdatedAnswers({ fault }: { readonly fault: ScenarioError | null }) {
  const [words, answers, errors] = [useTexts(EDITOR_TEXTS), useTexts(ANSWER_TEXTS), useTexts(SCENARIO_ERROR_TEXTS)];
  return (
    <div className="stack">
      {fault !== null && isImpossibleRow(fault) ? (
        <p>
          <b>{answers.questions.possible}</b> {answers.impossibleRow(errors.problem(fault))}
        </p>
      ) : null}
      <p className="quiet">{words.answers.outdated}</p>
    </div>
  );
}
