import { useCallback, useEffect, useRef, useState } from 'react';
import { readyLectureOf } from '../../content/tours/catalog';
import { markdownOf } from '../../engine/scenario-text/syntax/sentences';
import { LECTURE_LIMITS, type Lecture, type LectureStep } from '../../engine/share/lecture-file';
import { type Language, LECTURE_EDITOR_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { latestCopyOf, namedCopyOf, nameOfLecture } from '../../presenting/lecture-copies';
import {
  restoreLectureStep,
  withEditedLectureStep,
  withInsertedSteps,
  withoutLectureStep,
} from '../../presenting/lecture-edits';
import { useLectureSession } from '../../presenting/lecture-hooks';
import type { LectureSession } from '../../presenting/lecture-session';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import {
  editableNotesOf,
  type IsolatedSlide,
  isolateSlide,
  isolateStorySlide,
  lectureOfStory,
} from '../../presenting/plan/slide-edits';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { getSavedLectureStore, savedLectureAddress } from '../../presenting/saved-lectures';
import { navigate } from '../../store/address/url-writer';
import { Button, Dialog, onSingleClick } from '../../ui';
import { LimitedTextField } from '../../views/LimitedTextField';
import { type SavedSlide, type SlideEdit, type SlideProblem, saveSlide } from './save-slide';
import { saveToScenario, scenarioSlideOf } from './scenario-slide';
import { slideRemoval } from './slide-removal';

async function loadEditable({ source, plan }: LectureSession, slide: SlideStep, language: Language) {
  const { id } = slide;
  if (source.type === 'chapter') {
    const story = lectureOfStory(source.id, (await loadStoryPlan(source.id, language, id)) ?? plan);
    const all = getSavedLectureStore().refresh();
    const original = namedCopyOf(story, all, await LECTURE_EDITOR_TEXTS.load(language));
    // An instructor who opens a ready-made lecture again keeps editing the same copy, even from another edition.
    const ready = readyLectureOf(source.id);
    const copy = ready && (latestCopyOf(ready, all, source.id === ready) ?? latestCopyOf(ready, all));
    return {
      id: copy?.id,
      original,
      origin: ready ? source.id : null,
      isolated: await isolateStorySlide(original, id, language),
      scenario: null,
    };
  }
  if (!plan.custom) throw new Error('Only a story or a custom lecture has slides to edit.');
  const { lecture } = plan.custom;
  const scenario = scenarioSlideOf(lecture, slide, language);
  const isolated = scenario?.isolated ?? (await isolateSlide(lecture, plan.steps, id, language));
  return { id: plan.custom.id, original: lecture, origin: null, isolated, scenario };
}

const scrollIntoView = (button: HTMLElement | null) => button?.scrollIntoView({ block: 'nearest' });

const openEditor = (id: string) => navigate(`#teach=${id}`);

/** @param suffix what follows the step's number in the slide's ID, if it isn't the step's first slide */
function present(
  session: LectureSession,
  { id, lecture, at }: Pick<SavedSlide, 'id' | 'lecture' | 'at'>,
  suffix = '',
): void {
  slideRemoval.setState(null, true);
  if (lecture.steps.length === 0) openEditor(id);
  else
    session.openEdited(
      `${savedLectureAddress({ id, lecture })}&cue=${Math.min(at + 1, lecture.steps.length)}${suffix}`,
    );
}

function undoRemoval(session: LectureSession, { id, origin, before }: SavedSlide): void {
  const shelf = getSavedLectureStore();
  const latest = shelf.refresh().find((saved) => saved.id === id);
  const restored = latest && restoreLectureStep(before.lecture, before.at, latest.lecture);
  if (restored) shelf.change(id, () => restored.lecture);
  // If another tab deleted the lecture or filled it to its limit, restore the slide in a new copy.
  present(session, restored ? { ...restored, id } : { ...before, id: shelf.add(before.lecture, origin) });
}

/** A problem that saving again doesn't override. */
type Refusal = { readonly type: 'refused'; readonly message: string };

export interface EditSlideDialogProps {
  /** Whether the audience may be looking at this window, so that the notes stay hidden until they're asked for. */
  readonly isProjected: boolean;
  readonly onClose: () => void;
}

/** Changes the current slide in the instructor's own copy of the lecture, and then presents that copy. */
export function EditSlideDialog({ isProjected, onClose }: EditSlideDialogProps) {
  const session = useLectureSession();
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const { app, language } = useTexts();
  const texts = editor.slide;
  // The other window can move on or replace the lecture while this dialog is open.
  const [{ opened, slide }] = useState({ opened: session, slide: session.player.written[session.state().place.index] });
  const load = useCallback((language: Language) => loadEditable(opened, slide, language), [opened, slide]);
  const { data, failed } = useLocalizedResource(load);
  const [typedCaption, setCaption] = useState<string>();
  const [typedNotes, setNotes] = useState<string>();
  const [hidesNotes, setHidesNotes] = useState(isProjected);
  const [title, setTitle] = useState(slide.heading);
  const [added, setAdded] = useState('');
  const [addedTitle, setAddedTitle] = useState('');
  const [problem, setProblem] = useState<SlideProblem | Refusal | null>(null);
  const [isSaving, setSaving] = useState(false);
  const [isLeaving, setLeaving] = useState(false);
  const fields = useRef<HTMLDivElement>(null);
  // Opening the dialog focuses its Close button, which overrides `autoFocus`.
  useEffect(() => {
    const field = data && fields.current?.querySelector('textarea');
    field?.focus();
    field?.setSelectionRange(field.value.length, field.value.length);
  }, [data]);
  if (data === undefined && !failed) return null;
  const { original, origin, isolated, scenario } = data ?? {};
  const id = session.plan.custom?.id ?? data?.id;
  const name = nameOfLecture(id, getSavedLectureStore().getState(), editor) ?? original?.name ?? '';
  const shownCaption = scenario?.caption ?? markdownOf(slide.sentence);
  const caption = typedCaption ?? shownCaption;
  const shownNotes = scenario?.notes ?? (isolated ? editableNotesOf(isolated.lecture.steps[isolated.at], slide) : '');
  const notes = typedNotes ?? shownNotes;
  const isRenoted = notes !== shownNotes;
  const isReworded = caption !== shownCaption;
  const isRetitled = title !== slide.heading;
  const isAdding = (addedTitle + added).trim() !== '';
  const isChanged = isReworded || isRenoted || isRetitled || isAdding;
  const submit = async (edit: Pick<SlideEdit, 'apply' | 'replaces'>, onSaved: (saved: SavedSlide) => void) => {
    if (!original || !isolated || isSaving) return;
    setSaving(true);
    const accepted = problem?.type === 'refused' ? null : problem;
    const result = await saveSlide({ ...edit, id, original, origin, isolated, language, accepted }).catch(() => null);
    setSaving(false);
    if (result?.type !== 'saved') return setProblem(result ?? { type: 'refused', message: app.missing.text });
    onClose();
    onSaved(result);
  };
  const words = { ...(isReworded && { caption }), ...(isRenoted && { notes }), ...(isRetitled && { title }) };
  const withTypedWords = ({ lecture: before, at }: IsolatedSlide): IsolatedSlide => {
    const lecture = Object.keys(words).length > 0 ? withEditedLectureStep(before, at, words) : before;
    if (!isAdding) return { lecture, at };
    const text: LectureStep = { type: 'text', title: addedTitle, ...(added !== '' && { caption: added }) };
    return withInsertedSteps(lecture, at + 1, [text], slide);
  };
  const submitTyped = (onSaved: (saved: SavedSlide) => void) => {
    if (!scenario)
      return submit({ apply: withTypedWords, replaces: { caption: isReworded, notes: isRenoted } }, onSaved);
    const edit = scenario.editOf(words, id);
    if (typeof edit === 'string') return setProblem({ type: 'refused', message: texts[edit] });
    const apply: SlideEdit['apply'] = ({ lecture, at }) => ({ lecture: withEditedLectureStep(lecture, at, edit), at });
    return submit({ apply, replaces: { caption: 'caption' in edit, notes: 'notes' in edit } }, (saved) => {
      saveToScenario(saved.lecture.steps[saved.at]);
      onSaved(saved);
    });
  };
  const suffix = scenario ? slide.id.replace(/^\d+/, '') : '';
  const save = () => (isChanged ? submitTyped((saved) => present(session, saved, suffix)) : onClose());
  const remove = () =>
    submit({ apply: ({ lecture, at }) => ({ lecture: withoutLectureStep(lecture, at), at }) }, (saved) => {
      present(session, saved);
      slideRemoval.setState({ lecture: saved.lecture, undo: (reopened) => undoRemoval(reopened, saved) }, true);
    });
  const editWhole = (whole: Lecture) =>
    isChanged
      ? submitTyped((saved) => openEditor(saved.id))
      : openEditor(id ?? getSavedLectureStore().add(whole, origin));
  const about = !scenario?.isTied ? texts.about(name) : scenario.isTitle ? texts.aboutTitle : texts.aboutScenario;
  const field = { rows: 3, maxLength: LECTURE_LIMITS.caption };
  return (
    <Dialog title={texts.title} closeLabel={app.close} onClose={() => (isChanged ? setLeaving(true) : onClose())}>
      <div ref={fields} className="sections">
        {isolated ? (
          <>
            {isolated.lecture.steps[isolated.at].type === 'text' && (
              <LimitedTextField
                maxLength={LECTURE_LIMITS.title}
                label={editor.heading}
                value={title ?? ''}
                onChange={setTitle}
              />
            )}
            <LimitedTextField
              {...field}
              label={scenario?.isTitle ? editor.heading : editor.caption}
              value={caption}
              onChange={setCaption}
            />
            {hidesNotes ? (
              <div>
                <Button onClick={() => setHidesNotes(false)}>{texts.showNotes}</Button>
              </div>
            ) : (
              <LimitedTextField
                autoFocus={isProjected}
                rows={4}
                maxLength={LECTURE_LIMITS.notes}
                label={editor.notes}
                hint={isProjected ? texts.notesOnScreen : editor.notesHint}
                value={notes}
                onChange={setNotes}
              />
            )}
            {!scenario && <LimitedTextField {...field} label={texts.addAfter} value={added} onChange={setAdded} />}
            {isAdding && (
              <LimitedTextField
                maxLength={LECTURE_LIMITS.title}
                label={texts.addedTitle}
                value={addedTitle}
                onChange={setAddedTitle}
              />
            )}
            <p className="quiet">{getSavedLectureStore().isSaved() ? about : editor.notKept}</p>
          </>
        ) : (
          <p>{failed ? app.missing.text : texts.generated}</p>
        )}
        {problem && (
          <p role="alert">
            {problem.type === 'reworded'
              ? [problem.caption && texts.reworded(problem.caption), problem.notes && texts.renoted(problem.notes)]
                  .join(' ')
                  .trim()
              : problem.type === 'refused'
                ? problem.message
                : { full: editor.faults.full(LECTURE_LIMITS.steps), gone: texts.gone }[problem.type]}
          </p>
        )}
        {isLeaving && isChanged && <p role="alert">{texts.unsaved}</p>}
        <div className="wrap">
          {isolated && (
            <>
              <Button variant="primary" onClick={save}>
                {texts.save}
              </Button>
              {isLeaving && isChanged && (
                <Button ref={scrollIntoView} onClick={onClose}>
                  {texts.discard}
                </Button>
              )}
              {!scenario && isolated.lecture.steps.length > 1 && (
                <Button onClick={onSingleClick(remove)}>{texts.remove}</Button>
              )}
            </>
          )}
          {original && <Button onClick={() => editWhole(original)}>{texts.whole}</Button>}
        </div>
      </div>
    </Dialog>
  );
}
