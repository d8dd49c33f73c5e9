import { CHAPTERS } from '../../content/chapters/catalog';
import { coreTopicOf } from '../../content/core-topics';
import { COURSE, partWithStep } from '../../content/course';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { type ChapterLink, chapterAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';

/** The step that teaches a core challenge. For any other challenge, the course part or chapter that offers it. */
function lessonOf(challenge: string): ChapterLink | undefined {
  const part = COURSE.find(({ offered }) => offered?.includes(`challenge/${challenge}`));
  const chapter = part?.tour ?? CHAPTERS.findLast(({ challenges }) => challenges?.includes(challenge))?.id;
  const offeredAt = chapter === undefined ? undefined : { chapter, stepId: part?.ending ?? null };
  return coreTopicOf(challenge)?.challenges[challenge] ?? offeredAt;
}

export function LessonLink({ challenge }: { readonly challenge: string }) {
  const { language } = useTexts();
  const chapters = useTexts(CHAPTER_LIST_TEXTS);
  const { teaches } = useTexts(PROGRESS_TEXTS).result;
  const lesson = lessonOf(challenge);
  if (lesson === undefined) return null;
  const part = partWithStep(lesson.chapter, lesson.stepId);
  return (
    <a className="quiz__lesson" href={chapterAddress({ ...lesson, from: 'quiz' })}>
      {teaches(part ? titleOfPart(part, language) : chapters[lesson.chapter].title)}
    </a>
  );
}
