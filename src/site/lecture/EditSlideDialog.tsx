import { useCallback, useState } from 'react';
import { markdownOf } from '../../engine/scenario-text/syntax/sentences';
import {
  decodeLecture,
  encodeLecture,
  LECTURE_LIMITS,
  type Lecture,
  type LectureStep,
} from '../../engine/share/lecture-file';
import { type Language, LECTURE_EDITOR_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { withEditedLectureStep, withoutLectureSlide } from '../../presenting/lecture-edits';
import { useLectureSession } from '../../presenting/lecture-hooks';
import type { LectureSession } from '../../presenting/lecture-session';
import type { SlideStep } from '../../presenting/plan/lecture-plan';
import { isolateSlide, isolateStorySlide, lectureOfStory } from '../../presenting/plan/slide-edits';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { getSavedLectureStore, lectureAddress, saveLectureFromLink } from '../../presenting/saved-lectures';
import { Button, Dialog, PanelBody, TextField } from '../../ui';

async function loadEditable({ source, plan }: LectureSession, { id }: SlideStep, language: Language) {
  if (source.type === 'chapter') {
    const original = lectureOfStory(source.id, (await loadStoryPlan(source.id, language, id)) ?? plan);
    return { original, isolated: await isolateStorySlide(original, id, language) };
  }
  const read = source.type === 'named' ? decodeLecture(source.steps) : null;
  if (!read?.ok) throw new Error('Only a story or a saved lecture has slides to edit.');
  return { original: read.value, isolated: await isolateSlide(read.value, plan.steps, id, language) };
}

/** Changes the current slide in the instructor's own copy of the lecture, and then presents that copy. */
export function EditSlideDialog({ onClose }: { readonly onClose: () => void }) {
  const session = useLectureSession();
  const editor = useTexts(LECTURE_EDITOR_TEXTS);
  const { app } = useTexts();
  const texts = editor.slide;
  const [index] = useState(session.state().place.index);
  const slide = session.player.written[index];
  const load = useCallback((language: Language) => loadEditable(session, slide, language), [session, slide]);
  const { data, failed } = useLocalizedResource(load);
  const [caption, setCaption] = useState(markdownOf(slide.sentence));
  const [added, setAdded] = useState('');
  const [isFull, setFull] = useState(false);
  if (data === undefined && !failed) return null;
  const { original, isolated } = data ?? {};
  const keep = () => original && saveLectureFromLink(encodeLecture(original));
  const present = (lecture: Lecture, at: number) => {
    if (lecture.steps.length > LECTURE_LIMITS.steps) return setFull(true);
    const id = keep();
    if (id) getSavedLectureStore().change(id, () => lecture);
    onClose();
    const last = lecture.steps.length - 1;
    window.location.assign(last < 0 ? `#teach=${id}` : lectureAddress(lecture, Math.min(at, last)));
  };
  const save = () => {
    const isReworded = caption !== markdownOf(slide.sentence);
    if (!isolated || (!isReworded && added.trim() === '')) return onClose();
    const { at } = isolated;
    const lecture = isReworded ? withEditedLectureStep(isolated.lecture, at, { caption }) : isolated.lecture;
    if (added.trim() === '') return present(lecture, at);
    // A question has to be followed by its answer.
    const place = at + (slide.isQuestion && lecture.steps[at].type === 'chapter' ? 2 : 1);
    const text: LectureStep = { type: 'text', title: slide.inPart?.title ?? '', caption: added };
    present({ ...lecture, steps: lecture.steps.toSpliced(place, 0, text) }, place);
  };
  const remove = () => isolated && present(withoutLectureSlide(isolated.lecture, isolated.at), isolated.at);
  const field = { rows: 3, maxLength: LECTURE_LIMITS.caption };
  return (
    <Dialog title={texts.title} closeLabel={app.close} onClose={onClose}>
      <PanelBody label={texts.title}>
        <div className="sections">
          {isolated ? (
            <>
              <TextField {...field} label={editor.caption} value={caption} onChange={setCaption} />
              <TextField {...field} label={texts.addAfter} value={added} onChange={setAdded} />
              <p className="quiet">{getSavedLectureStore().isSaved() ? texts.about : editor.notKept}</p>
            </>
          ) : (
            <p>{failed ? app.missing.text : texts.generated}</p>
          )}
          {isFull && <p role="alert">{editor.faults.full(LECTURE_LIMITS.steps)}</p>}
          <div className="wrap">
            {isolated && (
              <>
                <Button variant="primary" onClick={save}>
                  {texts.save}
                </Button>
                <Button onClick={remove}>{texts.remove}</Button>
              </>
            )}
            {original && <Button onClick={() => window.location.assign(`#teach=${keep()}`)}>{texts.whole}</Button>}
          </div>
        </div>
      </PanelBody>
    </Dialog>
  );
}
