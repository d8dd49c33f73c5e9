import { describe, expect, test } from 'vitest';
import { CHAPTERS } from '../../content/chapters/catalog';
import { LANGUAGES, type Language } from '../../i18n';
import { mainPathOf } from '../../steps/parts';
import {
  LANDSCAPE_STAGE,
  LAPTOP_STAGE,
  PHONE_STAGE,
  SHORT_PHONE_STAGE,
  STAGED_CHAPTER_IDS,
  stepsOfChapter,
  stillsOfChapter,
  stillsOfSteps,
} from '../../testing/pictures/chapter-films';
import { findCoveredMarks, findHiddenLabels, findStruckCaptions } from '../../testing/pictures/find-covered-marks';
import { findFalseCounts } from '../../testing/pictures/find-false-counts';
import { findMiscounts } from '../../testing/pictures/find-miscounts';

const faultsOf = (stills: Awaited<ReturnType<typeof stillsOfSteps>>, language: Language) =>
  stills.flatMap((still) =>
    [
      ...findCoveredMarks(still),
      ...findHiddenLabels(still.marks),
      ...findStruckCaptions(still.marks),
      ...findFalseCounts(still.marks),
      ...findMiscounts(still.sentence, language, still.marks),
    ].map((fault) => `${still.id} at ${still.layout.size.width}: ${fault}`),
  );

describe.each(STAGED_CHAPTER_IDS)('%s', (id) => {
  test.each(LANGUAGES)(
    'in %s, no word is covered, no count is false, and a phone has room for each verdict',
    async (language) => {
      const [laptop, phone] = [await stillsOfChapter(id, language), await stillsOfChapter(id, language, PHONE_STAGE)];
      const verdictsOf = (stills: typeof laptop) =>
        stills
          .filter(({ marks }) => marks.some(({ key, type }) => type === 'text' && /^(verdict|violation)/.test(key)))
          .map((still) => still.id);
      const landscape = await stillsOfChapter(id, language, LANDSCAPE_STAGE);
      expect([...faultsOf(laptop, language), ...faultsOf(phone, language), ...faultsOf(landscape, language)]).toEqual(
        [],
      );
      expect(verdictsOf(phone)).toEqual(verdictsOf(laptop));
    },
  );
});

describe.each(CHAPTERS.filter(({ together }) => !together))('the main path of $id', ({ id }) => {
  test.each(LANGUAGES)('in %s, no word is covered and no count is false, even on a short phone', async (language) => {
    const steps = mainPathOf(await stepsOfChapter(id, language));
    const stills = await Promise.all(
      [LAPTOP_STAGE, SHORT_PHONE_STAGE].map((size) => stillsOfSteps(steps, language, size)),
    );
    expect(faultsOf(stills.flat(), language)).toEqual([]);
  });
});
