/** Checks that the tallies of votes or replicas (`strip` marks) in a step's picture match the counts in its caption. */
import type { Language } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';

interface Count {
  readonly agreed: number;
  readonly all: number;
}

type Claim = readonly [pattern: string, isShown: (count: Count, a: number, b: number) => boolean];

const isAgreed = ({ agreed }: Count, number: number) => agreed === number;
const isMajority = ({ all }: Count, number: number) => Math.floor(all / 2) + 1 === number;
const isShare = (count: Count, part: number, whole: number) =>
  count.all === whole && (isAgreed(count, part) || isMajority(count, part));

/**
 * The number words starting from one, and patterns for what a caption can say about a count. `#` stands for a number.
 */
const WORDS: Record<Language, { numbers: string[]; claims: Claim[] }> = {
  en: {
    numbers: 'one two three four five six seven eight nine'.split(' '),
    claims: [
      [String.raw`\b# of (?:the )?#\b(?! servers are running)`, isShare],
      [String.raw`\b(?:S\d has|have|with|gets|knows of|counts) # (?:votes?|copies|promises)\b`, isAgreed],
      [String.raw`\bmakes it #\b`, isAgreed],
      [String.raw`\bneeds? #\b`, isMajority],
    ],
  },
  'zh-CN': {
    numbers: [...'一两三四五六七八九'],
    claims: [
      ['#(?:票|个节点)中(?:的|只?有了?)#[票个](?!在运行)', (count, whole, part) => isShare(count, part, whole)],
      ['(?:已有|现在有|已知有|得到|各得)#[票份](?!中)', isAgreed],
      ['(?:需要|要有)#[票个](?!中|节点)', isMajority],
    ],
  },
};

/** The claims in a sentence that none of the strips supports. If there's no strip, nothing is checked. */
export function findMiscounts(sentence: string, language: Language, marks: readonly Mark[]): string[] {
  const counts = marks.flatMap((mark): Count | [] =>
    mark.type === 'strip'
      ? { agreed: mark.seats.filter(({ vote }) => vote === 'yes' || vote === 'twice').length, all: mark.seats.length }
      : [],
  );
  if (counts.length === 0) return [];
  const { numbers, claims } = WORDS[language] ?? WORDS.en;
  return claims.flatMap(([pattern, isShown]) => {
    const claim = new RegExp(pattern.replaceAll('#', `(${numbers.join('|')})`), 'gi');
    return [...sentence.matchAll(claim)].flatMap(([said, ...words]) => {
      const [a, b] = words.map((word) => numbers.indexOf(word.toLowerCase()) + 1);
      return counts.some((count) => isShown(count, a, b)) ? [] : `says "${said}", shows ${JSON.stringify(counts)}`;
    });
  });
}
