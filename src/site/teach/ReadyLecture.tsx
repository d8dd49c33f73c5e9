import { Suspense } from 'react';
import { LECTURE_OUTLINES, slidesOfSection } from '../../content/ready-lectures';
import type { ReadyLectureId } from '../../content/tours/catalogue';
import { lectureToJson } from '../../engine/share/lecture-file';
import { CHAPTER_LIST_TEXTS, createLazyCache, useLocalizedResource, useTexts } from '../../i18n';
import { PrintedStepPicture, stillOfSlide } from '../../presenting/PrintedStepPicture';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { SentenceText } from '../../steps/SentenceText';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { LectureOutlets } from './LectureOutlets';

const PLANS = createLazyCache((language, id = '') => loadStoryPlan(id, language));

interface ReadyLectureProps {
  readonly id: ReadyLectureId;
  /** The slides to preview, for the lecture at the top of the page. */
  readonly previews?: readonly string[];
}

export function ReadyLecture({ id, previews }: ReadyLectureProps) {
  const { title, about } = useTexts(CHAPTER_LIST_TEXTS)[id];
  const { data: plan, failed } = useLocalizedResource(previews ? PLANS : null, id);
  const steps = plan?.steps ?? [];
  // A phone's prerendered page already shows the slides, and it stays up as long as anything is busy.
  const isBusy = usePageLayout().form === 'narrow' && plan === undefined && !failed;
  const lecture = {
    name: title,
    steps: LECTURE_OUTLINES[id].map(
      (section) =>
        ({ type: 'part', chapter: id, cue: slidesOfSection(section)[0].id, minutes: section.minutes }) as const,
    ),
  };
  const address = `#lecture=${id}`;
  return (
    <section className={previews && 'teach__core'}>
      <div className="stack">
        <h2>{title}</h2>
        <p className="quiet">{about}</p>
        <LectureOutlets
          name={title}
          hasOurNotes
          isMain={previews !== undefined}
          open={() => ({ address, embedAddress: () => `#embed&story=${id}` })}
          file={{ text: lectureToJson(lecture), ending: 'lecture.json' }}
          original={lecture}
        />
      </div>
      {previews && (
        <div className="teach__slides" aria-busy={isBusy}>
          {steps.map(
            (step) =>
              previews.includes(step.id) && (
                <a key={step.id} href={`${address}&cue=${step.id}`}>
                  <Suspense fallback={null}>
                    <PrintedStepPicture step={step} still={stillOfSlide(step, [step])} width={230} />
                  </Suspense>
                  <SentenceText sentence={step.sentence} />
                </a>
              ),
          )}
        </div>
      )}
    </section>
  );
}
