import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../i18n';
import {
  LANDSCAPE_STAGE,
  LAPTOP_STAGE,
  PHONE_STAGE,
  STAGED_CHAPTER_IDS,
  stillsOfChapter,
} from '../../testing/pictures/chapter-films';
import { findCoveredMarks, findHiddenLabels, findStruckCaptions } from '../../testing/pictures/find-covered-marks';
import { findFalseCounts } from '../../testing/pictures/find-false-counts';
import { findMiscounts } from '../../testing/pictures/find-miscounts';

describe.each(STAGED_CHAPTER_IDS)('%s', (id) => {
  test.each(LANGUAGES)(
    'in %s, no word is covered, no count is false, and a phone has room for each verdict',
    async (language) => {
      const [laptop, phone] = [await stillsOfChapter(id, language), await stillsOfChapter(id, language, PHONE_STAGE)];
      const verdictsOf = (stills: typeof laptop) =>
        stills
          .filter(({ marks }) => marks.some(({ key, type }) => type === 'text' && /^(verdict|violation)/.test(key)))
          .map((still) => still.id);
      const faultsOf = (stills: typeof laptop, size: typeof PHONE_STAGE) =>
        stills.flatMap((still) =>
          [
            ...findCoveredMarks(still),
            ...findHiddenLabels(still.marks),
            ...findStruckCaptions(still.marks),
            ...findFalseCounts(still.marks),
            ...findMiscounts(still.sentence, language, still.marks),
          ].map((fault) => `${still.id} at ${size.width}: ${fault}`),
        );
      const landscape = await stillsOfChapter(id, language, LANDSCAPE_STAGE);
      expect([
        ...faultsOf(laptop, LAPTOP_STAGE),
        ...faultsOf(phone, PHONE_STAGE),
        ...faultsOf(landscape, LANDSCAPE_STAGE),
      ]).toEqual([]);
      expect(verdictsOf(phone)).toEqual(verdictsOf(laptop));
    },
  );
});
