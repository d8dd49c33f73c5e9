/** Finds glossary terms in sentences. */
import { memoize } from '../../../engine/utils';
import type { GlossaryTermId, GlossaryTexts } from '../../../i18n/faq-text-loaders';

export interface GlossaryMatch {
  readonly term: GlossaryTermId;
  readonly text: string;
  /** Punctuation that must stay on the same line, such as a bracket before the term or a period after it. */
  readonly before: string;
  readonly after: string;
}

type TextSegment = string | GlossaryMatch;

const BEFORE = /[\p{Ps}\p{Pi}\u00a0]$/u;
const AFTER = /^[^\p{Script=Han}\p{Ps}\p{Pi} ]/u;

interface Finder {
  readonly pattern: RegExp;
  readonly ids: ReadonlyMap<string, GlossaryTermId>;
}

const finderOf = memoize((terms: GlossaryTexts): Finder => {
  const ids = new Map(
    Object.entries(terms).flatMap(([id, { forms }]) =>
      forms.map((form) => [form.toLowerCase(), id as GlossaryTermId] as const),
    ),
  );
  // Try the longest forms first, so that "election timeout" isn't matched as just "election".
  const forms = [...ids.keys()].sort((a, b) => b.length - a.length);
  const pattern = forms.map((form) => (/^[\x20-\x7e]+$/.test(form) ? `(?<![a-z])${form}(?:s|es)?(?![a-z])` : form));
  return { pattern: new RegExp(`(${pattern.join('|')})`, 'gi'), ids };
});

/** Marks each term where it first occurs in these pieces of one text. */
export function markGlossaryTerms(
  pieces: readonly string[],
  terms: GlossaryTexts,
): readonly (readonly TextSegment[])[] {
  const { pattern, ids } = finderOf(terms);
  const seen = new Set<GlossaryTermId>();
  return pieces.map((piece) => {
    const [first, ...rest] = piece.split(pattern);
    const parts: TextSegment[] = [];
    let between = first;
    // The array alternates between a matched term and the text up to the next one.
    for (let i = 0; i < rest.length; i += 2) {
      const [text, next] = rest.slice(i);
      const form = text.toLowerCase();
      const term = ids.get(form) ?? ids.get(form.replace(/s$/, '')) ?? ids.get(form.replace(/es$/, ''));
      if (term === undefined || seen.has(term)) {
        between += text + next;
        continue;
      }
      seen.add(term);
      const before = BEFORE.exec(between)?.[0] ?? '';
      const after = AFTER.exec(next)?.[0] ?? '';
      parts.push(between.slice(0, between.length - before.length), { term, text, before, after });
      between = next.slice(after.length);
    }
    return [...parts, between];
  });
}
