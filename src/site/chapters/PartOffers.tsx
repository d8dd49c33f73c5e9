import { COURSE, type CoursePart, writtenKeyOf } from '../../content/course';
import { type ChapterListTexts, TOUR_TEXTS, useTexts } from '../../i18n';
import { chapterAddress, stepAddress, summaryAddress } from '../../store/route';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { CHAPTER_SUBJECTS } from '../../store/texts/listed-chapters';
import { linkItem } from '../shell/site-menu';
import { ExerciseMenu } from './ExerciseMenu';
import type { WayOn } from './story-end';

export interface PartOffersProps {
  readonly part: CoursePart;
  readonly contents: ChapterListTexts;
  /** The link that skips the part's puzzle, if it's shown here. */
  readonly skip?: WayOn;
}

/** The end of a part offers one link and one menu, besides its primary button. */
export function PartOffers({ part, contents, skip }: PartOffersProps) {
  const { language, pages } = useTexts();
  const texts = useTexts(TOUR_TEXTS);
  const { tour, number, ending, line, deeper, asides, figure, offered = [] } = part;
  const from = `${tour}/${ending}`;
  const untold = COURSE.slice(COURSE.findLastIndex((one) => one.number < number && one.ending) + 1, number);
  const [first, ...others] = [
    skip,
    number === COURSE.length && { label: pages.running, address: stepAddress(CHAPTER_SUBJECTS.running[0]) },
    asides.length > 0 && {
      label: texts.asides[part.key],
      address: chapterAddress({ chapter: tour, stepId: asides[0], from }),
    },
    hasArticle() && {
      label: figure ? texts.figures[figure] : pages.article.section,
      address: articleAddress(language, figure ?? untold[0].anchor),
    },
    deeper && {
      label: texts.deeper(contents[deeper[0]].title),
      address: chapterAddress({ chapter: deeper[0], stepId: `${deeper[1]}-opening`, from }),
    },
    line && { label: texts.inSummary(pages.summary), address: summaryAddress(line) },
  ].flatMap((link) => link || []);
  return (
    <>
      {first && (
        <a className="button button--plain" href={first.address}>
          {first.label}
        </a>
      )}
      <ExerciseMenu
        exercises={[...offered, ...untold.map(writtenKeyOf)]}
        from={from}
        reading={others.map(({ label, address }) => linkItem(address, label, address))}
      />
    </>
  );
}
