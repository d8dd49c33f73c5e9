/** Compares what a sentence counts, and whom it calls leader or crashed, with the cluster that the reader sees. */

import type { ClusterAtStep } from '../../content/chapters/cluster-at-step';
import type { Language } from '../../i18n';

interface Claim {
  readonly says: RegExp;
  /** `word` is the pattern's first group, and `term` is its second, if it has one. */
  readonly isSeen: (at: ClusterAtStep, word: string, term: string | undefined) => boolean;
}

const NUMBERS: Readonly<Record<Language, readonly string[]>> = {
  en: ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'],
  'zh-CN': ['零', '一', '两', '三', '四', '五', '六', '七'],
};
const numberOf = (word: string): number =>
  Math.max(...Object.values(NUMBERS).map((words) => words.indexOf(word.toLowerCase())));

/** For the last entry of each nonempty log, the number of servers that store it. */
function copiesOfLast(at: ClusterAtStep): number[] {
  return at.ids.flatMap((id) => {
    const log = at.log(id);
    return log.length === 0 ? [] : [at.holders(log.length, log[log.length - 1]).length];
  });
}

const stored = (at: ClusterAtStep, word: string) => copiesOfLast(at).includes(numberOf(word));
const storedBesides = (at: ClusterAtStep, word: string) => copiesOfLast(at).includes(numberOf(word) + 1);
const leads = (at: ClusterAtStep, name: string, term: string | undefined) => {
  const id = Number(name.slice(1));
  return at.leaders.includes(id) && (term === undefined || at.server(id).currentTerm === Number(term));
};
const isDown = (at: ClusterAtStep, name: string) => at.crashed.includes(Number(name.slice(1)));
const leaders = (at: ClusterAtStep, word: string) => at.leaders.length === numberOf(word);
const nobody = (at: ClusterAtStep) => at.leaders.length === 0;

const CLAIMS: Readonly<Record<Language, readonly Claim[]>> = {
  en: [
    { says: /\b(?!all\b)(\w+) of \w+ (?:servers )?(?:store|hold|have (?:it|stored|written))/i, isSeen: stored },
    { says: /Now (\w+) servers store/, isSeen: stored },
    { says: /(\w+) of them has it/i, isSeen: storedBesides },
    { says: /(?:is|’s)(?: now)? on (\w+) of (?:the )?\w+ servers/, isSeen: stored },
    { says: /(S\d) (?:is still|is|becomes) the leader(?: in term (\d+))?(?! of)/, isSeen: leads },
    { says: /(?:There are|now has) (\w+) leaders/i, isSeen: leaders },
    { says: /there’s (no) leader/i, isSeen: nobody },
    { says: /(S\d) (?:crashes|is down|has crashed)/, isSeen: isDown },
  ],
  'zh-CN': [
    { says: /(?<!又)有([一两三四五六七])个(?:节点)?(?:记下|记着|存下|存了)/, isSeen: stored },
    { says: /又有([一两三四五六七])个节点记下/, isSeen: storedBesides },
    { says: /(S\d) (?:仍是|是|成为)任期 (\d+) 的领导者/, isSeen: leads },
    { says: /领导者有([一两三四五六七])个/, isSeen: leaders },
    { says: /(还没有领导者)/, isSeen: nobody },
    { says: /(S\d) (?:也|又)?宕机(?:了)?[，。]/, isSeen: isDown },
  ],
};

/** The parts of a text that the cluster contradicts. Questions and conditions claim nothing. */
export function findContradictedClaims(language: Language, text: string, at: ClusterAtStep): string[] {
  const sentences = text.match(/[^.!?。！？]+[.!?。！？]*/g) ?? [];
  const claiming = sentences.filter((sentence) => !/[?？]|\bif\b|要是|如果/i.test(sentence));
  return claiming.flatMap((sentence) =>
    (CLAIMS[language] ?? CLAIMS.en).flatMap(({ says, isSeen }) => {
      const [said, word, term] = says.exec(sentence) ?? [];
      return said === undefined || isSeen(at, word, term) ? [] : [said];
    }),
  );
}
