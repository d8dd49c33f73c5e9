import { memo, type ReactNode, type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { ScenarioPicture } from '../../activities/editor/ScenarioPicture';
import { idOfKey, saveText } from '../../activities/editor/saved-texts';
import { typedTitleOf } from '../../activities/editor/scenario-title';
import { protocolInLink } from '../../engine/protocols/detect-protocol';
import {
  type IdentifiedStep,
  LECTURE_LIMITS,
  type Lecture,
  type LecturePartStep,
  type LectureStep,
  lectureToJson,
  withoutIdentity,
} from '../../engine/share/lecture-file';
import {
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  LECTURE_EDITOR_TEXTS,
  TEACH_PAGE_TEXTS,
  TOUR_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { LazyClassDialog, LazyShareDialog } from '../../presenting/lazy-lecture-components';
import { latestCopyOf, nameOfLecture } from '../../presenting/lecture-copies';
import {
  isSame,
  type LectureStepEdit,
  type LectureStepMove,
  lectureStepToMove,
  moveLectureStep,
  parseMinutes,
  restoreLectureStep,
  withEditedLectureStep,
  withInsertedSteps,
  withoutLectureStep,
} from '../../presenting/lecture-edits';
import { createLectureStepLoader, splitLecturePart } from '../../presenting/plan/custom-lecture-plan';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { backupLabelsAmong, getSavedLectureStore, savedLectureAddress } from '../../presenting/saved-lectures';
import { scenarioOfStep } from '../../presenting/scenario-ties';
import { importLinkCodec } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { editorAddress, savedScenarioAddress } from '../../store/route';
import { shallowEqual } from '../../store/shallow-equal';
import { Button, Icon, IconButton, onSingleClick, useStoreSelector } from '../../ui';
import { useLatest } from '../../ui/useLatest';
import { LimitedTextField } from '../../views/LimitedTextField';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PrivateLink } from '../../views/PrivateLink';
import { BackToListLink } from '../shell/BackToListLink';
import { AddLectureSteps } from './AddLectureSteps';
import { LectureSize, StorageWarning } from './LectureFacts';
import type { ScenarioStepEditorProps } from './ScenarioStepEditor';
import { StepThumbnail } from './StepThumbnail';
import { useFaultyScenarios } from './useFaultyScenarios';
import { type LectureFileActions, useLectureFileActions } from './useLectureFileActions';
import './lectures.css';
import { STORY_CACHE } from '../../activities/chapter/load-story';
import { isTour, readyLectureOf } from '../../content/tours/catalog';
import { markdownOf, parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { editableNotesOf } from '../../presenting/plan/slide-edits';
import { useEventListener } from '../../ui/useEventListener';

export function LectureEditor({ id }: { readonly id: string }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const all = useStoreSelector(getSavedLectureStore());
  const lecture = all.find((kept) => kept.id === id)?.lecture;
  const name = nameOfLecture(id, all, texts);
  usePageTitle(name === undefined ? null : texts.pageTitle(name));
  return (
    <main className="teach editor page-body">
      <BackToListLink href="#teach">{texts.back}</BackToListLink>
      {lecture === undefined ? <p role="status">{texts.gone}</p> : <Fields id={id} lecture={lecture} />}
    </main>
  );
}

/** Reverts one edit, or returns undefined if that's no longer possible. */
type Undo = (latest: Lecture) => Lecture | undefined;

function Fields({ id, lecture }: { readonly id: string; readonly lecture: Lecture }) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app, language } = useTexts();
  const tools = useLectureFileActions();
  const [undos, setUndos] = useState<readonly Undo[]>([]);
  const addUndo = (undo: Undo) => setUndos((earlier) => [...earlier, undo]);
  const undoIndex = undos.findLastIndex((undo) => undo(lecture) !== undefined);
  const [openId, setOpenId] = useState<string | null>(null);
  /** The index at which to insert new steps, or null to append them. */
  const [place, setPlace] = useState<number | null>(null);
  const closeRow = () => {
    setOpenId(null);
    setPlace(null);
  };
  const [dragged, setDragged] = useState<Drag | null>(null);
  const rows = useRef<HTMLOListElement>(null);
  const slides = useSteps(lecture.steps);
  const faulty = useFaultyScenarios(lecture);
  const change = (change: (lecture: Lecture) => Lecture) => getSavedLectureStore().change(id, change);
  /** Applies an edit and offers Undo, but only while the lecture is unchanged, since it restores the old version. */
  const changeWithUndo = (edit: (lecture: Lecture) => Lecture) =>
    change((before) => {
      const after = edit(before);
      addUndo((latest) => (isSame(latest, after) ? before : undefined));
      return after;
    });
  /** Moves a step and offers Undo, which moves it back without undoing later edits. */
  const moveWithUndo = (from: number, to: number, onMoved?: (moved: Lecture) => void) => {
    const { id: stepId } = lecture.steps[from];
    addUndo((latest) => {
      const at = latest.steps.findIndex((step) => step.id === stepId);
      return at < 0 ? undefined : moveLectureStep(latest, at, from);
    });
    change((one) => {
      const moved = moveLectureStep(one, from, to);
      onMoved?.(moved);
      return moved;
    });
  };
  const address = savedLectureAddress({ id, lecture });
  const sourceOf = useSources();
  const push = useRef<LectureStepMove>(null);
  const move = (row: number, by: LectureStepMove['by'], isPointed: boolean) => {
    const from = lectureStepToMove(lecture, row, by, push.current);
    const at = from + by;
    if (at < 0 || at >= lecture.steps.length) return;
    flushSync(() => {
      moveWithUndo(from, at, ({ steps }) => {
        push.current = { row, by, at, steps };
      });
      tools.say(texts.moved(from + 1, at + 1));
      if (lecture.steps[from].id === openId) setPlace(at + 1);
      else closeRow();
    });
    // The focus follows the moved step. After a click, the page doesn't scroll, so the pointer stays over the same row.
    const button = rows.current?.children[at].querySelector<HTMLElement>(by < 0 ? '.is-earlier' : '.is-later');
    button?.focus({ preventScroll: true });
    if (!isPointed) button?.scrollIntoView({ block: 'nearest' });
  };
  const moveTo = (from: number, to: number) => {
    if (from === to) return;
    flushSync(() => moveWithUndo(from, to));
    tools.say(texts.moved(from + 1, to + 1));
    closeRow();
    rows.current?.children[to].querySelector<HTMLElement>('.editor__what')?.focus();
  };
  const latestLecture = () =>
    getSavedLectureStore()
      .refresh()
      .find((saved) => saved.id === id)?.lecture;
  /** Replaces a step, unless it was edited or removed while its replacement was loading. */
  const replace = (step: IdentifiedStep, steps: Lecture['steps']) => {
    const current = latestLecture();
    if (!current?.steps.some((one) => isSame(one, step))) return;
    if (current.steps.length - 1 + steps.length > LECTURE_LIMITS.steps)
      return tools.say(texts.faults.full(LECTURE_LIMITS.steps));
    changeWithUndo((one) => ({ ...one, steps: one.steps.flatMap((kept) => (kept.id === step.id ? steps : kept)) }));
  };
  const changeCluster = async (step: IdentifiedStep) => {
    const slide = slides?.get(keyOf(step));
    const scenario = slide && (await import('./scenario-step-of-slide')).scenarioStepOfSlide(step, slide);
    tools.say(scenario ? texts.clusterChanged : texts.noTable);
    if (scenario) replace(step, [{ id: step.id, ...scenario }]);
  };
  const split = async (part: IdentifiedStep & LecturePartStep) => {
    const steps = await splitLecturePart(part, language);
    if (steps.length === 0) return tools.say(texts.unknownStep);
    replace(part, steps);
    closeRow();
  };
  const undo = () => {
    change((latest) => undos[undoIndex](latest) ?? latest);
    setUndos(undos.slice(0, undoIndex));
    tools.say('');
    closeRow();
  };
  useEventListener('window', 'keydown', (event) => {
    // Fields and dialogs have an undo of their own.
    const isTaken =
      event.target instanceof Element && event.target.closest('input, textarea, dialog, [contenteditable]');
    const isUndo = event.key.toLowerCase() === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey;
    if (undoIndex < 0 || isTaken || !isUndo) return;
    event.preventDefault();
    undo();
  });
  const show = (at: number) => {
    if (lecture.steps[at].id === openId) return closeRow();
    setOpenId(lecture.steps[at].id);
    setPlace(at + 1);
  };
  /** Opens a scenario step in the editor. A copy first becomes a saved scenario that the step is tied to. */
  const editScenario = (stepId: string) => {
    const steps = latestLecture()?.steps ?? [];
    const at = steps.findIndex((one) => one.id === stepId);
    const step = steps[at];
    if (step?.type !== 'scenario') return;
    const savedAs = idOfKey((scenarioOfStep(step) ?? saveText(step.text, null)).key);
    if (savedAs !== step.savedAs) change((one) => withEditedLectureStep(one, at, { savedAs }));
    navigate(savedScenarioAddress(savedAs), { state: { fromLecture: id } });
  };
  const edit = async (at: number) => {
    const step = lecture.steps[at];
    if (step.type !== 'scenario') return show(at);
    const isPlain = !scenarioOfStep(step) && (await import('./has-actions')).hasActions(step.text) === false;
    if (isPlain) show(at);
    else editScenario(step.id);
  };
  const actions = useLatest<RowActions>({
    open: show,
    edit: (at) => void edit(at).catch(() => tools.say(app.missing.text)),
    drag: (from) => setDragged(from === null ? null : { from, over: from }),
    move,
    setMinutes: (at, minutes) => change((one) => withEditedLectureStep(one, at, { minutes })),
    remove: (at) => {
      addUndo((latest) => restoreLectureStep(lecture, at, latest)?.lecture);
      tools.say(texts.stepRemoved);
      change((one) => withoutLectureStep(one, at));
      closeRow();
    },
  });
  return (
    <>
      <Name id={id} lecture={lecture} onChange={(name) => change((one) => ({ ...one, name }))} />
      {lecture.steps.length === 0 ? null : <ToTakeAway lecture={lecture} address={address} tools={tools} />}
      <div className="lectures__said" role="status">
        {tools.statusMessage}
        {undoIndex >= 0 && (
          <Button icon={<Icon name="undo" />} aria-keyshortcuts="Control+Z Meta+Z" onClick={onSingleClick(undo)}>
            {texts.undo}
          </Button>
        )}
      </div>
      {lecture.steps.length === 0 ? <p className="editor__none">{texts.none}</p> : null}
      <ol ref={rows} className="editor__steps ruled" aria-label={texts.stepList}>
        {lecture.steps.map((step, i) => (
          <li
            key={step.id}
            className={dragged?.over === i && dragged.from !== i ? (dragged.from < i ? 'is-after' : 'is-before') : ''}
            onDragOver={(event) => {
              if (dragged === null) return;
              event.preventDefault();
              if (dragged.over !== i) setDragged({ ...dragged, over: i });
            }}
            onDrop={(event) => {
              if (dragged === null) return;
              event.preventDefault();
              setDragged(null);
              moveTo(dragged.from, i);
            }}
          >
            <StepRow
              step={step}
              place={i}
              count={lecture.steps.length}
              where={sourceOf(step)}
              slide={slides?.get(keyOf(step))}
              address={`${address.replace(/&changed=\d+/, '')}&cue=${i + 1}`}
              isOpen={step.id === openId}
              isFaulty={faulty.includes(step.id)}
              actions={actions}
            />
            {step.id === openId ? (
              <>
                <MoveTo place={i} count={lecture.steps.length} onMove={(to) => moveTo(i, to)}>
                  {step.type === 'part' ? (
                    <Button onClick={onSingleClick(() => split(step).catch(() => tools.say(app.missing.text)))}>
                      {texts.split}
                    </Button>
                  ) : step.type === 'scenario' ? (
                    <Button onClick={onSingleClick(() => editScenario(step.id))}>{texts.scenarios.open}</Button>
                  ) : step.type === 'chapter' && isTour(step.chapter) ? (
                    <MakeItYours tour={step.chapter} stepId={step.cue.replace(/-(opening|closing)$/, '')} />
                  ) : (step.type === 'chapter' || step.type === 'run') && !slides?.get(keyOf(step))?.isQuestion ? (
                    <Button onClick={() => changeCluster(step).catch(() => tools.say(app.missing.text))}>
                      {texts.changeCluster}
                    </Button>
                  ) : null}
                </MoveTo>
                <Words
                  step={step}
                  slide={slides?.get(keyOf(step))}
                  onChange={(words) => change((one) => withEditedLectureStep(one, i, words))}
                />
              </>
            ) : null}
          </li>
        ))}
      </ol>
      <AddLectureSteps
        room={LECTURE_LIMITS.steps - lecture.steps.length}
        count={lecture.steps.length}
        place={place}
        onPlace={setPlace}
        onAdd={(steps) => {
          const wanted = place ?? lecture.steps.length;
          const before = wanted === 0 ? null : slides?.get(keyOf(lecture.steps[wanted - 1]));
          const { lecture: longer, at } = withInsertedSteps(lecture, wanted, steps, before);
          const added = longer.steps.slice(at, at + steps.length);
          change((one) => ({ ...one, steps: one.steps.toSpliced(at, 0, ...added) }));
          addUndo((latest) => {
            // Once a new step has been written in, Undo would throw those words away.
            const rest = latest.steps.filter((step) => !added.some((one) => isSame(one, step)));
            return rest.length + added.length === latest.steps.length ? { ...latest, steps: rest } : undefined;
          });
          tools.say('');
          if (place !== null) setPlace(at + steps.length);
          // Open a new text slide or question right away, since the instructor still has to write it.
          if (steps.length === 1 && ['scenario', 'text'].includes(steps[0].type) && !scenarioOfStep(steps[0])) {
            flushSync(() => setOpenId(added[0].id));
            // If the button kept the focus, each space that the instructor typed would add another step.
            const row = rows.current?.children[at];
            const heading = row?.querySelector<HTMLInputElement>('.editor__heading input');
            (heading ?? row?.querySelector<HTMLElement>('.editor__what'))?.focus();
            heading?.select();
          }
        }}
      />
    </>
  );
}

/**
 * Links to the tour's text in the scenario editor. A tour's step gets this instead of the button that changes its
 * cluster.
 */
function MakeItYours({ tour, stepId }: { readonly tour: string; readonly stepId: string }) {
  const text = useLocalizedResource(STORY_CACHE, tour).data?.lesson?.text;
  const label = useLocalizedResource(TOUR_TEXTS).data?.makeItYours;
  return (
    text && (
      <a className="button" href={editorAddress(text, stepId)}>
        {label}
      </a>
    )
  );
}

interface NameProps {
  readonly id: string;
  readonly lecture: Lecture;
  readonly onChange: (name: string) => void;
}

function Name({ id, lecture, onChange }: NameProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const all = useStoreSelector(getSavedLectureStore());
  const labeled = all.filter(backupLabelsAmong(all)).find((kept) => kept.id === id);
  const ready = labeled && readyLectureOf(labeled.origin);
  const isPassedOver = ready && [false, true].every((isFull) => latestCopyOf(ready, all, isFull)?.id !== id);
  return (
    <header className="editor__head">
      <PageHeading className="unseen">{nameOfLecture(id, all, texts)}</PageHeading>
      <input
        className="editor__name"
        aria-label={texts.name}
        autoComplete="off"
        maxLength={LECTURE_LIMITS.name}
        value={lecture.name}
        onChange={({ target }) => onChange(target.value)}
      />
      <p>
        {labeled && `${texts.backupLabel} · `}
        <LectureSize lecture={lecture} />
      </p>
      {isPassedOver && <p>{texts.notPresented}</p>}
    </header>
  );
}

interface ToTakeAwayProps {
  readonly lecture: Lecture;
  /** The URL hash that presents the lecture. */
  readonly address: string;
  readonly tools: LectureFileActions;
}

function ToTakeAway({ lecture, address, tools }: ToTakeAwayProps) {
  const { classroom, download } = useTexts(TEACH_PAGE_TEXTS);
  const [isInClass, setInClass] = useState(false);
  const [isDownloading, setDownloading] = useState(false);
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  return (
    <>
      <div className="wrap">
        <PrivateLink className="button button--primary" href={address}>
          <Icon name="play" />
          {texts.present}
        </PrivateLink>
        <Button icon={<Icon name="share" />} onClick={() => tools.copyLink(lecture, false)}>
          {texts.link}
        </Button>
        <Button icon={<Icon name="share" />} onClick={() => tools.copyLink(lecture, true)}>
          {texts.linkWithNotes}
        </Button>
        <Button icon={<Icon name="save" />} onClick={() => tools.save(lecture)}>
          {texts.save}
        </Button>
        <Button onClick={() => setDownloading(true)}>{download}</Button>
        <Button onClick={() => setInClass(true)}>{classroom.title}</Button>
        <StorageWarning hasWork />
      </div>
      {isDownloading && <LazyShareDialog first="slides" lecture={address} onClose={() => setDownloading(false)} />}
      {isInClass && (
        <LazyClassDialog
          title={lecture.name}
          file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
          address={address}
          onClose={() => setInClass(false)}
        />
      )}
    </>
  );
}

function useSources(): (step: LectureStep) => string {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app, common } = useTexts();
  const protocols: Readonly<Record<string, string>> = app.header.protocols;
  const chapters = useTexts(CHAPTER_LIST_TEXTS);
  const titles: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  const titleOf = (story: string) => chapters[readyLectureOf(story) ?? story]?.title ?? story;
  return (step) => {
    if (step.type === 'chapter') return titleOf(step.chapter);
    if (step.type === 'part') return common.labeled(texts.part, titleOf(step.chapter));
    if (step.type === 'challenge') return common.labeled(texts.challenge, titles[step.challenge] ?? step.challenge);
    if (step.type === 'scenario') return scenarioOfStep(step) ? texts.scenario : texts.scenarios.copy;
    if (step.type === 'text') return texts.textStep;
    return step.name ?? texts.run(step.at, protocols[protocolInLink(step.run) ?? '']);
  };
}

interface Drag {
  readonly from: number;
  readonly over: number;
}

interface MoveToProps {
  /** The step's zero-based index. */
  readonly place: number;
  readonly count: number;
  readonly onMove: (to: number) => void;
  readonly children: ReactNode;
}

/** Moves a step to any position; works by keyboard, too. */
function MoveTo({ place, count, onMove, children }: MoveToProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const [typed, setTyped] = useState(String(place + 1));
  return (
    <form
      className="editor__to row"
      onSubmit={(event) => {
        event.preventDefault();
        onMove(Math.min(count, Math.max(1, Number(typed))) - 1);
      }}
    >
      <label>
        {texts.placeOf(count)}{' '}
        <input
          className="input"
          inputMode="numeric"
          autoComplete="off"
          value={typed}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setTyped(target.value.replaceAll(/\D/g, '').slice(0, 3))}
        />
      </label>
      <Button type="submit" disabled={typed === '' || Number(typed) === place + 1}>
        {texts.move}
      </Button>
      {children}
    </form>
  );
}

/** Identifies a step by what it shows, ignoring what the instructor types. */
const keyOf = ({ minutes: _, notes: __, caption: ___, ...shown }: LectureStep) =>
  JSON.stringify(withoutIdentity(shown));

type Slides = ReadonlyMap<string, SlideStep | null>;

/** Each step's first slide, or null if it's missing. Returns undefined until the first load finishes. */
function useSteps(steps: readonly LectureStep[]): Slides | undefined {
  const texts = useTexts();
  const [slides, setSlides] = useState<Slides>();
  // An unchanged step keeps its slide, so that its row doesn't render again.
  const load = useMemo(() => {
    const known = new Map<string, SlideStep | null>();
    let read: ReturnType<typeof createLectureStepLoader> | undefined;
    return async (key: string) => {
      const links = await importLinkCodec();
      read ??= createLectureStepLoader({ texts, links });
      if (!known.has(key)) known.set(key, (await read(JSON.parse(key), 0))[0] ?? null);
      return [key, known.get(key) ?? null] as const;
    };
  }, [texts]);
  const keys = steps.map(keyOf).join('\n');
  useEffect(() => {
    let isWanted = true;
    Promise.all((keys.match(/[^\n]+/g) ?? []).map(load)).then(
      (loaded) => isWanted && setSlides(new Map(loaded)),
      () => undefined,
    );
    return () => {
      isWanted = false;
    };
  }, [keys, load]);
  return slides;
}

/** What a row's controls do. Each gets the row's index. */
interface RowActions {
  open(at: number): void;
  /** Like `open`, except that a scenario opens in the editor, unless it's a plain question that only this lecture has. */
  edit(at: number): void;
  /** Null when the drag ends. */
  drag(at: number | null): void;
  /** `isPointed` is true if the step was moved by mouse or touch instead of the keyboard. */
  move(at: number, by: LectureStepMove['by'], isPointed: boolean): void;
  setMinutes(at: number, minutes: number): void;
  remove(at: number): void;
}

interface StepRowProps {
  readonly step: LectureStep;
  /** The step's zero-based index. */
  readonly place: number;
  readonly count: number;
  readonly where: string;
  readonly slide: SlideStep | null | undefined;
  /** The URL that presents the lecture starting at this step. */
  readonly address: string;
  readonly isOpen: boolean;
  /** Whether the saved scenario that the step is tied to has an error. */
  readonly isFaulty: boolean;
  readonly actions: RefObject<RowActions>;
}

/** A keystroke reads the whole lecture from storage again, so steps are compared by value. */
const StepRow = memo(Row, ({ step: a, ...one }, { step: b, ...other }) => isSame(a, b) && shallowEqual(one, other));

function Row({ step, place, count, where, slide, address, isOpen, isFaulty, actions }: StepRowProps) {
  const onOpen = () => actions.current.open(place);
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { common } = useTexts();
  const number = place + 1;
  const missing = step.type === 'scenario' ? texts.faultyScenario : texts.unknownStep;
  // Keep the raw input until blur, because partial input such as "1." isn't a number yet.
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <div className="editor__step">
      <span
        className="editor__grip"
        aria-hidden="true"
        draggable
        onDragStart={({ dataTransfer, currentTarget }) => {
          dataTransfer.effectAllowed = 'move';
          // Firefox won't start a drag unless some data is set.
          dataTransfer.setData('text/plain', String(number));
          dataTransfer.setDragImage(currentTarget.parentElement as HTMLElement, 10, 20);
          actions.current.drag(place);
        }}
        onDragEnd={() => actions.current.drag(null)}
      />
      <PrivateLink href={address} aria-label={texts.presentFrom(number)} className="quiet">
        {number}
      </PrivateLink>
      <button type="button" className="editor__what" aria-expanded={isOpen} onClick={onOpen}>
        <small>{[where, step.notes && texts.hasNotes].filter(Boolean).join(' · ')}</small>
        {step.type === 'scenario' && step.savedAs !== undefined ? (
          <div className="editor__thumbnail is-poster">
            <ScenarioPicture text={step.text} />
          </div>
        ) : (
          <StepThumbnail step={slide} />
        )}
        <span>
          {slide === null
            ? missing
            : (step.type === 'part' && slide?.part) ||
              (step.type === 'scenario' && typedTitleOf(step.text)) ||
              slide?.heading ||
              parseSentence(step.caption ?? '').text ||
              slide?.sentence.text ||
              slide?.name}
        </span>
        {isFaulty && slide !== null && <span className="lectures__fault">{texts.scenarios.faulty}</span>}
        {slide?.isQuestion && <em>{slide.asks ? common.labeled(texts.question, slide.asks.text) : texts.question}</em>}
      </button>
      <label className="editor__minutes row quiet">
        <input
          className="input"
          inputMode="numeric"
          autoComplete="off"
          aria-label={texts.minutesOf(number)}
          value={typed ?? step.minutes ?? ''}
          onChange={({ target }) => {
            setTyped(target.value);
            actions.current.setMinutes(place, parseMinutes(target.value));
          }}
          onBlur={() => setTyped(null)}
        />
        {texts.minutes}
      </label>
      <IconButton
        label={texts.earlier(number)}
        className="is-earlier"
        icon={<Icon name="chevron" />}
        aria-disabled={place === 0}
        onClick={({ detail }) => actions.current.move(place, -1, detail > 0)}
        tip="end"
      />
      <IconButton
        label={texts.later(number)}
        className="is-later"
        icon={<Icon name="chevron" />}
        aria-disabled={number === count}
        onClick={({ detail }) => actions.current.move(place, 1, detail > 0)}
        tip="end"
      />
      <IconButton
        label={texts.editStep(number)}
        icon={<Icon name="pen" />}
        onClick={() => actions.current.edit(place)}
        tip="end"
      />
      <IconButton
        label={texts.removeStep(number)}
        icon={<Icon name="close" />}
        onClick={onSingleClick(() => actions.current.remove(place))}
        tip="end"
      />
    </div>
  );
}

const LazyScenarioStepEditor = lazyComponent<ScenarioStepEditorProps>(
  async () => (await import('./ScenarioStepEditor')).ScenarioStepEditor,
);

interface WordsProps {
  readonly slide: SlideStep | null | undefined;
  readonly step: LectureStep;
  readonly onChange: (words: LectureStepEdit) => void;
}

function Words({ step, slide, onChange }: WordsProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const isText = step.type === 'text';
  // The fields default to the slide's own words. Track when they're cleared so that the default doesn't reappear.
  const [isEmptied, setEmptied] = useState(false);
  return (
    <>
      {step.type === 'scenario' && !scenarioOfStep(step) ? (
        <LazyScenarioStepEditor text={step.text} onChange={(text) => onChange({ text, savedAs: undefined })} />
      ) : null}
      <div className="editor__words">
        {isText ? (
          <LimitedTextField
            label={texts.heading}
            className="editor__heading"
            maxLength={LECTURE_LIMITS.title}
            value={step.title}
            onChange={(title) => onChange({ title })}
          />
        ) : null}
        <LimitedTextField
          label={texts.notes}
          hint={texts.notesHint}
          rows={3}
          maxLength={LECTURE_LIMITS.notes}
          value={editableNotesOf(step, slide)}
          onChange={(notes) => onChange({ notes })}
        />
        {step.type === 'scenario' || step.type === 'part' ? null : (
          <LimitedTextField
            label={isText ? texts.text : texts.caption}
            hint={isText ? undefined : texts.captionHint}
            rows={3}
            maxLength={LECTURE_LIMITS.caption}
            value={step.caption ?? (slide && !isEmptied ? markdownOf(slide.sentence) : '')}
            onChange={(text) => {
              setEmptied(text === '');
              onChange({ caption: text });
            }}
          />
        )}
      </div>
    </>
  );
}
