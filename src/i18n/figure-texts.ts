/** The figure texts for all languages are bundled together, because a figure on someone else's page loads nothing. */

import type { figureTexts } from './en/embed/figure';
import { LANGUAGES, languageFolder, negotiateLanguage } from './language';
import { overlayTexts } from './overlay-texts';

export type ScenarioFigureTexts = typeof figureTexts;

const FILES = import.meta.glob<ScenarioFigureTexts>('./*/embed/figure.ts', { eager: true, import: 'figureTexts' });
const STARTUP = import.meta.glob<Pick<ScenarioFigureTexts, 'stage'>>('./*/core/startup-texts.ts', {
  eager: true,
  import: 'startupTexts',
});

const TEXTS = Object.fromEntries(
  LANGUAGES.map((language) => {
    const folder = languageFolder(language);
    const stage = STARTUP[`./${folder}/core/startup-texts.ts`]?.stage;
    return [language, overlayTexts(FILES['./en/embed/figure.ts'], { stage }, FILES[`./${folder}/embed/figure.ts`])];
  }),
);

/** Falls back to English if there are no texts for this language tag. */
export const figureTextsIn = (tag: string): ScenarioFigureTexts => TEXTS[negotiateLanguage('auto', [tag])];
