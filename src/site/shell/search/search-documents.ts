/** Everything that the search finds, in one language. */

import { articleSectionsIn, notesOf, paragraphsOf } from '../../../activities/chapter/article-sections';
import { loadExerciseList } from '../../../activities/progress/exercise-list';
import { findChallenge, PROTOCOL_CHALLENGE_TOPICS } from '../../../content/challenges/catalog';
import { CHAPTERS } from '../../../content/chapters/catalog';
import { COURSE } from '../../../content/course';
import { FAQ_TOPICS, findFaqQuestion } from '../../../content/faq';
import { GLOSSARY_TERMS, TERMS_WITH_QUESTION } from '../../../content/faq/glossary';
import { SUMMARY_PARTS, type SummaryPartId } from '../../../content/summary/summary-lines';
import { BUILT_IN_PROTOCOL_IDS } from '../../../engine/protocols/protocol-registry';
import { qualifiedScenarioName } from '../../../engine/protocols/scenario-name';
import {
  CHAPTER_LIST_TEXTS,
  DIALOG_TEXTS,
  INSPECTOR_TEXTS,
  LAB_TEXTS,
  type Language,
  loadTexts,
  PRACTICE_TEXTS,
  PROGRESS_TEXTS,
  SCENARIO_TEXTS,
  SUMMARY_TEXTS,
  withProtocolTextOverrides,
} from '../../../i18n';
import { GLOSSARY_TEXTS, loadFaqTexts } from '../../../i18n/faq-text-loaders';
import { languageFolder } from '../../../i18n/language';
import { SEARCH_TEXTS } from '../../../i18n/search-text-loader';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../../../picture/texts/protocol-text-adapter';
import { UI_COMMAND_REGISTRY, type UiCommandId, type UiCommandTexts } from '../../../store';
import {
  ALGORITHM_START_ADDRESS,
  EXERCISE_KINDS,
  LOOKUP,
  practiceAddress,
  scenarioAddress,
  stepAddress,
  summaryAddress,
} from '../../../store/route';
import { articleAddress, hasArticle } from '../../../store/texts/article-address';
import { CHAPTER_SUBJECTS, lookupAddress } from '../../../store/texts/listed-chapters';
import { titleOfPart } from '../../../store/texts/part-title';
import { explanationsOf } from './rule-explanations';

export type SearchDocumentKind =
  | 'term'
  | 'question'
  | 'bug'
  | 'section'
  | 'part'
  | 'chapter'
  | 'scenario'
  | 'rule'
  | 'summary'
  | 'story'
  | 'challenge'
  | 'puzzle'
  | 'level'
  | 'code'
  | 'experiment'
  | 'page'
  | 'command';

export interface SearchDocument {
  /** Unique among the documents of the same kind. */
  readonly id: string;
  readonly kind: SearchDocumentKind;
  /** A URL relative to the page; null for commands. */
  readonly address: string | null;
  readonly title: string;
  readonly text: string;
  /** Synonyms that people might search for. */
  readonly names: readonly string[];
  /** Whether the document is about a protocol other than Raft. */
  readonly isOtherProtocol?: boolean;
  /** The full text of an article section. A result shows the paragraph that best matches the query. */
  readonly paragraphs?: readonly string[];
  /** The documents that explain a rule, as `KIND:ID`. A query that finds them finds the rule too. */
  readonly explainedBy?: readonly string[];
  /** The sandbox runs that show what a part of the tour teaches. A query that finds one finds the part first. */
  readonly runs?: readonly string[] | undefined;
}

type Titles = Readonly<Record<string, string>>;
type TitlesById = Readonly<Record<string, { readonly title: string; readonly about: string }>>;

const namesIn = (names: Titles, id: string) => names[id]?.split(', ');

const RUNS_OF_PARTS: Readonly<Partial<Record<string, readonly string[]>>> = {
  'tour/raft': ['first-election'],
  'tour/ready': ['replication', 'writes-wait'],
  'tour/what-if': ['leader-crash', 'split-vote'],
  'tour/five': ['two-leaders'],
  'tour-2/repair': ['lagging-follower'],
  'tour-2/on-majority': ['figure-8'],
  'tour-3/no-answer': ['exactly-once'],
  'tour-3/read': ['stale-read'],
  'tour-3/grows': ['snapshot', 'install-snapshot'],
  'tour-3/swap': ['add-server', 'joint-consensus'],
};

/** Commands that only make sense as a key press, or that open the search. */
const HIDDEN: readonly UiCommandId[] = ['palette', 'close'];

function isOfOtherProtocol(kind: SearchDocumentKind, id: string, address: string | null): boolean {
  if (kind === 'chapter') return CHAPTER_SUBJECTS.protocols.some((chapter) => chapter === id);
  if (kind === 'challenge') return PROTOCOL_CHALLENGE_TOPICS.some((topic) => topic === findChallenge(id)?.topic);
  return address?.startsWith('#protocol=') === true;
}

/** Rejects if any of the texts cannot be fetched. */
export async function loadSearchDocuments(language: Language): Promise<readonly SearchDocument[]> {
  const [
    terms,
    questions,
    chapters,
    names,
    more,
    lab,
    texts,
    { hints },
    speak,
    search,
    { course, reference },
    summary,
    exercises,
    practice,
    { listedScenariosOf },
  ] = await Promise.all([
    GLOSSARY_TEXTS.load(language),
    loadFaqTexts(
      language,
      FAQ_TOPICS.map(({ id }) => id),
    ),
    CHAPTER_LIST_TEXTS.load(language),
    SCENARIO_TEXTS.load(language),
    DIALOG_TEXTS.load(language),
    LAB_TEXTS.load(language),
    loadTexts(language),
    INSPECTOR_TEXTS.load(language),
    LAZY_PROTOCOL_TEXT_ADAPTER.load(language),
    SEARCH_TEXTS.load(language),
    PROGRESS_TEXTS.load(language),
    SUMMARY_TEXTS.load(language),
    loadExerciseList(language),
    PRACTICE_TEXTS.load(language),
    import('../../../content/scenario-registry'),
  ]);
  const made = (
    kind: SearchDocumentKind,
    id: string,
    address: string | null,
    title: string,
    text: string,
    also: readonly string[] = [],
  ) => ({ kind, id, address, title, text, names: also, isOtherProtocol: isOfOtherProtocol(kind, id, address) });
  const { pages } = texts;
  const sections = hasArticle() ? articleSectionsIn(languageFolder(language)) : [];
  return [
    ...Object.entries(terms)
      .filter(([id]) => !TERMS_WITH_QUESTION.includes(id))
      .map(([id, { name, forms, says }]) => made('term', id, lookupAddress(GLOSSARY_TERMS[id]), name, says, forms)),
    ...Object.entries(questions).map(([id, { ask, answer, also }]) =>
      made(findFaqQuestion(id)?.bug ? 'bug' : 'question', id, `#question=${id}`, ask, answer, also.split(', ')),
    ),
    ...COURSE.map((part) => ({
      ...made(
        'part',
        part.key,
        stepAddress(part.key, LOOKUP),
        titleOfPart(part, language),
        course.parts[part.key],
        namesIn(search.parts, part.key),
      ),
      runs: RUNS_OF_PARTS[part.key],
    })),
    ...[...sections, ...sections.flatMap(notesOf)].map((section) => ({
      ...made('section', section.anchor, articleAddress(language, section.anchor), section.title, ''),
      paragraphs: paragraphsOf(section),
    })),
    ...CHAPTERS.map(({ id }) =>
      made('chapter', id, `#story=${id}`, chapters[id].title, chapters[id].about, namesIn(search.chapters, id)),
    ),
    ...BUILT_IN_PROTOCOL_IDS.flatMap((protocol) => {
      const words = speak(texts, protocol);
      const titles: Titles = withProtocolTextOverrides(words, SCENARIO_TEXTS, names);
      const { scenarios, switches, rules } = withProtocolTextOverrides(words, DIALOG_TEXTS, more);
      const said = (text: string) =>
        words.protocolOverrides === undefined ? text : `${words.protocolOverrides.name} · ${text}`;
      return listedScenariosOf(protocol).map(({ id, rule }) => {
        const address = scenarioAddress(id);
        if (rule === undefined)
          return made(
            'scenario',
            id,
            address,
            titles[id],
            said((scenarios.notes as Titles)[id]),
            namesIn(search.scenarios, id),
          );
        const { name, says, breaks } = switches[rule as keyof typeof switches];
        const text = said(`${says} ${rules.breaks(breaks)}`);
        const ruleId = qualifiedScenarioName(protocol, rule);
        return { ...made('rule', ruleId, address, name, text), explainedBy: explanationsOf(ruleId) };
      });
    }),
    ...Object.entries(SUMMARY_PARTS).flatMap(([part, lines]) =>
      lines.map(({ id }) => {
        const { name, says } = summary.lines[id];
        const title = `${summary.parts[part as SummaryPartId]} · ${name}`;
        return made('summary', id, summaryAddress(id), title, says.replaceAll('`', ''), namesIn(search.lines, id));
      }),
    ),
    // A rule's prepared run is found as that rule.
    ...exercises.flatMap(({ kind, id, address, title, about }) => {
      if (kind === 'example' || id === 'own') return [];
      return made(kind, id, address, title, kind === 'challenge' || kind === 'code' ? '' : about);
    }),
    ...Object.entries(lab.experiments as TitlesById).map(([id, { title, about }]) =>
      made('experiment', id, `#lab=${id}`, title, about, namesIn(search.experiments, id)),
    ),
    ...EXERCISE_KINDS.filter((kind) => kind !== 'code').map((kind) => {
      return made('page', kind, practiceAddress({ kind }), ...practice.kinds[kind], namesIn(search.exercises, kind));
    }),
    made('page', 'questions', '#questions', pages.questions, reference.notes.questions ?? ''),
    made('page', 'lab', '#lab', pages.lab, reference.notes.lab ?? ''),
    ...Object.entries(search.pages).map(([id, { title, text, also }]) =>
      made('page', id, id === 'algorithm' ? ALGORITHM_START_ADDRESS : `#${id}`, title, text, also.split(', ')),
    ),
    ...UI_COMMAND_REGISTRY.filter(({ id }) => !HIDDEN.includes(id)).map(({ id, group }) => {
      const { label, states, also }: UiCommandTexts = texts.actions[id];
      return made('command', id, null, label, `${hints[id]} ${texts.groups[group]}`, [
        ...(states ?? []),
        ...(also ?? []),
      ]);
    }),
  ];
}
