import { renderToStaticMarkup } from 'react-dom/server';
import { COURSE } from '../content/course';
import { OPENING_STEPS } from '../content/thumbnail-steps';
import { loadTexts } from '../i18n';
import { LANGUAGES, type Language } from '../i18n/language';
import { loadThumbnail } from '../site/shell/contents/load-thumbnail';

/** The SVG markup of each thumbnail, by language and then by its `TOUR/STEP`. */
export type DrawnThumbnails = Record<Language, Record<string, string>>;

/** Prints the thumbnails as JSON. */
export async function main(): Promise<number> {
  const drawn: DrawnThumbnails = {};
  for (const language of LANGUAGES) {
    const { stage } = await loadTexts(language);
    drawn[language] = {};
    for (const key of [...COURSE.map((part) => part.key), ...Object.values(OPENING_STEPS)]) {
      const draw = await loadThumbnail(language, key);
      drawn[language][key] = renderToStaticMarkup(draw(stage));
    }
  }
  process.stdout.write(JSON.stringify(drawn));
  return 0;
}
