/** Every text of every language at once, for tests and the build. The page loads bundles lazily. */

import { type Language, languageFolder, languageInfo } from './language';
import { overlayTexts } from './overlay-texts';
import type {
  ClientTexts,
  DialogTexts,
  ExplanationTexts,
  InspectorTexts,
  NoticeTexts,
  ScenarioTexts,
  ScreenReaderTexts,
} from './text-bundles';
import type { Texts } from './texts-context';

const FILES = import.meta.glob<Record<string, unknown>>(
  [
    './*/core/scenarios.ts',
    './*/core/core-texts.ts',
    './*/core/startup-texts.ts',
    './*/explanations/explanations.ts',
    './*/player/bookmarks.ts',
    './*/player/client.ts',
    './*/player/dialogs.ts',
    './*/player/inspector.ts',
    './*/player/notice-bundle.ts',
    './*/screen-reader/screen-reader.ts',
    './*/site/lab.ts',
    './*/teaching/lecture.ts',
  ],
  { eager: true },
);

const own = (language: Language, file: string) => FILES[`./${languageFolder(language)}/${file}.ts`];

/** As `importLanguageFile`. */
function read<Words>(language: Language, file: string, exportName: string, elsewhere?: unknown): Words {
  const [english, words] = ['en', language].map((one) => own(one, file)?.[exportName] as Words);
  return languageInfo(language).isComplete ? words : overlayTexts(english, elsewhere, words);
}

export const dialogTextsSync = (language: Language) =>
  read<typeof import('./en/player/dialogs').dialogTexts>(language, 'player/dialogs', 'dialogTexts');
export const labTextsSync = (language: Language) =>
  read<typeof import('./en/site/lab').labTexts>(language, 'site/lab', 'labTexts');
export const lectureTextsSync = (language: Language) =>
  read<typeof import('./en/teaching/lecture').lectureTexts>(language, 'teaching/lecture', 'lectureTexts');
export const bookmarkTextsSync = (language: Language) =>
  read<typeof import('./en/player/bookmarks').bookmarkTexts>(language, 'player/bookmarks', 'bookmarkTexts');

export type AllTexts = Texts &
  InspectorTexts &
  NoticeTexts &
  Pick<DialogTexts, 'app' | 'legend'> &
  ScreenReaderTexts &
  ExplanationTexts & { readonly client: ClientTexts; readonly scenes: ScenarioTexts };

const textsByLanguage = new Map<Language, AllTexts>();

/** All other texts of a language. Returns the same object each time. */
export function loadAllTextsSync(language: Language): AllTexts {
  const known = textsByLanguage.get(language);
  if (known !== undefined) return known;
  const page = read<Omit<Texts, 'language'>>(
    language,
    'core/core-texts',
    'coreTexts',
    own(language, 'core/startup-texts')?.startupTexts,
  );
  const inspector = read<InspectorTexts>(language, 'player/inspector', 'inspectorTexts');
  const { app, legend } = dialogTextsSync(language);
  const texts: AllTexts = {
    ...page,
    language,
    hints: inspector.hints,
    legend,
    app: { ...page.app, ...inspector.app, ...app },
    ...read<NoticeTexts>(language, 'player/notice-bundle', 'noticeTextBundle'),
    ...read<ScreenReaderTexts>(language, 'screen-reader/screen-reader', 'screenReaderTexts'),
    ...read<ExplanationTexts>(language, 'explanations/explanations', 'explanationTexts'),
    client: read(language, 'player/client', 'clientTexts'),
    scenes: read(language, 'core/scenarios', 'scenarioNames'),
  };
  textsByLanguage.set(language, texts);
  return texts;
}
