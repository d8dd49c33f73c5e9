import { createLazyCache, useLocalizedResource } from '../../i18n';
import { loadFaqTexts } from '../../i18n/faq-text-loaders';

const BUG_TEXTS = createLazyCache((language) => loadFaqTexts(language, ['bugs']));

/** The FAQ texts about real bugs, by ID. Undefined while they load. */
export const useBugTitles = () => useLocalizedResource(BUG_TEXTS).data;
