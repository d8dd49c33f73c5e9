/**
 * Loads several text bundles synchronously in every language, for tests and the scripts in `e2e`. The page loads
 * bundles lazily.
 */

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
    './*/core/scenario-names.ts',
    './*/core/core-texts.ts',
    './*/core/startup-texts.ts',
    './*/explanations/explanations.ts',
    './*/explanations/pointers.ts',
    './*/sandbox/bookmarks.ts',
    './*/sandbox/client.ts',
    './*/sandbox/dialogs.ts',
    './*/sandbox/inspector.ts',
    './*/sandbox/notice-bundle.ts',
    './*/screen-reader/screen-reader.ts',
    './*/site/lab.ts',
    './*/teaching/lecture.ts',
  ],
  { eager: true },
);

const own = (language: Language, file: string) => FILES[`./${languageFolder(language)}/${file}.ts`];

/** A synchronous version of `importLanguageFile`. */
function read<Words>(language: Language, file: string, exportName: string, elsewhere?: unknown): Words {
  const [english, words] = ['en', language].map((one) => own(one, file)?.[exportName] as Words);
  return languageInfo(language).isComplete ? words : overlayTexts(english, elsewhere, words);
}

export const dialogTextsSync = (language: Language) =>
  read<typeof import('./en/sandbox/dialogs').dialogTexts>(language, 'sandbox/dialogs', 'dialogTexts');
export const labTextsSync = (language: Language) =>
  read<typeof import('./en/site/lab').labTexts>(language, 'site/lab', 'labTexts');
export const lectureTextsSync = (language: Language) =>
  read<typeof import('./en/teaching/lecture').lectureTexts>(language, 'teaching/lecture', 'lectureTexts');
export const pointerTextsSync = (language: Language) =>
  read<typeof import('./en/explanations/pointers').pointerTexts>(language, 'explanations/pointers', 'pointerTexts');
export const bookmarkTextsSync = (language: Language) =>
  read<typeof import('./en/sandbox/bookmarks').bookmarkTexts>(language, 'sandbox/bookmarks', 'bookmarkTexts');

export type AllTexts = Texts &
  InspectorTexts &
  NoticeTexts &
  Pick<DialogTexts, 'app' | 'legend'> &
  ScreenReaderTexts &
  ExplanationTexts & { readonly client: ClientTexts; readonly scenes: ScenarioTexts };

const textsByLanguage = new Map<Language, AllTexts>();

/** Returns a language's core texts merged with the bundles in `AllTexts`, and the same object each time. */
export function loadAllTextsSync(language: Language): AllTexts {
  const known = textsByLanguage.get(language);
  if (known !== undefined) return known;
  const page = read<Omit<Texts, 'language'>>(
    language,
    'core/core-texts',
    'coreTexts',
    own(language, 'core/startup-texts')?.startupTexts,
  );
  const inspector = read<InspectorTexts>(language, 'sandbox/inspector', 'inspectorTexts');
  const { app, legend } = dialogTextsSync(language);
  const texts: AllTexts = {
    ...page,
    language,
    hints: inspector.hints,
    legend,
    app: { ...page.app, ...inspector.app, ...app },
    ...read<NoticeTexts>(language, 'sandbox/notice-bundle', 'noticeTextBundle'),
    ...read<ScreenReaderTexts>(language, 'screen-reader/screen-reader', 'screenReaderTexts'),
    ...read<ExplanationTexts>(language, 'explanations/explanations', 'explanationTexts'),
    client: read(language, 'sandbox/client', 'clientTexts'),
    scenes: read(language, 'core/scenario-names', 'scenarioNames'),
  };
  textsByLanguage.set(language, texts);
  return texts;
}
