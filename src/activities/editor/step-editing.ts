/** What the picture can do to the selected step of a story. Every edit is a new text. */
import type { ServerId } from '../../engine/cluster-model';
import { linesOf, type ParsedStep, SCENARIO_LIMITS, type ScenarioError } from '../../engine/scenario-text';
import { isAnswer } from '../../engine/scenario-text/compile/line-ends';
import { spellingOf } from '../../engine/scenario-text/syntax/line-spelling';
import { type Action, isServerToServerPacket } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { PointTarget } from '../../engine/trace/step-subject';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { DraftTexts } from '../../i18n';
import { traceOfStep } from '../../steps/step-stage';
import { isOverEvents, refusalOf } from './edit-limits';
import { linesThatHold } from './hold-edits';
import { linesOfMoveAt } from './move-lines';
import { isChosen, type PictureChoice, pointAt, spellTarget, withChoice, withPoint } from './picture-edits';
import { lineOfStep, type PreviewStep, previewOf, type ScenarioPreview } from './preview';
import { type NameFault, withServerRenamed } from './rename-server';
import { stepInText, typedCaptionAt } from './step-lines';
import {
  draftAt,
  isMarked,
  linesThatCanLose,
  type StoryEdit,
  withCaption,
  withoutStep,
  withStepAfter,
  withStepJoined,
  withSuffixes,
} from './story-edits';
import { type TypedQuestion, typedNoteOf, typedQuestionOf, withNote, withQuestion } from './teaching-edits';

export interface SelectedStep {
  readonly text: string;
  readonly preview: ScenarioPreview;
  readonly step: PreviewStep;
  readonly fault: ScenarioError | null;
  readonly texts: DraftTexts;
}

export interface EditHandlers {
  /** @param isMove whether the edit adds a move, which is then played */
  readonly onEdit: (edit: StoryEdit, isMove?: boolean) => void;
  readonly onRefused: (error: ScenarioError) => void;
}

export type StoryEditing = NonNullable<ReturnType<typeof editingOf>>;

const isQuestion = (step: ParsedStep | undefined) => Boolean(step?.options || step?.prediction);

/** Whether a step relies on the one that follows it: a question's answer, an invitation's action, or a solution. */
const needsNext = (step: ParsedStep | undefined) => isQuestion(step) || Boolean(step?.invites || step?.goal);

/** Null if the step can't be edited in the picture. Each operation is undefined where it doesn't apply. */
export function editingOf({ text, preview, step, fault, texts }: SelectedStep, { onEdit, onRefused }: EditHandlers) {
  const { line } = step;
  const place = stepInText(text, step.scene.line, line);
  if (place === null) return null;
  const trace = traceOfStep(step);
  const frame = frameAt(trace, step.time);
  const from = step.scene.steps.find((one) => one.line === line)?.from ?? step.time;
  const arrived = transitionsBetween(trace as RaftTrace, from, step.time).flatMap(({ kind, flight }) =>
    kind === 'deliver' && flight ? flight : [],
  );
  const replies = arrived.flatMap(({ packet }) => (isAnswer(packet) ? packet.type : []));
  const { step: parsed, previous, next } = place;
  const spelling = spellingOf(texts.language);
  const hasFault = fault !== null && fault.line <= place.last;
  const linesFor = (actions: readonly Action[]) => linesOfMoveAt(trace, frame, actions, spelling);
  /** Makes an edit or returns its error, so that a dialog can stay open with what was typed. */
  const submit = (edited: StoryEdit, isMove?: boolean): ScenarioError | null => {
    const error = refusalOf(edited, preview, texts);
    // A text that's already over a limit may take several edits to get below it.
    if (error && !(isOverEvents(error) && isOverEvents(fault))) return error;
    onEdit(edited, isMove);
    return null;
  };
  const edit = (edited: StoryEdit, isMove?: boolean) => {
    const error = submit(edited, isMove);
    if (error) onRefused(error);
  };
  const makeMove = (actions: readonly Action[]) => {
    const edited = withStepAfter(text, place, linesFor(actions));
    if (edited.ok) edit(edited.value, true);
    else onRefused(edited.error);
  };
  const isTiedToNext = isQuestion(parsed) || (needsNext(parsed) && next !== undefined);
  // A new question can't come between a step and the one that it leads to, and a turn's options have outcomes.
  const canAsk =
    !(hasFault || step.isTable || parsed?.turn || previous?.goal) && (isQuestion(parsed) || !needsNext(parsed));
  const lose = (what: 'replies' | 'answer') => {
    const hasArrived = replies.some((type) => (type === 'ClientResponse') === (what === 'answer'));
    const lines = parsed && hasArrived && !hasFault ? linesThatCanLose(parsed, what) : [];
    const suffixes = what === 'answer' ? { losesAnswer: true } : { losesReplies: true };
    return ofStep((at) => () => edit({ text: withSuffixes(text, lines, suffixes), line: at }, true), lines.length > 0);
  };
  const findHolds = () =>
    frame.servers.flatMap(({ id, name }) => {
      const isReached = arrived.some(
        ({ packet, sentAt }) => isServerToServerPacket(packet) && packet.to === id && sentAt >= from,
      );
      const lines = isReached && !hasFault ? linesThatHold(text, place, id, name) : [];
      if (line === null || lines.length === 0) return [];
      return { to: name, hold: () => edit({ text: withSuffixes(text, lines, { heldFor: name }), line }, true) };
    });
  const canMove = !(hasFault || isTiedToNext || step.isTable || step.hasNoCluster);
  const nameOf = (id: ServerId) => frame.servers[id - 1].name;
  const waiting = frame.messages.filter(({ phase }) => canMove && phase === 'held');
  const releases = [...new Map(waiting.map(({ from, to }) => [`${from} ${to}`, { from, to }])).values()].map(
    (link) => ({
      from: nameOf(link.from),
      to: nameOf(link.to),
      release: () => makeMove([{ type: 'release', ...link }]),
    }),
  );
  /** Returns why the name can't be used, or null once the server has it. */
  const rename = (server: ServerId, name: string): NameFault | null => {
    const renamed = withServerRenamed(text, nameOf(server), name);
    if ('fault' in renamed) return renamed;
    // A table that had to be written again may have another number of lines.
    const same = previewOf(renamed.text).preview?.steps[preview.steps.indexOf(step)];
    onEdit({ ...renamed, line: lineOfStep(same ?? step) });
    return null;
  };
  const ofStep = <Value>(make: (line: number) => Value, isPossible = true) =>
    line !== null && isPossible ? make(line) : undefined;
  const isNeeded = Boolean(previous?.invites || previous?.turn || (previous?.prediction && next === undefined));
  return {
    trace,
    frame,
    hasFault,
    /** Whether a move here would come between this step and the one that it leads to. */
    isTiedToNext,
    hasLine: (actions: readonly Action[]) => linesFor(actions).length > 0,
    makeMove: canMove ? makeMove : undefined,
    loseReplies: lose('replies'),
    loseAnswer: lose('answer'),
    /** One for each server whose messages this step can hold. It plays the scene once for each, so it's slow. */
    findHolds,
    /** One for each link on which a message waits. */
    releases,
    rename: step.hasNoCluster ? undefined : rename,
    remove: ofStep(() => () => edit(withoutStep(text, place)), !isNeeded),
    join: ofStep(
      (at) => () => edit(withStepJoined(text, at, previous?.line ?? at, texts)),
      previous !== undefined && !needsNext(previous) && !isQuestion(parsed) && !previous.isSkipped,
    ),
    skip: ofStep(
      (at) => () => {
        const following = preview.steps.find((one) => (one.line ?? 0) > at)?.line;
        const lines = linesOf(text).toSpliced(place.own.at(-1) ?? at, 0, spelling.skip);
        edit({ text: lines.join('\n'), line: following ? following + 1 : at });
      },
      preview.steps.filter(({ isTable }) => !isTable).length > 1 && !parsed?.turn,
    ),
    labels: step.isTable
      ? undefined
      : {
          points: step.about?.points ?? [],
          /** Undefined if the step doesn't point at this yet. */
          wordsOf: (target: PointTarget) => pointAt(place, target)?.words,
          isFull: (parsed?.points?.length ?? 0) >= SCENARIO_LIMITS.points,
          set(target: PointTarget, words: string) {
            const names = frame.servers.map(({ name }) => name);
            edit(withPoint(text, place, target, spelling.point.line(spellTarget(target, names, spelling), words)));
          },
          remove(target: PointTarget) {
            const gone = pointAt(place, target)?.line;
            edit({
              text: linesOf(text)
                .filter((_, i) => i + 1 !== gone)
                .join('\n'),
              line: line ?? 1,
            });
          },
        },
    isChosen: (choice: PictureChoice) => isChosen(step.picture, choice),
    choose: (choice: PictureChoice, isOn: boolean) => edit(withChoice(text, step, place, [choice, isOn], spelling)),
    note: ofStep(() => ({
      typed: typedNoteOf(text, place),
      set: (note: string) => submit(withNote(text, place, note, spelling)),
    })),
    question: canAsk
      ? { typed: typedQuestionOf(text, place), set: (asked: TypedQuestion) => submit(withQuestion(text, place, asked)) }
      : undefined,
    caption: ofStep((at) => ({
      typed: typedCaptionAt(linesOf(text), at),
      hasLabels: Boolean(parsed?.points?.some(({ words }) => words)),
      /** Set if the caption is marked. A question has no draft. */
      draft: isMarked(text, place) ? ((parsed?.options ? null : draftAt(text, at, texts)) ?? '') : null,
      set: (caption?: string) => edit(withCaption(text, place, at, caption)),
    })),
  };
}
