import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { placeAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { wayOnAfter } from './way-on';

interface Link {
  readonly label: string;
  readonly address: string;
}

/** For an exercise that was opened from the book: where it leads when it is done, and when she skips it. */
export function useWayOn(key: string, from: string | undefined): { readonly end: Link; readonly skip: Link } | null {
  const { language, pages } = useTexts();
  const words = useTexts(PROGRESS_TEXTS).next;
  if (from === undefined) return null;
  const { address, isExercise, isBack, part } = wayOnAfter(key, from);
  const title = part === undefined ? pages.summary : titleOfPart(part, language);
  const back = part === undefined ? pages.backToStory : words.backTo(title);
  return {
    end: { label: isBack ? back : isExercise ? words.oneMore : words.goOn(title), address },
    skip: { label: isBack ? pages.story.back : words.skip, address: placeAddress(from) },
  };
}
