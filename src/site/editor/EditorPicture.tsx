/** The editor's picture, where a story is acted out and captioned, and where its logs can be edited and analyzed. */
import './picture.css';
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import { type PreviewStep, previewOf, type ScenarioPreview } from '../../activities/editor/preview';
import { StepReading } from '../../activities/editor/StepReading';
import type { StoryEdit } from '../../activities/editor/story-edits';
import { impossibilityIn } from '../../activities/editor/useLogAnswers';
import { useTableEditor } from '../../activities/editor/useTableEditor';
import type { ServerId } from '../../engine/cluster-model';
import type { LogTable, ScenarioError, ScenarioResult } from '../../engine/scenario-text';
import type { PointTarget, StepSubject } from '../../engine/trace/step-subject';
import { USUAL_WIDTH } from '../../figure/figure-content';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { heightOfFootnotes } from '../../picture/stage/points/footnotes';
import { StepQuestion } from '../../steps/StepQuestion';
import { narratedStepIndex } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { labelsOfSteps } from '../../steps/step-stage';
import { sequelOf } from '../../steps/turns';
import { Button, Icon, joinMenus, Menu } from '../../ui';
import { announceChangesRef } from '../../ui/announcer';
import { HandOverlay } from '../../views/by-hand/HandOverlay';
import { LiveStage } from '../../views/LiveStage';
import { RunCaveat } from '../../views/RunCaveat';
import { CurrentViolationBadge } from '../../views/safety/CurrentViolationBadge';
import { EditableCaption } from './EditableCaption';
import { Happenings } from './Happenings';
import { PictureMenu } from './PictureMenu';
import { OutdatedAnswers, StepAnswers, useStepAnswers } from './StepAnswers';
import { placeAmong, StepButtons } from './StepButtons';
import { StoryControls, serverItemsOf } from './StoryControls';
import { type Detour, useCursorPlayer } from './useCursorPlayer';
import { useLabelEditor } from './useLabelEditor';
import { useStoryEditing } from './useStoryEditing';

interface EditorPictureProps {
  readonly preview: ScenarioPreview;
  /** Passing a new object moves the picture to this line's step, even if the line is the same. */
  readonly cursor: { readonly line: number };
  /** Called when the reader edits the log table. Null while the scenario text can't be parsed. */
  readonly onTable: ((table: LogTable, scene: number) => void) | null;
  readonly text: string;
  /** Takes an edit made in the picture, and returns the text that results. Null while the preview is behind the text. */
  readonly onEdit: ((edit: StoryEdit) => ScenarioResult<{ readonly text: string }>) | null;
  /** Whether the questions about the logs are shown below the picture. */
  readonly areQuestionsOpen: boolean;
  /** Called when the reader moves to another step. */
  readonly onStep: (step: PreviewStep) => void;
  readonly onUndo: (() => void) | null;
  /** The problem in the current text, which may be newer than `preview`. */
  readonly fault: ScenarioError | null;
}

export function EditorPicture({ cursor, onEdit, onStep, ...props }: EditorPictureProps) {
  const { player, detour, setDetour, playWhenShown } = useCursorPlayer(props.preview, props.text, cursor, onStep);
  if (player === null) return <div className="story-editor__picture column" />;
  return (
    <Steps
      {...props}
      player={player}
      detour={detour}
      onEdit={(edit, isMove) => {
        const result = onEdit?.(edit);
        if (result?.ok === false) return result.error;
        if (isMove) playWhenShown(result?.value.text);
        return null;
      }}
      onDetour={setDetour}
    />
  );
}

interface StepsProps extends Omit<EditorPictureProps, 'cursor' | 'onStep' | 'onEdit'> {
  readonly player: StepPlayer<PreviewStep>;
  readonly detour: Detour | null;
  readonly onEdit: (edit: StoryEdit, isMove?: boolean) => ScenarioError | null;
  /** Starts a detour, or ends it. */
  readonly onDetour: (detour: ScenarioPreview | null) => void;
}

function Steps(props: StepsProps) {
  const { player, preview, text, detour, fault, onTable, onEdit, onUndo, onDetour } = props;
  const texts = useTexts();
  const words = useTexts(EDITOR_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const { steps } = player;
  const { lesson } = detour ?? preview;
  const narratedIndex = narratedStepIndex(position);
  const step = steps[position.index];
  const scenario = step.scene;
  const sequel = sequelOf(steps, position);
  const isAtTable = step.time === scenario.tableAt && position.goal === null && sequel !== 'takeBack';

  const [isAskedWhy, setAskedWhy] = useState(false);
  const areQuestionsOpen = props.areQuestionsOpen || isAskedWhy;
  const answers = useStepAnswers(preview, step, areQuestionsOpen);
  const { search } = answers;
  // If an error leaves the text with no preview of its own, hide the answers, which describe an earlier version.
  const isOutdated = onTable === null && detour === null;
  const impossible = isOutdated ? null : answers.impossible;
  /** What the reader pointed at, or the error from a failed action, along with the step where it happened. */
  const [note, setNote] = useState<{ step: PreviewStep; subject?: StepSubject; error?: ScenarioError } | null>(null);
  const { subject: pointed, error } =
    note?.step === step && position.goal === null ? note : { subject: undefined, error: undefined };
  const [revealed, setRevealed] = useState<PreviewStep | null>(null);
  const isAsking = step.question !== undefined && revealed !== step;
  const marked =
    isAtTable && answers.isTyped && !isAsking && impossible !== null ? { cells: impossible.cells } : undefined;
  const subject = pointed ?? marked;

  // For one render after an edit, the player still has the old text's steps.
  const shown = preview.steps.find((one) => one === steps[narratedIndex]);
  const current = shown ?? (player.written === preview.steps ? null : preview.steps[narratedIndex]);
  const editing = useStoryEditing({
    text,
    preview,
    step: (detour === null && !isOutdated && current) || null,
    fault,
    onEdit: (edit, isMove) => {
      setSelected(null);
      const refusal = onEdit(edit, isMove);
      if (refusal !== null) setNote({ step: steps[narratedIndex], error: refusal });
    },
    onRefused: (problem) => setNote({ step: steps[narratedIndex], error: problem }),
  });
  const [chosen, setSelected] = useState<ServerId | null>(null);
  const selected = chosen !== null && chosen <= (editing?.frame.servers.length ?? 0) ? chosen : null;
  const [menu, setMenu] = useState<{ readonly id: ServerId; readonly anchor: DOMRect } | null>(null);
  const editsTable = isAtTable && onTable !== null && detour === null;
  const box = useRef<HTMLElement>(null);
  const labels = useLabelEditor(editing, () => box.current?.focus({ preventScroll: true }));
  const itemsOf = (target: PointTarget) =>
    target.type === 'server'
      ? joinMenus(labels.itemsOf(target), serverItemsOf(editing, target.id, texts))
      : labels.itemsOf(target);
  const editor = useTableEditor(
    editsTable ? scenario.table : null,
    (table) => onTable?.(table, lesson.scenes.indexOf(scenario)),
    { menuItemsOf: itemsOf },
  );
  const makeMove = editing?.makeMove;
  const hasTableMenus = editsTable && step.picture?.arrangement === 'rows';
  const longest = Math.max(0, ...(editing?.frame.servers ?? []).map(({ log }) => log.index));
  // biome-ignore lint/correctness/useExhaustiveDependencies: an edit or New may have removed the focused button.
  useEffect(() => {
    if (document.activeElement === document.body && navigator.userActivation?.isActive)
      box.current?.focus({ preventScroll: true });
  }, [player]);
  const answersBox = useRef<HTMLElement>(null);
  const showAnswers = () => {
    flushSync(() => setAskedWhy(true));
    answersBox.current?.scrollIntoView();
    answersBox.current?.focus();
  };
  const play = (story: string) => {
    const proof = previewOf(story);
    if (proof.error !== null) return setNote({ step, error: proof.error });
    if (proof.preview !== null) onDetour(proof.preview);
    box.current?.focus();
  };
  const { sentence } = steps[narratedIndex];
  const isPlain = !isOutdated && !isAsking && detour === null;
  const moveHint = editing?.isTiedToNext
    ? words.step.tied
    : makeMove && steps.length < 3
      ? words.step.hint
      : editing?.labels?.points.length === 0
        ? words.labels.hint
        : null;
  const hint = editsTable && longest > 0 ? words.table.hint : moveHint;
  const place = steps[narratedIndex].isTable ? words.table.name : words.step.place(...placeAmong(steps, narratedIndex));
  return (
    <div
      className="story-editor__picture column"
      style={{
        ['--servers' as string]: Math.max(...lesson.scenes.map(({ run }) => run.config.servers)),
        ['--footnotes' as string]: `${heightOfFootnotes(labelsOfSteps(steps), USUAL_WIDTH)}px`,
      }}
    >
      {detour === null ? null : (
        <div className="wrap">
          <Button icon={<Icon name="undo" />} onClick={() => onDetour(null)}>
            {words.backToExample}
          </Button>
          <b>{scenario.title}</b>
        </div>
      )}
      {!step.hasNoCluster && (
        <div className="story-editor__stage">
          <LiveStage
            player={player}
            view={{
              ...(makeMove && !editsTable && { entries: longest + 1 }),
              ...(subject && { subject }),
              ...(steps.length === 1 && { without: ['tallies'] }),
            }}
            selection={selected === null ? null : { type: 'server', id: selected }}
            onSelect={
              editing && !hasTableMenus
                ? (target) => setSelected(target?.type === 'server' ? target.id : null)
                : undefined
            }
            onMenu={(target, anchor) => target.type === 'server' && editing && setMenu({ id: target.id, anchor })}
            onDragCut={makeMove && ((groups) => makeMove([{ type: 'partition', groups }]))}
            overlay={(layout, columns, marks) => (
              <>
                {position.goal === null && labels.overlay(marks, hasTableMenus)}
                {editor.overlay(layout, columns)}
                {editing && makeMove && (
                  <HandOverlay
                    {...{ layout, columns, marks, selected }}
                    trace={editing.trace}
                    frame={editing.frame}
                    onMove={makeMove}
                    onDragStart={player.finish}
                    offers={(type) => type === 'talk' || !editsTable}
                  />
                )}
              </>
            )}
          />
        </div>
      )}
      {editor.menu}
      {labels.menu}
      {labels.field}
      {menu && (
        <Menu
          titled
          label={editing?.frame.servers[menu.id - 1]?.name ?? ''}
          anchor={menu.anchor}
          items={itemsOf({ type: 'server', id: menu.id })}
          onClose={() => setMenu(null)}
        />
      )}
      <section ref={box} className="story-editor__said stack" tabIndex={-1} aria-label={words.step.name}>
        <div ref={announceChangesRef} className="story-editor__caption-and-mark stack">
          <p className="unseen">{place}</p>
          {sentence.text === '' && narratedIndex === 0 && <p className="unseen">{words.step.start}</p>}
          <EditableCaption
            key={narratedIndex}
            sentence={sentence}
            language={lesson.language ?? undefined}
            caption={editing?.caption}
          />
        </div>
        <StepQuestion player={player} />
      </section>
      <div className="story-editor__notices" role="status">
        {isAsking ? null : <CurrentViolationBadge brief />}
        {error === undefined ? null : <p>{errors.problem(error)}</p>}
        {fault !== null && !isOutdated && detour === null && (
          <p>
            {editing?.hasFault ? words.step.fails(errors.problem(fault)) : words.step.failsLater}{' '}
            {!editing?.hasFault && (
              <button type="button" onClick={() => player.goTo(steps.length - 1)}>
                {words.step.show}
              </button>
            )}
          </p>
        )}
        {isPlain && (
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
      {hint && !step.hasNoCluster && <p className="story-editor__hint quiet">{hint}</p>}
      {editing && (
        <StoryControls
          {...{ editing, selected }}
          hasCluster={!step.hasNoCluster}
          offered={selected === null ? [] : labels.itemsOf({ type: 'server', id: selected })}
        />
      )}
      <div className="story-editor__steps wrap">
        <StepButtons {...{ player, lesson, onDetour }} onRefused={(problem) => setNote({ step, error: problem })} />
        {editing && !step.hasNoCluster && <PictureMenu editing={editing} />}
        {detour === null && (
          <Button variant="plain" disabled={onUndo === null} onClick={() => onUndo?.()}>
            {words.undo}
          </Button>
        )}
      </div>
      {areQuestionsOpen && (
        <section
          ref={answersBox}
          tabIndex={-1}
          className="story-editor__answers stack"
          aria-label={words.answers.title}
        >
          {isOutdated ? (
            <OutdatedAnswers fault={fault} />
          ) : step.hasNoCluster ? null : isAsking && typeof answers.asked !== 'string' ? (
            <Button onClick={() => setRevealed(step)}>{words.answers.reveal}</Button>
          ) : (
            <StepAnswers {...answers} step={step} onPoint={(next) => setNote({ step, subject: next })} onPlay={play} />
          )}
          {isPlain && <StepReading step={steps[narratedIndex]} />}
          {isOutdated || isAsking ? null : <Happenings step={step} />}
        </section>
      )}
    </div>
  );
}
