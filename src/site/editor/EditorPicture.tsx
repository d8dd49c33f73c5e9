/** The editor's picture, where a story is acted out and captioned, and where its logs can be edited and analyzed. */
import './picture.css';
import { useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import { flushSync } from 'react-dom';
import { type PreviewStep, placeOfLine, previewOf, type ScenarioPreview } from '../../activities/editor/preview';
import { StepReading } from '../../activities/editor/StepReading';
import type { StoryEdit } from '../../activities/editor/story-edits';
import { impossibilityIn } from '../../activities/editor/useLogAnswers';
import { useTableEditor } from '../../activities/editor/useTableEditor';
import type { ServerId } from '../../engine/cluster-model';
import { continueRun, type LogTable, type ScenarioButton, type ScenarioError } from '../../engine/scenario-text';
import { handOver } from '../../engine/sim';
import type { PointTarget, StepSubject } from '../../engine/trace/step-subject';
import { USUAL_WIDTH } from '../../figure/figure-content';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { heightOfFootnotes } from '../../picture/stage/points/footnotes';
import { StepQuestion } from '../../steps/StepQuestion';
import { narratedStepIndex, plainSentence } from '../../steps/step';
import { createStepPlayer, type StepPlayer } from '../../steps/step-player';
import { labelsOfSteps } from '../../steps/step-stage';
import { sequelOf } from '../../steps/turns';
import { useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { unclaimedShortcutKey } from '../../store/commands/shortcuts';
import { storePlayback } from '../../store/playback/store-playback';
import { Button, Icon, joinMenus, Menu } from '../../ui';
import { announceChangesRef } from '../../ui/announcer';
import { useEventListener } from '../../ui/useEventListener';
import { useLatest } from '../../ui/useLatest';
import { HandOverlay } from '../../views/by-hand/HandOverlay';
import { LiveStage } from '../../views/LiveStage';
import { RunCaveat } from '../../views/RunCaveat';
import { CurrentViolationBadge } from '../../views/safety/CurrentViolationBadge';
import { useSandboxContext } from '../../views/useSandboxContext';
import { EditableCaption } from './EditableCaption';
import { Happenings } from './Happenings';
import { PictureMenu } from './PictureMenu';
import { OutdatedAnswers, StepAnswers, useStepAnswers } from './StepAnswers';
import { StoryControls, serverItemsOf } from './StoryControls';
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
  readonly onEdit: ((edit: StoryEdit) => string) | null;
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

export function EditorPicture({ cursor, onEdit, onStep, ...props }: EditorPictureProps) {
  const { preview } = props;
  const store = useAppStore();
  const [taken, setDetour] = useState<Detour | null>(null);
  const detour = taken?.from === preview ? taken : null;
  const [player, setPlayer] = useState<StepPlayer<PreviewStep> | null>(null);
  const played = useRef<ScenarioPreview | null>(null);
  const latest = useLatest(cursor);
  /** The text that a move has just produced. Its step is played instead of only shown. */
  const moved = useRef<string | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the cursor alone needs no new player.
  useLayoutEffect(() => {
    const { steps } = detour ?? preview;
    const { index: first, turn } = placeOfLine(steps, detour === null ? cursor.line : 0);
    const plays = detour === null && moved.current === props.text && first > 0;
    moved.current = null;
    const next = createStepPlayer(storePlayback(store), steps, { first: first - Number(plays) });
    if (turn !== undefined) next.goTo(first, turn);
    played.current = detour ?? preview;
    setPlayer(next);
    if (detour !== null || plays) next.next();
    return next.dispose;
  }, [store, preview, detour]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a move of the cursor moves the picture.
  useEffect(() => {
    const { index, turn } = placeOfLine(preview.steps, cursor.line);
    setDetour(null);
    // A move changes the text and the cursor at once, and the old text's player would then bring back its run.
    if (player?.written === preview.steps && !tellsLine(player, cursor.line)) player.goTo(index, turn);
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
      {...props}
      player={player}
      detour={detour}
      onEdit={(edit, isMove) => {
        const text = onEdit?.(edit);
        if (isMove) moved.current = text ?? null;
      }}
      onDetour={(next) => setDetour(next && { ...next, from: preview })}
    />
  );
}

function tellsLine({ steps, written, position }: StepPlayer<PreviewStep>, line: number): boolean {
  const { index, step } = placeOfLine(written, line);
  return index === narratedStepIndex(position()) && step.line === steps[index].line;
}

interface StepsProps extends Omit<EditorPictureProps, 'cursor' | 'onStep' | 'onEdit'> {
  readonly player: StepPlayer<PreviewStep>;
  readonly detour: Detour | null;
  readonly onEdit: (edit: StoryEdit, isMove?: boolean) => void;
  /** Starts a detour, or ends it. */
  readonly onDetour: (detour: ScenarioPreview | null) => void;
}

function Steps(props: StepsProps) {
  const { player, preview, text, detour, fault, onTable, onEdit, onUndo, onDetour } = props;
  const texts = useTexts();
  const { story } = texts.pages;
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
  const isLast = position.index === steps.length - 1 && position.goal === null && sequel === null;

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
      onEdit(edit, isMove);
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
  const takeOver = useTakeOver(steps[steps.length - 1]);
  const offersTakeOver = isLast && !step.hasNoCluster;
  // Next skips a later scene's initial log table, which isn't a lesson step. The editor's cursor can still select it.
  const next = () =>
    steps[narratedIndex + 1]?.isTable && sequel === null ? player.goTo(narratedIndex + 2) : player.next();
  const back = () =>
    narratedIndex > 1 && steps[narratedIndex - 1].isTable
      ? player.goTo(narratedIndex - 2)
      : player.back() || onDetour(null);
  useEventListener('document', 'keydown', (event) => {
    const action = { PageDown: next, ArrowRight: next, PageUp: back, ArrowLeft: back }[
      unclaimedShortcutKey(event) ?? ''
    ];
    if (action === undefined || document.querySelector('dialog[open], [role="menu"]') !== null) return;
    event.preventDefault();
    action();
  });
  const countUpTo = (end: number) => steps.slice(0, end).filter(({ isTable }) => !isTable).length;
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
  const carryOut = ({ label, action }: ScenarioButton) => {
    const found = continueRun(step.run, step.time, action);
    if (!found.ok) return setNote({ step, error: found.error });
    const { run, end, unaskedLosses } = found.value;
    const after = {
      id: 'button',
      run,
      time: end,
      sentence: plainSentence(label),
      about: { untold: unaskedLosses },
      scene: scenario,
      number: 0,
      line: null,
    };
    onDetour({ lesson, steps: [{ ...step, run }, after] });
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
  const [number, count] = [countUpTo(narratedIndex + 1), countUpTo(steps.length)];
  const place = steps[narratedIndex].isTable ? words.table.name : words.step.place(number, count);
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
        {steps.length === 1 ? null : (
          <>
            <Button variant="plain" icon={<Icon name="previous" />} disabled={narratedIndex === 0} onClick={back}>
              {story.back}
            </Button>
            <span className="quiet">{steps[narratedIndex].isTable ? words.table.name : story.step(number, count)}</span>
          </>
        )}
        <Button
          variant="plain"
          icon={<Icon name={offersTakeOver ? 'hand' : 'next'} />}
          disabled={isLast && !offersTakeOver}
          onClick={isLast ? takeOver : next}
        >
          {offersTakeOver ? story.takeOver : story.next}
        </Button>
        {(isLast ? scenario.buttons : []).map((button) => (
          <Button key={button.line} onClick={() => carryOut(button)}>
            {button.label}
          </Button>
        ))}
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
