/** What an arrow is, in a word for the picture and in a sentence for a screen reader. */
import { groups, sort } from 'd3';
import { textMark } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import { arrowsOf } from '../scene/arrows';
import { type Arrow, fanOf } from '../scene/exchanges';
import type { StageScene } from '../scene/stage-scene';

/** An arrow's word, followed by a shorter one if there is one. The client's label already says what it asked. */
export function wordsOfArrow(scene: StageScene, arrow: Arrow): string[] {
  const words = wordsOfMessage(scene, arrow);
  const remark = remarkOn(scene, arrow);
  return remark === undefined
    ? words
    : [...words.map((word) => scene.texts.verdicts.arrows.remarked(word, remark)), ...words];
}

/** What keeps an arrow from being mistaken for an ordinary one among the step's others. */
function remarkOn(scene: StageScene, { isLate, isRejected, isBeforeCut, isNewer, topic, round }: Arrow) {
  const { remarks } = scene.texts.verdicts.arrows;
  if (isLate || isRejected || isBeforeCut)
    return isLate ? remarks.late : isRejected ? remarks.rejected : remarks.beforeCut;
  const isOlder = topic !== 'client' && !isNewer && arrowsOf(scene).some((other) => other.round > round);
  return isOlder && scene.shows('terms') ? remarks.term(round) : undefined;
}

function wordsOfMessage(scene: StageScene, { kind, entries, isPreVote, isNewer, term }: Arrow): string[] {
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
      if (shown.length > 1) return [words.entries(shown.length)];
      return [(!scene.view.hidesCommands && scene.labelOf(shown[0])) || [], scene.texts.labels.entry].flat();
    }
    case 'redirect':
      return [words.notLeader, words.redirect];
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
  const told = arrows.filter(
    ({ topic, kind, fate }) => topic !== 'client' || fate !== 'arrived' || kind === 'redirect',
  );
  return groups(told, (one) => `${fanOf(one)} ${one.fate} ${wordsOfArrow(scene, one)}`).map(([key, alike]) => {
    const [{ asker, isReply, kind, fate, topic }] = alike;
    const own = topic === 'client' ? spoken.client(scene.clients.length > 1 ? asker : null) : scene.nameOf(asker);
    const others = sort(alike, ({ other }) => other).map(({ other }) => scene.nameOf(other));
    const [from, to] = isReply || kind === 'redirect' ? [others, [own]] : [[own], others];
    const word = wordsOfArrow(scene, alike[0])[0] ?? texts.words.request;
    return textMark({ key: `arrow ${asker} ${key}`, text: texts.says(from, to, word, fate), look: 'plain' }, 0, 0, 0);
  });
}
