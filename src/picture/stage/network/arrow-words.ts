/** What an arrow is, in a word for the picture and in a sentence for a screen reader. */
import { groups, sort } from 'd3';
import { textMark } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import { type Arrow, fanOf } from '../scene/exchanges';
import type { StageScene } from '../scene/stage-scene';

/** An arrow's word, followed by a shorter one if there is one. The client's label already says what it asked. */
export function wordsOfArrow(scene: StageScene, { kind, entries, isPreVote, isNewer, term }: Arrow): string[] {
  const { verdicts } = scene.texts;
  const { words } = verdicts.arrows;
  switch (kind) {
    case 'request':
      return [];
    case 'no':
      return [...(isNewer && scene.shows('terms') ? [verdicts.newerTerm(term)] : []), verdicts.answers.denied || '✕'];
    case 'ask':
      return [isPreVote ? verdicts.asks(words.preVote) : verdicts.asksVote];
    case 'vote':
      return [isPreVote ? words.preVote : scene.texts.labels.vote];
    case 'entries': {
      const shown = entries.filter((entry) => !scene.isLeftOut(entry));
      if (shown.length === 0) return [scene.texts.labels.heartbeat];
      return shown.length > 1
        ? [words.entries(shown.length)]
        : [scene.labelOf(shown[0]) || [], scene.texts.labels.entry].flat();
    }
    case 'heartbeat':
    case 'snapshot':
      return [scene.texts.labels[kind]];
    default:
      return [words[kind]];
  }
}

/** One sentence for the arrows of a fan that say the same and ended alike. */
export function spokenArrowMarks(scene: StageScene, arrows: readonly Arrow[]): Mark[] {
  const { arrows: texts, spoken } = scene.texts.verdicts;
  const told = arrows.filter(({ topic, fate }) => topic !== 'client' || fate !== 'arrived');
  return groups(told, (one) => `${fanOf(one)} ${one.fate} ${wordsOfArrow(scene, one)}`).map(([key, alike]) => {
    const [{ asker, isReply, fate, topic }] = alike;
    const own = topic === 'client' ? spoken.client(scene.clients.length > 1 ? asker : null) : scene.nameOf(asker);
    const others = sort(alike, ({ other }) => other).map(({ other }) => scene.nameOf(other));
    const [from, to] = isReply ? [others, [own]] : [[own], others];
    const word = wordsOfArrow(scene, alike[0])[0] ?? texts.words.request;
    return textMark({ key: `arrow ${key}`, text: texts.says(from, to, word, fate), look: 'plain' }, 0, 0, 0);
  });
}
