import { Suspense } from 'react';
import { CORE_LECTURE, CORE_LECTURE_PICTURES, CORE_SECTIONS } from '../../content/ready-lectures';
import { lectureToJson } from '../../engine/share/lecture-file';
import {
  createLazyCache,
  LECTURE_EDITOR_TEXTS,
  READY_LECTURE_TEXTS,
  TEACH_PAGE_TEXTS,
  useLocalizedResource,
  useTexts,
} from '../../i18n';
import { PrintedStepPicture, stillOfSlide } from '../../presenting/PrintedStepPicture';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { getSavedLectureStore } from '../../presenting/saved-lectures';
import { SentenceText } from '../../steps/SentenceText';
import { Button } from '../../ui';
import { LectureOutlets } from './LectureOutlets';

const PLAN = createLazyCache((language) => loadStoryPlan(CORE_LECTURE, language));
const ADDRESS = `#lecture=${CORE_LECTURE}`;

/** "Raft in 45 minutes", with a few of its slides. */
export function CoreLecture() {
  const { title, sections } = useTexts(READY_LECTURE_TEXTS);
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const { edit } = useTexts(LECTURE_EDITOR_TEXTS);
  const steps = useLocalizedResource(PLAN).data?.steps ?? [];
  const lecture = {
    name: title,
    steps: steps.flatMap(({ id, part, minutes }) =>
      part === undefined ? [] : ({ type: 'part', chapter: CORE_LECTURE, cue: id, minutes } as const),
    ),
  };
  return (
    <section className="teach__core">
      <div className="stack">
        <h2>{title}</h2>
        <p className="quiet">{texts.readyAbout}</p>
        <p>{CORE_SECTIONS.map(({ id }) => sections[id]).join(' · ')}</p>
        <LectureOutlets
          name={title}
          isEmpty={steps.length === 0}
          hasOurNotes
          isMain
          isEmbeddable={false}
          open={() => ({ address: ADDRESS })}
          file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
        >
          <Button onClick={() => window.location.assign(`#teach=${getSavedLectureStore().add(lecture)}`)}>
            {edit}
          </Button>
        </LectureOutlets>
      </div>
      <div className="teach__slides">
        {steps.map(
          (step) =>
            CORE_LECTURE_PICTURES.includes(step.id) && (
              <a key={step.id} href={`${ADDRESS}&cue=${step.id}`}>
                <Suspense fallback={null}>
                  <PrintedStepPicture step={step} still={stillOfSlide(step, [step])} width={230} />
                </Suspense>
                <SentenceText sentence={step.sentence} />
              </a>
            ),
        )}
      </div>
    </section>
  );
}
