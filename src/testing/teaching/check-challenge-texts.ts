/** Checks the texts of a challenge in all languages. */
import { expect } from 'vitest';
import { firstSentenceOf } from '../../activities/challenge/challenge-text-formatter';
import type { ChallengeInstance } from '../../content/challenges/challenge-builders';
import {
  CHALLENGE_LIST_TEXTS,
  type ChallengeTexts,
  fillCaptionPlaceholders,
  LANGUAGES,
  type Language,
} from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';

/**
 * The maximum lengths of the texts, in characters. The explanation's first sentence has to fit in three lines on a
 * phone.
 */
const limitsOf = (language: Language) =>
  language === 'zh-CN' ? { long: 90, firstSentence: 48, short: 26 } : { long: 200, firstSentence: 100, short: 70 };

/** Matches digits, and so also server names. Texts must take these from the situation instead of hard-coding them. */
const BARE_FACT = /\d/;

export const challengeListTextsByLanguage = new Map(
  await Promise.all(LANGUAGES.map(async (language) => [language, await CHALLENGE_LIST_TEXTS.load(language)] as const)),
);

/** All texts of a situation, with their maximum lengths. */
function textsWithLimits(
  situation: ChallengeInstance,
  own: ChallengeTexts,
  language: Language,
): (readonly [string, string | undefined, number])[] {
  const ask = situation.ask ?? 'ask';
  const choices = situation.parts.flatMap(({ choices: all }) =>
    all.flatMap((one) => (one.type === 'word' ? [one.id] : [])),
  );
  const shared: Readonly<Record<string, unknown>> = challengeListTextsByLanguage.get(language)?.choices ?? {};
  const { long, short } = limitsOf(language);
  return [
    ['ask', own.ask[ask], long],
    ['why', own.why[situation.outcome], long],
    ...(situation.rule === undefined ? [['rule', own.rule, long] as const] : []),
    ['change', own.change[situation.outcome] ?? own.change[ask] ?? own.change.ask, short],
    ...situation.parts.map(({ id }): [string, string | undefined, number] => [id, own.parts[id], short]),
    ...choices.map((id): [string, string | undefined, number] => {
      const text = own.words?.[id] ?? shared[id];
      return [id, typeof text === 'string' ? text : undefined, short];
    }),
  ];
}

/** @param own the texts of the challenge by language */
export function checkChallengeTexts(
  id: string,
  situation: ChallengeInstance,
  own: (language: Language) => ChallengeTexts | undefined,
): void {
  for (const language of LANGUAGES) {
    const words = own(language);
    if (words === undefined) throw new Error(`${id} has no texts`);
    for (const [name, template, most] of textsWithLimits(situation, words, language)) {
      expect(template, `${language}: ${id}/${name}`).toBeTruthy();
      const text = fillCaptionPlaceholders(template ?? '', situation.facts, loadAllTextsSync(language).common);
      expect(text, `${language}: ${id}/${name}`).not.toMatch(/[{}]/);
      expect(text.length, text).toBeLessThanOrEqual(most);
      if (name === 'why')
        expect(firstSentenceOf(text).length, text).toBeLessThanOrEqual(limitsOf(language).firstSentence);
      expect((template ?? '').replace(/\{\w+\}/g, ''), `${language}: ${name}`).not.toMatch(BARE_FACT);
    }
  }
}
