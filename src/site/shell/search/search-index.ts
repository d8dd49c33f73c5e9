/**
 * The search index: typo-tolerant, and in both languages at once, so that 脑裂 is found on the English page. Exact names
 * rank first, then names with typos, then word matches.
 */
import { greatest, groups, sum } from 'd3';
import MiniSearch from 'minisearch';
import type { SearchDocument, SearchDocumentKind } from './search-documents';
import { completionsOf, describesSymptom, doubtsRule, namesOtherProtocol, wordsOf } from './search-words';

/** A document, or one paragraph of it. A whole section would contain nearly every word that anyone could search for. */
interface Passage {
  readonly key: string;
  readonly title: string;
  readonly text: string;
  readonly also: string;
  /** The document's names in every language. */
  readonly others: string;
  readonly body: string;
}

/** The weight of a match, by kind of document. */
const BOOST_BY_KIND: Readonly<Record<SearchDocumentKind, number>> = {
  term: 0.8,
  question: 1.15,
  bug: 0.5,
  section: 1.05,
  part: 1.05,
  chapter: 1.05,
  scenario: 0.9,
  rule: 0.75,
  summary: 0.9,
  story: 0.7,
  challenge: 0.7,
  puzzle: 0.6,
  level: 0.6,
  code: 0.7,
  experiment: 0.8,
  page: 1,
  command: 0.85,
};

/** Someone who types a whole sentence wants an explanation, more than a definition, an exercise, or a command. */
const BOOST_FOR_SENTENCE = {
  question: 1.3,
  term: 0.6,
  challenge: 0.5,
  puzzle: 0.4,
  level: 0.4,
  code: 0.5,
  command: 0.5,
  experiment: 0.6,
  scenario: 0.7,
  rule: 0.6,
};

/** Someone who doubts a rule wants its statement, or a case of what went wrong without it. */
const BOOST_FOR_DOUBT = { bug: 1.3, summary: 1.3 };

/** A rule ranks just below its best explanation, or above it if the rule's own words match well too. */
const SHARE_FOR_RULE = { explanation: 0.8, own: 0.3 };

const BOOST_FOR_OTHER_PROTOCOL = 0.4;

/** Whether the query has more than five words, counting two Chinese characters as one word. */
const isSentence = (query: string) => (query.match(/\p{Script=Han}{1,2}|[\w'’-]+/gu)?.length ?? 0) > 5;

const isLatin = (word: string) => /^[\p{L}\p{N}]+$/u.test(word) && !/\p{Script=Han}/u.test(word);

/** Normalizes a name by ignoring spaces, hyphens, and case, so that “No-Op” matches “noop”. */
const spelling = (name: string) =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** The words that carry the meaning, in any order: “How do elections work?” has the same topic as “2. Election”. */
const topicOf = (text: string) => [...new Set(wordsOf(text.replace(/^\d+\. /, '')))].sort().join(' ');

/** The allowed edit distance. */
const maxTyposIn = (name: string) => (name.length < 5 ? 0 : name.length < 8 ? 1 : 2);

/** Whether the edit distance between two names is at most `slips`. Always false if `slips` is 0. */
function isNear(one: string, other: string, slips: number): boolean {
  if (slips === 0 || Math.abs(one.length - other.length) > slips) return false;
  let row = Array.from({ length: other.length + 1 }, (_, i) => i);
  for (let i = 1; i <= one.length; i++) {
    const next = [i];
    for (let j = 1; j <= other.length; j++) {
      next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (one[i - 1] === other[j - 1] ? 0 : 1));
    }
    row = next;
  }
  return row[other.length] <= slips;
}

export interface SearchIndex {
  /**
   * Returns the matching documents, best match first.
   *
   * @param commandsFirst ranks a command first if its name matches the query exactly
   */
  find(query: string, commandsFirst?: boolean): readonly SearchDocument[];
}

/** @param others the documents in every language, whose names and paragraphs are searched too */
export async function createSearchIndex(
  documents: readonly SearchDocument[],
  others: readonly SearchDocument[],
): Promise<SearchIndex> {
  const keyOf = ({ kind, id }: SearchDocument) => `${kind}:${id}`;
  const entries = new Map(
    documents.map((document) => [keyOf(document), { document, names: [] as string[], body: [] as string[] }]),
  );
  for (const document of new Set([...documents, ...others])) {
    const entry = entries.get(keyOf(document));
    entry?.names.push(document.title, ...document.names);
    entry?.body.push(...(document.paragraphs ?? []));
  }
  const passages = [...entries].flatMap(([key, { document, names, body }]) => {
    const { title, text } = document;
    return ['', ...body].map(
      (paragraph): Passage => ({
        key,
        title,
        text,
        also: document.names.join(' '),
        others: names.join(' '),
        body: paragraph,
      }),
    );
  });
  const index = new MiniSearch({
    fields: ['title', 'also', 'text', 'body', 'others'],
    tokenize: wordsOf,
    processTerm: (word) => word,
  });
  // Indexing everything in one task would ignore the reader's first keystrokes.
  await index.addAllAsync(
    passages.map((passage, id) => ({ ...passage, id })),
    { chunkSize: 50 },
  );
  const named = [...entries].map(([key, { names }]) => ({
    key,
    names: names.map(spelling),
    topics: names.map(topicOf),
  }));
  return {
    find: (query, commandsFirst = false) => {
      const wanted = spelling(query);
      if (wanted === '') return [];
      const topic = topicOf(query);
      // Only a query of several words gets a boost for appearing verbatim in a paragraph, because a single word says
      // little about what the paragraph covers.
      const isPhrase = topic.includes(' ');
      const worth = new Map<string, number>();
      // Don't treat a known word as a mistyped or unfinished name. For example, “leave” isn't a typo for “lease”.
      const withEveryWord = new Set(index.search(query, { combineWith: 'AND' }).map(({ id }) => passages[id].key));
      const isWord = withEveryWord.size > 0;
      const completions = isWord && isLatin(wanted) ? [] : completionsOf(query);
      const boosts = {
        ...BOOST_BY_KIND,
        ...(isSentence(query) && BOOST_FOR_SENTENCE),
        ...(describesSymptom(query) && { bug: BOOST_BY_KIND.question }),
        ...(doubtsRule(query) && BOOST_FOR_DOUBT),
      };
      const found = isSentence(query)
        ? searchSentence(index, query)
        : searchKeywords(index, [...completions, query].join(' '), isPhrase);
      const phrase = query.trim().toLowerCase();
      for (const { id, score } of found) {
        const { key, body } = passages[id];
        const isQuoted = isPhrase && body.toLowerCase().includes(phrase);
        const { kind = 'command', isOtherProtocol } = entries.get(key)?.document ?? {};
        const isOffTopic = isOtherProtocol && !namesOtherProtocol(query);
        const weight = boosts[kind] * (isQuoted ? 2 : 1) * (isOffTopic ? BOOST_FOR_OTHER_PROTOCOL : 1);
        worth.set(key, Math.max(worth.get(key) ?? 0, score * weight));
      }
      for (const [key, { document }] of entries) {
        const best = Math.max(0, ...(document.explainedBy ?? []).map((other) => worth.get(other) ?? 0));
        const own = worth.get(key) ?? 0;
        if (best > 0) worth.set(key, Math.max(own, SHARE_FOR_RULE.explanation * best + SHARE_FOR_RULE.own * own));
      }
      const slips = isLatin(wanted) && !isWord ? maxTyposIn(wanted) : 0;
      for (const { key, names, topics } of named) {
        const isClose = (name: string) =>
          isNear(name, wanted, slips) || (completions.includes(name) && name.startsWith(wanted));
        const step = names.includes(wanted)
          ? 2
          : names.some(isClose) || (topic !== '' && topics.includes(topic))
            ? 1
            : 0;
        const document = entries.get(key)?.document;
        if (step === 0 || document === undefined) continue;
        if (step === 1 && document.isOtherProtocol && !namesOtherProtocol(query)) continue;
        // Exact names rank first: glossary terms, then commands, then the others. `commandsFirst` moves commands to the
        // top.
        const { kind, title } = document;
        const isNamedCommand = kind === 'command' && spelling(title) === wanted;
        const rank = isNamedCommand ? (commandsFirst ? 3 : 1.25) : kind === 'term' ? 2 : 1;
        worth.set(key, step * EXACT_MATCH_SCORE * rank + (worth.get(key) ?? 0) * boosts[kind]);
      }
      for (const [key, { document }] of entries) {
        const run = Math.max(0, ...(document.runs ?? []).map((id) => worth.get(`scenario:${id}`) ?? 0));
        // Someone who types a run's exact name wants that run.
        if (run > (worth.get(key) ?? 0) && run < 2 * EXACT_MATCH_SCORE) worth.set(key, run + 0.01);
      }
      const ranked = [...worth]
        .sort(([, one], [, other]) => other - one)
        .flatMap(([key]) => entries.get(key)?.document ?? []);
      // A section has more words than its part of the tour, so it would hide the part even when both match.
      return groups(ranked, subjectOf).map(
        ([, same]) => same.find((one) => one.kind === 'part' && withEveryWord.has(keyOf(one))) ?? same[0],
      );
    },
  };
}

const searchKeywords = (index: MiniSearch, query: string, isPhrase: boolean) =>
  index.search(query, {
    boost: { title: 3, also: 2.5, text: 2, body: isPhrase ? 1.5 : 0.5, others: 1.5 },
    prefix: (word, i, all) => isLatin(word) && (i === all.length - 1 || word.length > 4),
    fuzzy: (word) => (isLatin(word) && word.length > 3 ? 0.25 : false),
    weights: { fuzzy: 0.35, prefix: 0.5 },
    // Reduce the length penalty (`b`) so that having many synonyms hurts a result's rank less.
    bm25: { k: 1.2, b: 0.4, d: 0.5 },
  });

/**
 * Searches for a full sentence. Rare words get more weight, since almost any sentence mentions servers, terms, or the
 * leader. Only words that aren't in the index are treated as possible typos.
 */
function searchSentence(index: MiniSearch, query: string) {
  const tokenize = (words: string) => words.split(' ');
  const counts = new Map(wordsOf(query).map((word) => [word, index.search(word, { tokenize }).length]));
  const isUnknown = (word: string) => isLatin(word) && counts.get(word) === 0;
  const rarityOf = (word: string) => Math.log(1 + index.documentCount / ((counts.get(word) ?? 0) + 5));
  const found = index.search([...counts.keys()].join(' '), {
    tokenize,
    boost: { title: 0.3, also: 1.2, text: 0.5, body: 0.3, others: 0.3 },
    boostTerm: rarityOf,
    prefix: isUnknown,
    fuzzy: (word) => word.length > 4 && isUnknown(word) && 0.2,
    bm25: { k: 1.5, b: 0.4, d: 0.3 },
  });
  // MiniSearch multiplies a score by the number of matching words, which lets three common words beat one rare one.
  return found.map(({ id, score, queryTerms }) => ({
    id,
    score: (score / queryTerms.length) * sum(queryTerms, rarityOf),
  }));
}

/** A key for removing duplicate results, such as a course part and an article section with the same title. */
export const subjectOf = ({ kind, id, title }: SearchDocument): string =>
  ['command', 'term', 'story', 'puzzle', 'level'].includes(kind)
    ? `${kind}:${id}`
    : spelling(title.replace(/^\d+\. /, ''));

/** The text to show under a result's title. */
export function excerptOf({ text, paragraphs = [] }: SearchDocument, query: string): string {
  const wanted = new Set(wordsOf(query));
  return (
    greatest(paragraphs, (paragraph) => new Set(wordsOf(paragraph).filter((word) => wanted.has(word))).size) ?? text
  );
}

/** Higher than the score of any word match. */
const EXACT_MATCH_SCORE = 10_000;
