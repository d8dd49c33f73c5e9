/** What each page loads before it can be used, beside the first files. */
import { readdirSync } from 'node:fs';
import { filesOf, type Manifest } from './manifest.ts';

/** The folders of languages in `src/i18n`. */
export const LANGUAGES = readdirSync('src/i18n', { withFileTypes: true }).flatMap((one) =>
  one.isDirectory() ? one.name : [],
);

/** Sources. `*` stands for the reader's language and for one of several, of which the heaviest counts. */
type Loaded = readonly string[];

export type Loads = Readonly<Record<string, Loaded>>;

const TEXTS = 'src/i18n/*/texts.ts';
const WHY: Loaded = ['src/page/play/why/WhyPane.tsx', 'src/i18n/*/why.ts'];
const NAMED = 'src/engine/protocols/load-named.ts';
const CHAPTER: Loaded = ['src/lessons/stories/chapters/*', 'src/i18n/*/stories/*'];
const OTHER_PROTOCOL: Loaded = [
  'src/lessons/protocols/index.ts',
  'src/engine/protocols/zab/*',
  'src/i18n/*/protocols.ts',
];

export const PAGES = {
  home: [TEXTS, 'src/page/home/HomePage.tsx'],
  learn: [TEXTS, 'src/page/learn/LearnPage.tsx', 'src/page/learn/ChapterList.tsx', 'src/i18n/*/stories/contents.ts'],
  story: [
    TEXTS,
    'src/page/learn/LearnPage.tsx',
    'src/page/learn/Reader.tsx',
    'src/i18n/*/stories/contents.ts',
    'src/i18n/*/questions/terms.ts',
    ...CHAPTER,
  ],
  questions: [
    TEXTS,
    'src/page/questions/QuestionsPage.tsx',
    'src/page/questions/QuestionPage.tsx',
    'src/i18n/*/questions/contents.ts',
    'src/i18n/*/questions/terms.ts',
    'src/i18n/*/questions/*',
    ...CHAPTER,
  ],
  play: [TEXTS, 'src/page/play/PlayPage.tsx'],
  challenges: [TEXTS, 'src/page/challenges/ChallengesPage.tsx', 'src/page/challenges/ChallengeList.tsx'],
  challenge: [
    TEXTS,
    'src/page/challenges/ChallengesPage.tsx',
    'src/page/challenges/ChallengePage.tsx',
    'src/lessons/challenges/kinds/*',
    'src/i18n/*/challenges/*',
  ],
  server: [TEXTS, 'src/page/server/ServerPage.tsx', 'src/i18n/*/challenges/contents.ts', 'src/i18n/*/levels.ts'],
  lab: [TEXTS, 'src/page/lab/LabPage.tsx', 'src/i18n/*/lab.ts'],
  embed: [TEXTS, 'src/page/builder/BuilderPage.tsx', 'src/page/builder/Builder.tsx', 'src/i18n/*/builder.ts'],
  lecture: [TEXTS, 'src/page/lecture/LecturePage.tsx', 'src/i18n/*/lecture.ts', 'src/lessons/stories/chapters/*'],
} satisfies Readonly<Record<string, Loaded>>;

/** What follows after the first picture. Each is loaded together, and should bring no page along. */
export const LATER: Readonly<Record<string, Loaded>> = {
  soon: [
    'src/page/shared/version/NewVersion.tsx',
    'src/page/shared/DropZone.tsx',
    'src/page/shared/printing.ts',
    'src/page/shared/ScreenReaderPane.tsx',
    'src/i18n/*/spoken.ts',
    'src/ui/MenuList.tsx',
  ],
  panes: [
    'src/page/play/LogPane.tsx',
    'src/page/play/SelectionStrip.tsx',
    'src/page/shared/menus/HeaderMenu.tsx',
    'src/page/play/StepAnnouncer.tsx',
    'src/page/play/client/ClientPane.tsx',
    'src/page/shared/NoticeBar.tsx',
    ...WHY,
  ],
  links: ['src/page/store/links.ts', 'src/page/play/branches/saved-branches.ts'],
  tools: ['src/page/store/tools.ts'],
  checks: ['src/engine/invariants/index.ts'],
  thread: ['src/picture/draw/thread.ts'],
  notes: ['src/i18n/*/notes.ts'],
  more: ['src/i18n/*/more.ts'],
};

/** What a page can do without, and should not ask for last. */
export const SOON: Readonly<Record<string, Loaded>> = { play: WHY };

/** What the sandbox needs, too, if its address has these fields. */
export const BY_FIELD = {
  scenario: ['src/lessons/scenarios/data.ts', 'src/i18n/*/scenes.ts'],
  run: ['src/page/store/links.ts'],
  protocol: ['src/lessons/listed.ts', NAMED, 'src/picture/stage/own-texts.ts', 'src/i18n/*/protocols.ts'],
} satisfies Loads;

/** The heaviest addresses bring another protocol than Raft along. */
export const OTHER_PAGES: Readonly<Record<string, Loaded>> = {
  'story, other protocol': [...PAGES.story, ...OTHER_PROTOCOL],
  'play, other protocol': [...PAGES.play, ...OTHER_PROTOCOL, ...BY_FIELD.protocol],
};

/** What embeds need before they can be used. */
export const FIRST_OF_EMBEDS: Loaded = ['src/i18n/*/first.ts', 'src/i18n/*/embed.ts'];

/** What embeds of Raft need, too. */
export const USUAL_IN_EMBEDS: Loaded = ['src/engine/protocols/raft/index.ts'];

/** What embeds of another protocol need, beside the protocol itself. */
const OTHER_IN_EMBEDS: Loaded = [
  'src/picture/stage/own-stage.ts',
  'src/i18n/*/protocol-stage.ts',
  'src/lessons/protocols/index.ts',
];

/** What every embed asks for after its first picture. */
export const SOON_IN_EMBEDS: Loaded = [
  TEXTS,
  'src/embed/keys.ts',
  'src/embed/Track.tsx',
  'src/embed/Menus.tsx',
  'src/embed/ServerMenu.tsx',
  'src/embed/Logs.tsx',
  'src/embed/Fold.tsx',
  'src/embed/LectureButton.tsx',
  ...WHY,
  'src/page/store/tools.ts',
  'src/page/shared/ScreenReaderPane.tsx',
  'src/page/store/links.ts',
  'src/engine/invariants/index.ts',
  'src/ui/MenuList.tsx',
];

/** What these parameters of an embed ask for at once. */
export const BY_PARAMETER: Loads = {
  t: WHY,
  run: [...WHY, NAMED, 'src/page/store/links.ts'],
  protocol: OTHER_IN_EMBEDS,
  autoplay: ['src/embed/autoplay.ts'],
  views: ['src/embed/OtherView.tsx'],
  story: [
    TEXTS,
    'src/embed/open-told.ts',
    'src/lessons/stories/index.ts',
    'src/page/learn/story-player.ts',
    'src/embed/StoryCaption.tsx',
  ],
  challenge: [TEXTS, 'src/embed/open-told.ts', 'src/page/challenges/challenge-player.ts', 'src/embed/Challenge.tsx'],
};

export const EMBEDS: Loads = {
  'an embed': [...FIRST_OF_EMBEDS, ...USUAL_IN_EMBEDS],
  'another protocol': [...FIRST_OF_EMBEDS, ...OTHER_IN_EMBEDS, 'src/engine/protocols/zab/*'],
};

export const inLanguage = (loaded: Loaded, folder: string): Loaded =>
  loaded.map((one) => one.replace('i18n/*', `i18n/${folder}`));

/** Of the sources that stand for several, those with this name. */
const sourcesNamed = ({ sources }: Manifest, loaded: Loaded, name: string): Loaded =>
  loaded
    .filter((one) => one.includes('*'))
    .map((one) => one.replace('*', name))
    .filter((one) => Object.hasOwn(sources, one));

/** The files that a page needs beside its entry, in one language, as far as its name tells. Styles are needed first. */
export function filesFor(manifest: Manifest, entry: string, loaded: Loaded, language: string): readonly string[] {
  const sources = inLanguage(loaded, language).filter((one) => !one.includes('*'));
  const files = new Set([entry, ...sources].flatMap((source) => [...filesOf(manifest, source)]));
  const rest = [...files].filter((file) => file !== manifest.sources[entry]);
  return [...rest.filter((file) => file.endsWith('.css')), ...rest.filter((file) => !file.endsWith('.css'))];
}

/** The sources that visits need: in each language, and with each of several. */
export function visitsOf(manifest: Manifest, loaded: Loaded): readonly Loaded[] {
  return LANGUAGES.flatMap((language) => {
    const own = inLanguage(loaded, language);
    const always = own.filter((one) => !one.includes('*'));
    const folders = own.flatMap((one) => (one.includes('*') ? one.slice(0, -1) : []));
    const names = folders.flatMap((folder) =>
      Object.keys(manifest.sources).flatMap((source) => (source.startsWith(folder) ? source.slice(folder.length) : [])),
    );
    if (names.length === 0) return [always];
    return [...new Set(names)].map((name) => [...always, ...sourcesNamed(manifest, own, name)]);
  });
}
