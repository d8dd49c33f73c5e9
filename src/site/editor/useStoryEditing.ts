/** What the picture can do to the selected step of a story. Every edit is a new text. */
import { useMemo } from 'react';
import { linesOfMoveAt } from '../../activities/editor/move-lines';
import type { PreviewStep, ScenarioPreview } from '../../activities/editor/preview';
import {
  draftAt,
  isMarked,
  type StoryEdit,
  stepInText,
  typedCaptionAt,
  withCaption,
  withoutStep,
  withStepAfter,
  withStepCutShort,
  withStepJoined,
} from '../../activities/editor/story-edits';
import { linesOf, type ScenarioError } from '../../engine/scenario-text';
import { isAnswer } from '../../engine/scenario-text/compile/line-ends';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import type { Action } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { DRAFT_TEXTS, EDITOR_TEXTS, useTexts } from '../../i18n';
import { traceOfStep } from '../../steps/step-stage';

interface StoryEditingOptions {
  readonly text: string;
  readonly preview: ScenarioPreview;
  /** Null while the picture isn't of a step in the text, as during the proof of an answer. */
  readonly step: PreviewStep | null;
  readonly fault: ScenarioError | null;
  /** @param isMove whether the edit adds a move, which is then played */
  readonly onEdit: (edit: StoryEdit, isMove?: boolean) => void;
  readonly onRefused: (error: ScenarioError) => void;
}

export type StoryEditing = NonNullable<ReturnType<typeof useStoryEditing>>;

/** Null if the step can't be edited in the picture. Each operation is undefined where it doesn't apply. */
export function useStoryEditing({ text, preview, step, fault, onEdit, onRefused }: StoryEditingOptions) {
  const texts = useTexts(DRAFT_TEXTS);
  const { skip } = useTexts(EDITOR_TEXTS);
  const found = useMemo(() => {
    const selected = step && { text, preview, texts, sceneLine: step.scene.line, line: step.line };
    const place = selected && stepInText(selected);
    if (!step || !selected || !place) return null;
    const trace = traceOfStep(step);
    const from = step.scene.steps.find(({ line }) => line === step.line)?.from ?? step.time;
    const replies = transitionsBetween(trace as RaftTrace, from, step.time).flatMap(({ kind, flight }) =>
      kind === 'deliver' && flight && isAnswer(flight.packet) ? flight.packet.type : [],
    );
    return { selected, place, trace, frame: frameAt(trace, step.time), replies, step };
  }, [text, preview, step, texts]);
  if (found === null) return null;
  const { selected, place, trace, frame, replies } = found;
  const { line } = selected;
  const { step: parsed, previous } = place;
  const isQuestion = (one: typeof parsed) => Boolean(one?.options || one?.prediction);
  const hasFault = fault !== null && fault.line <= place.last;
  const linesFor = (actions: readonly Action[]) => linesOfMoveAt(trace, frame, actions, spellingOf(texts.language));
  const makeMove = (actions: readonly Action[]) => {
    const edited = withStepAfter(selected, place, linesFor(actions));
    if (edited.ok) onEdit(edited.value, true);
    else onRefused(edited.error);
  };
  const canLose = (isIt: (type: string) => boolean) =>
    !hasFault && replies.some(isIt) && parsed?.instructions.some(({ instruction }) => 'lost' in instruction);
  const lose = (suffixes: Parameters<typeof withStepCutShort>[2]) => () =>
    parsed && onEdit(withStepCutShort(selected, parsed, suffixes), true);
  const ofStep = <Value>(make: (line: number) => Value, isPossible = true) =>
    line !== null && isPossible ? make(line) : undefined;
  return {
    trace,
    frame,
    hasFault,
    hasLine: (actions: readonly Action[]) => linesFor(actions).length > 0,
    /** A move between a question and its answer would change the answer. */
    makeMove: hasFault || isQuestion(parsed) || found.step.isTable || found.step.hasNoCluster ? undefined : makeMove,
    loseReplies: canLose((type) => type !== 'ClientResponse') ? lose({ losesReplies: true }) : undefined,
    loseAnswer: canLose((type) => type === 'ClientResponse') ? lose({ losesAnswer: true }) : undefined,
    remove: ofStep((at) => () => onEdit(withoutStep(selected, place, at))),
    join: ofStep(
      (at) => () => onEdit(withStepJoined(selected, at, previous?.line ?? at)),
      previous !== undefined && !isQuestion(previous) && !isQuestion(parsed) && !previous.isSkipped,
    ),
    skip: ofStep(
      (at) => () => {
        const following = preview.steps.find((one) => (one.line ?? 0) > at)?.line;
        onEdit({ text: linesOf(text).toSpliced(at, 0, skip.line).join('\n'), line: following ? following + 1 : at });
      },
      preview.steps.filter(({ isTable }) => !isTable).length > 1,
    ),
    caption: ofStep(
      (at) => ({
        typed: typedCaptionAt(text, at),
        /** Set if the caption is marked. */
        draft: isMarked(text, place, at) ? (draftAt(preview, at, texts) ?? '') : null,
        set: (caption?: string) => onEdit(withCaption(text, place, at, caption)),
      }),
      !parsed?.options,
    ),
  };
}
