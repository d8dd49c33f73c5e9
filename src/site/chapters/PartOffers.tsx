import { COURSE, type CoursePart, writtenKeyOf } from '../../content/course';
import { type ChapterListTexts, TOUR_TEXTS, useTexts } from '../../i18n';
import { chapterAddress } from '../../store/route';
import { CHAPTER_SUBJECTS } from '../../store/texts/listed-chapters';
import { ArticleLink } from '../shell/ArticleLink';
import { ExerciseMenu } from './ExerciseMenu';

export interface PartOffersProps {
  readonly part: CoursePart;
  readonly contents: ChapterListTexts;
}

/** The secondary links at the end of a part, next to its primary button. */
export function PartOffers({ part, contents }: PartOffersProps) {
  const texts = useTexts(TOUR_TEXTS);
  const { tour, number, ending, deeper, asides, exercises, offered = [] } = part;
  const from = `${tour}/${ending}`;
  const untold = COURSE.slice(COURSE.findLastIndex((one) => one.number < number && one.ending) + 1, number);
  const written = untold.map(writtenKeyOf).filter((key) => !exercises.includes(key));
  return (
    <>
      <ArticleLink className="button button--plain" anchor={untold[0].anchor} />
      {deeper && CHAPTER_SUBJECTS.deeper.includes(deeper[0]) && (
        <a
          className="button button--plain"
          href={chapterAddress({ chapter: deeper[0], stepId: `${deeper[1]}-opening`, from })}
        >
          {texts.deeper(contents[deeper[0]].title)}
        </a>
      )}
      {asides.length > 0 && (
        <a className="button button--plain" href={chapterAddress({ chapter: tour, stepId: asides[0], from })}>
          {texts.asides[part.key]}
        </a>
      )}
      <ExerciseMenu exercises={[...offered, ...written]} from={from} />
    </>
  );
}
