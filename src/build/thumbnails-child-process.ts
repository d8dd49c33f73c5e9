import { renderToStaticMarkup } from 'react-dom/server';
import { COURSE } from '../content/course';
import { OPENING_STEPS } from '../content/thumbnail-steps';
import { loadTexts } from '../i18n';
import { LANGUAGES } from '../i18n/language';
import { CLOSE_UPS } from '../site/shell/contents/close-ups';
import { loadCloseUp, loadThumbnail } from '../site/shell/contents/load-thumbnail';

/** The SVG markup of each thumbnail, by file (`LANGUAGE` or `close-LANGUAGE`) and then by its `TOUR/STEP`. */
export type DrawnThumbnails = Record<string, Record<string, string>>;

/** Prints the thumbnails as JSON. */
export async function main(): Promise<number> {
  const drawn: DrawnThumbnails = {};
  for (const language of LANGUAGES) {
    const { stage } = await loadTexts(language);
    const drawAll = async (keys: readonly string[], load: typeof loadThumbnail) => {
      const markup: Record<string, string> = {};
      for (const key of keys) markup[key] = renderToStaticMarkup((await load(language, key))(stage));
      return markup;
    };
    drawn[language] = await drawAll(
      [...COURSE.map((part) => part.key), ...Object.values(OPENING_STEPS)],
      loadThumbnail,
    );
    drawn[`close-${language}`] = await drawAll(Object.keys(CLOSE_UPS), loadCloseUp);
  }
  process.stdout.write(JSON.stringify(drawn));
  return 0;
}
