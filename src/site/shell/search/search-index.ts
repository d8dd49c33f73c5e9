/**
 * The search index: typo-tolerant, and in both languages at once, so that 脑裂 is found on the English page. Exact names
 * rank first, then names with typos, then word matches.
 */
import MiniSearch from 'minisearch';
import type { SearchDocument, SearchDocumentKind } from './search-documents';
import { wordsOf } from './search-words';

/** A document with its words in the other languages. */
interface IndexedDocument extends SearchDocument {
  readonly also: string;
  readonly others: string;
}

/** The weight of a match, by kind of document. */
const BOOST_BY_KIND: Readonly<Record<SearchDocumentKind, number>> = {
  term: 0.8,
  question: 1.15,
  part: 1.05,
  chapter: 1.05,
  scenario: 0.9,
  rule: 0.75,
  summary: 0.7,
  challenge: 0.7,
  experiment: 0.8,
  page: 1,
  command: 0.85,
};

const isLatin = (word: string) => /^[\p{L}\p{N}]+$/u.test(word) && !/\p{Script=Han}/u.test(word);

/** Without spaces, hyphens and case: “No-Op” and “noop” are the same name. */
const spelling = (name: string) =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** The allowed edit distance. */
const maxTyposIn = (name: string) => (name.length < 5 ? 0 : name.length < 8 ? 1 : 2);

/** Whether two names differ in at most this many letters. */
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
   * Best first.
   *
   * @param commandsFirst a command of exactly this name comes before all else
   */
  find(query: string, commandsFirst?: boolean): readonly SearchDocument[];
}

/** @param others the same documents in the other languages */
export function createSearchIndex(
  documents: readonly SearchDocument[],
  others: readonly SearchDocument[],
): SearchIndex {
  const keyOf = ({ kind, id }: SearchDocument) => `${kind}:${id}`;
  const entries = new Map(documents.map((document) => [keyOf(document), { document, names: [] as string[] }]));
  for (const document of [...documents, ...others]) {
    entries.get(keyOf(document))?.names.push(document.title, ...document.names);
  }
  const index = new MiniSearch<IndexedDocument>({
    idField: 'key',
    extractField: (document, field) =>
      field === 'key' ? keyOf(document) : String(document[field as keyof IndexedDocument]),
    fields: ['title', 'also', 'text', 'others'],
    tokenize: wordsOf,
    processTerm: (word) => word,
  });
  index.addAll(
    [...entries.values()].map(({ document, names }) => ({
      ...document,
      also: document.names.join(' '),
      others: names.join(' '),
    })),
  );
  const named = [...entries].map(([key, { names }]) => ({ key, names: names.map(spelling) }));
  return {
    find: (query, commandsFirst = false) => {
      const wanted = spelling(query);
      if (wanted === '') return [];
      const worth = new Map<string, number>();
      const found = index.search(query, {
        boost: { title: 3, also: 2.5, others: 1.5 },
        prefix: (word, i, all) => isLatin(word) && (i === all.length - 1 || word.length > 4),
        fuzzy: (word) => (isLatin(word) && word.length > 3 ? 0.25 : false),
        weights: { fuzzy: 0.35, prefix: 0.5 },
        // An answer that has many names must not rank lower for it.
        bm25: { k: 1.2, b: 0.4, d: 0.5 },
      });
      for (const { id, score } of found)
        worth.set(id, score * BOOST_BY_KIND[entries.get(id)?.document.kind ?? 'command']);
      // A real word is not treated as a typo: “leave” must not match “lease”.
      const isWord = index.search(query, { combineWith: 'AND' }).length > 0;
      const slips = isLatin(wanted) && !isWord ? maxTyposIn(wanted) : 0;
      for (const { key, names } of named) {
        const step = names.includes(wanted) ? 2 : names.some((name) => isNear(name, wanted, slips)) ? 1 : 0;
        const document = entries.get(key)?.document;
        if (step === 0 || document === undefined) continue;
        // Exact names rank first, with glossary terms before the others.
        const { kind, title } = document;
        const rank = commandsFirst && kind === 'command' && spelling(title) === wanted ? 3 : kind === 'term' ? 2 : 1;
        worth.set(key, step * EXACT_MATCH_SCORE * rank + (worth.get(key) ?? 0) * BOOST_BY_KIND[kind]);
      }
      return [...worth].sort(([, one], [, other]) => other - one).flatMap(([key]) => entries.get(key)?.document ?? []);
    },
  };
}

/** Higher than the score of any word match. */
const EXACT_MATCH_SCORE = 10_000;
