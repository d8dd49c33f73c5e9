/** The scenario editor's preview, with its steps, an editable log table, and three questions about the logs shown. */

import { useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { LogQuestions } from '../../activities/editor/LogQuestions';
import {
  type PreviewStep,
  placeOfLine,
  previewOf,
  type ScenarioPreview,
  tableAtStep,
} from '../../activities/editor/preview';
import { StepReading } from '../../activities/editor/StepReading';
import type { StoryEdit } from '../../activities/editor/story-edits';
import { impossibilityIn, useLogAnswers, useStoryAnswers } from '../../activities/editor/useLogAnswers';
import { useTableEditor } from '../../activities/editor/useTableEditor';
import { hasCutLink } from '../../engine/log-questions';
import {
  continueRun,
  isImpossibleRow,
  type LogTable,
  type ScenarioButton,
  type ScenarioError,
} from '../../engine/scenario-text';
import { handOver } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { StepSubject } from '../../engine/trace/step-subject';
import { ANSWER_TEXTS, EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { SentenceText } from '../../steps/SentenceText';
import { StepQuestion } from '../../steps/StepQuestion';
import { narratedStepIndex, plainSentence } from '../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { traceOfStep } from '../../steps/step-stage';
import { sequelOf } from '../../steps/turns';
import { useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { unclaimedShortcutKey } from '../../store/commands/shortcuts';
import { storePlayback } from '../../store/playback/store-playback';
import { Button, Icon, onSingleClick } from '../../ui';
import { announceChangesRef } from '../../ui/announcer';
import { useEventListener } from '../../ui/useEventListener';
import { useLatest } from '../../ui/useLatest';
import { LiveStage } from '../../views/LiveStage';
import { RunCaveat } from '../../views/RunCaveat';
import { CurrentViolationBadge } from '../../views/safety/CurrentViolationBadge';
import { useSandboxContext } from '../../views/useSandboxContext';
import { Happenings } from './Happenings';
import { useEditorBoard } from './useEditorBoard';

interface EditorPictureProps {
  readonly preview: ScenarioPreview;
  /** Passing a new object moves the picture to this line's step, even if the line is the same. */
  readonly cursor: { readonly line: number };
  /** Called when the reader edits the log table. Null while the scenario text can't be parsed. */
  readonly onTable: ((table: LogTable, scene: number) => void) | null;
  readonly text: string;
  /** Called when the reader edits the story in the picture. Null while the preview is behind the text. */
  readonly onEdit: ((edit: StoryEdit) => void) | null;
  /** Whether the questions about the logs are shown below the picture. */
  readonly areQuestionsOpen: boolean;
  /** Called when the reader moves to another step. */
  readonly onStep: (step: PreviewStep) => void;
  readonly onUndo: (() => void) | null;
  /** The problem in the current text, which may be newer than `preview`. */
  readonly fault: ScenarioError | null;
}

/**
 * A side scenario that plays in place of the example without changing its text. It's either the proof of an answer
 * about the logs or the action of one of the scenario's buttons.
 */
interface Detour extends ScenarioPreview {
  /** The preview that the detour started from. The detour ends when the preview changes. */
  readonly from: ScenarioPreview;
}

export function EditorPicture({ preview, cursor, onTable, text, onEdit, onStep, onUndo, fault }: EditorPictureProps) {
  const store = useAppStore();
  const [taken, setDetour] = useState<Detour | null>(null);
  const detour = taken?.from === preview ? taken : null;
  const [player, setPlayer] = useState<StepPlayer<PreviewStep> | null>(null);
  const played = useRef<ScenarioPreview | null>(null);
  const latest = useLatest(cursor);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cursor alone needs no new player.
  useLayoutEffect(() => {
    const { steps } = detour ?? preview;
    const { index: first, turn } = placeOfLine(steps, detour === null ? cursor.line : 0);
    const next = createStepPlayer(storePlayback(store), steps, { first });
    if (turn !== undefined) next.goTo(first, turn);
    played.current = detour ?? preview;
    setPlayer(next);
    if (detour !== null) next.next();
    return next.dispose;
  }, [store, preview, detour]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a move of the cursor moves the picture.
  useEffect(() => {
    const { index, turn } = placeOfLine(preview.steps, cursor.line);
    setDetour(null);
    if (player !== null && played.current === preview && !tellsLine(player, cursor.line)) player.goTo(index, turn);
  }, [cursor]);
  useEffect(() => {
    if (player === null || played.current !== preview) return;
    return player.subscribe(() => {
      if (!tellsLine(player, latest.current.line)) onStep(player.steps[narratedStepIndex(player.position())]);
    });
  }, [player, preview, onStep]);
  if (player === null) return <div className="story-editor__picture column" />;
  return (
    <Steps
      player={player}
      preview={preview}
      detour={detour}
      fault={fault}
      onTable={detour === null ? onTable : null}
      onLines={onEdit && ((lines) => onEdit({ text: [text.trimEnd(), ...lines].join('\n'), line: text.length }))}
      onSkip={null}
      onLeave={detour === null ? onUndo : () => setDetour(null)}
      onDetour={(next) => setDetour({ ...next, from: preview })}
    />
  );
}

function tellsLine({ steps, written, position }: StepPlayer<PreviewStep>, line: number): boolean {
  const { index, step } = placeOfLine(written, line);
  return index === narratedStepIndex(position()) && step.line === steps[index].line;
}

interface StepsProps extends Pick<EditorPictureProps, 'preview' | 'onTable' | 'fault'> {
  readonly onLines: ((lines: readonly string[]) => void) | null;
  readonly onSkip: ((line: number) => void) | null;
  readonly player: StepPlayer<PreviewStep>;
  readonly detour: Detour | null;
  /** Ends the detour, or else undoes the last edit. Going back from the first step also calls it. */
  readonly onLeave: (() => void) | null;
  readonly onDetour: (detour: ScenarioPreview) => void;
}

function Steps({ player, preview, detour, fault, onTable, onLines, onSkip, onLeave, onDetour }: StepsProps) {
  const { story } = useTexts().pages;
  const words = useTexts(EDITOR_TEXTS);
  const answers = useTexts(ANSWER_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const { steps } = player;
  const { lesson } = detour ?? preview;
  const narratedIndex = narratedStepIndex(position);
  const step = steps[position.index];
  const scenario = step.scene;
  const sequel = sequelOf(steps, position);
  const isAtTable = step.time === scenario.tableAt && position.goal === null && sequel !== 'takeBack';
  const isLast = position.index === steps.length - 1 && position.goal === null && sequel === null;

  const opening = preview.steps.find(({ scene }) => scene === scenario) ?? preview.steps[0];
  const typed = useMemo(() => tableAtStep(opening), [opening]);
  const asked = useMemo(() => tableAtStep(step), [step]);
  const isCut = useMemo(() => hasCutLink(frameAt(traceOfStep(step), step.time)), [step]);
  const typedSearch = useLogAnswers(typeof typed === 'string' ? null : typed);
  const later = typeof asked === 'string' || asked === typed ? null : asked;
  const laterSearch = useStoryAnswers(later, step.run, step.time, typedSearch);
  const search = asked === typed ? typedSearch : laterSearch;
  // If an error leaves the text with no preview of its own, hide the answers, which describe an earlier version.
  const isOutdated = onTable === null && detour === null;
  const impossible = isOutdated ? null : impossibilityIn(typedSearch);
  /** What the reader pointed at, or the error from a failed action, along with the step where it happened. */
  const [note, setNote] = useState<{ step: PreviewStep; subject?: StepSubject; error?: ScenarioError } | null>(null);
  const { subject: pointed, error } =
    note?.step === step && position.goal === null ? note : { subject: undefined, error: undefined };
  const [revealed, setRevealed] = useState<PreviewStep | null>(null);
  const isAsking = step.question !== undefined && revealed !== step;
  const marked =
    isAtTable && asked === typed && !isAsking && impossible !== null ? { cells: impossible.cells } : undefined;
  const subject = pointed ?? marked;
  const fates = search?.phase === 'done' && !isOutdated && !isAsking ? search.answers.entries : [];
  const safe = fates.filter(({ fate }) => fate === 'safe');

  const board = useEditorBoard({
    lesson,
    step,
    isAtTable,
    onLines: isLast ? onLines : null,
    onRefused: (problem) => setNote({ step, error: problem }),
  });
  const editor = useTableEditor(
    isAtTable && onTable !== null ? scenario.table : null,
    (table) => onTable?.(table, lesson.scenes.indexOf(scenario)),
    { movesOf: board.itemsOf },
  );
  const takeOver = useTakeOver(steps[steps.length - 1]);
  const offersTakeOver = isLast && !step.hasNoCluster;
  // Next skips a later scene's initial log table, which isn't a lesson step. The editor's cursor can still select it.
  const next = () =>
    steps[narratedIndex + 1]?.isTable && sequel === null ? player.goTo(narratedIndex + 2) : player.next();
  const back = () =>
    narratedIndex > 1 && steps[narratedIndex - 1].isTable
      ? player.goTo(narratedIndex - 2)
      : player.back() || onLeave?.();
  useEventListener('document', 'keydown', (event) => {
    const action = { PageDown: next, ArrowRight: next, PageUp: back, ArrowLeft: back }[
      unclaimedShortcutKey(event) ?? ''
    ];
    if (action === undefined || document.querySelector('dialog[open], [role="menu"]') !== null) return;
    event.preventDefault();
    action();
  });
  const countUpTo = (end: number) => steps.slice(0, end).filter(({ isTable }) => !isTable).length;
  const box = useRef<HTMLDivElement>(null);
  const answersBox = useRef<HTMLElement>(null);
  const showAnswers = () => {
    answersBox.current?.scrollIntoView();
    answersBox.current?.focus();
  };
  const play = (text: string) => {
    const proof = previewOf(text);
    if (proof.error !== null) return setNote({ step, error: proof.error });
    if (proof.preview !== null) onDetour(proof.preview);
    box.current?.focus();
  };
  const carryOut = ({ label, action }: ScenarioButton) => {
    const found = continueRun(step.run, step.time, action);
    if (!found.ok) return setNote({ step, error: found.error });
    const { run, end } = found.value;
    const after = {
      id: 'button',
      run,
      time: end,
      sentence: plainSentence(label),
      scene: scenario,
      number: 0,
      line: null,
    };
    onDetour({ lesson, steps: [{ ...step, run }, after] });
  };
  const { sentence } = steps[narratedIndex];
  const line = preview.steps[narratedIndex]?.line ?? null;
  return (
    <div
      className="story-editor__picture column"
      style={{ ['--servers' as string]: Math.max(...lesson.scenes.map(({ run }) => run.config.servers)) }}
    >
      <div ref={box} className="story-editor__said stack" tabIndex={-1}>
        {detour === null ? null : (
          <div className="wrap">
            <Button icon={<Icon name="undo" />} onClick={() => onLeave?.()}>
              {words.backToExample}
            </Button>
            <b>{scenario.title}</b>
          </div>
        )}
        <p className="story-editor__sentence" ref={announceChangesRef} lang={lesson.language ?? undefined}>
          <SentenceText sentence={sentence} target="_blank" />
        </p>
        <StepQuestion player={player} />
      </div>
      {!step.hasNoCluster && (
        <div className="story-editor__stage">
          <LiveStage
            player={player}
            view={{
              findings: { safe },
              ...board.view,
              ...(subject && { subject }),
              ...(steps.length === 1 && { without: ['tallies'] }),
            }}
            selection={null}
            onSelect={undefined}
            overlay={(layout, columns, marks) => (
              <>
                {editor.overlay(layout, columns)}
                {board.overlay(layout, columns, marks)}
              </>
            )}
          />
        </div>
      )}
      {editor.menu}
      <div className="wrap">
        {steps.length === 1 ? null : (
          <Button icon={<Icon name="previous" />} disabled={narratedIndex === 0} onClick={back}>
            {story.back}
          </Button>
        )}
        <Button
          variant={steps.length === 1 ? 'outline' : 'primary'}
          icon={<Icon name={offersTakeOver ? 'hand' : 'next'} />}
          disabled={isLast && !offersTakeOver}
          onClick={isLast ? takeOver : next}
        >
          {offersTakeOver ? story.takeOver : story.next}
        </Button>
        {steps.length === 1 ? null : (
          <span className="quiet">
            {steps[narratedIndex].isTable
              ? words.table.name
              : story.step(countUpTo(narratedIndex + 1), countUpTo(steps.length))}
          </span>
        )}
        {onSkip !== null &&
          line !== null &&
          line === player.written[narratedIndex].line &&
          countUpTo(steps.length) > 1 && (
            <Button variant="plain" title={words.skip.hint} onClick={onSingleClick(() => onSkip(line))}>
              {words.skip.label}
            </Button>
          )}
        {(isLast ? scenario.buttons : []).map((button) => (
          <Button key={button.line} onClick={() => carryOut(button)}>
            {button.label}
          </Button>
        ))}
        <span className={board.words ? 'story-editor__hint' : 'story-editor__hint quiet'} aria-live="polite">
          {!step.hasNoCluster && (board.words ?? (isAtTable && onTable !== null ? words.table.hint : board.hint))}
        </span>
      </div>
      <div className="story-editor__notices" role="status">
        {isAsking ? null : <CurrentViolationBadge brief />}
        {error === undefined ? null : <p>{errors.problem(error)}</p>}
        {isOutdated || isAsking || detour !== null ? null : (
          <RunCaveat
            className="story-editor__caveat"
            step={{ hasImpossibleStart: impossible !== null || scenario.hasImpossibleStart }}
          >
            {impossibilityIn(search) && (
              <button type="button" onClick={showAnswers}>
                {words.answers.why}
              </button>
            )}
          </RunCaveat>
        )}
      </div>
      {isOutdated || isAsking || detour !== null ? null : <StepReading step={steps[narratedIndex]} />}
      {isOutdated || isAsking ? null : <Happenings step={step} />}
      <section ref={answersBox} tabIndex={-1} className="story-editor__answers" aria-label={words.answers.title}>
        {isOutdated ? (
          <div className="stack">
            {fault !== null && isImpossibleRow(fault) ? (
              <p>
                <b>{answers.questions.possible}</b> {answers.impossibleRow(errors.problem(fault))}
              </p>
            ) : null}
            <p className="quiet">{words.answers.outdated}</p>
          </div>
        ) : step.hasNoCluster ? null : typeof asked === 'string' ? (
          <p className="quiet">{answers.notApplicable[asked]}</p>
        ) : isAsking ? (
          <Button onClick={() => setRevealed(step)}>{words.answers.reveal}</Button>
        ) : search === null ? null : (
          <div className="stack">
            {isCut ? <p>{answers.cutsIgnored}</p> : null}
            <LogQuestions
              table={asked}
              search={search}
              onPoint={(next) => setNote({ step, subject: next })}
              onPlay={play}
            />
          </div>
        )}
      </section>
    </div>
  );
}

/** Hands the cluster to the sandbox, where timers run. */
function useTakeOver({ run, time }: PreviewStep): () => void {
  const sandboxOf = useSandboxContext();
  return () => {
    const sandbox = sandboxOf();
    const taken = handOver(run, time);
    sandbox.replaceRun(taken.run, taken.time);
    sandbox.dismissNotice();
    if (!sandbox.isMotionReduced()) sandbox.play();
    navigate('#play');
  };
}
