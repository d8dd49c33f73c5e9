import type { Frame } from '../engine/trace/frame-types';
import { ableLeaderOf, leadersOf, reachesMajority } from '../engine/trace/reach';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { withServerNames } from '../i18n/server-display-names';
import { situationSentence } from '../i18n/situation-text-params';
import type { StageMoment } from '../picture/stage/stage-view';
import { namingSites } from '../steps/narration/across-sites';
import { isSymptom, sameTimeouts, slowElections } from '../steps/narration/lasting-trouble';
import { asWord, type NarratedSituation, withWord } from '../steps/narration/narrated-situation';
import { situationWithoutEventsAt } from '../steps/narration/situation';
import { holds, writeOf } from '../steps/narration/writes';

/**
 * The caption under a live cluster.
 *
 * @param jumps whether the reader sees only the outcome of each action
 */
export function narrate(
  { trace, view }: StageMoment,
  frame: Frame,
  texts: ScenarioFigureTexts,
  jumps = false,
): NarratedSituation {
  const situation = situationWithoutEventsAt(trace, frame, jumps);
  const slow = isSymptom(situation) && slowElections(trace, frame);
  if (slow) return { situation: slow, says: texts.slowMessages(slow) };
  const tied = isSymptom(situation) && sameTimeouts(trace, frame);
  if (tied) return { situation: tied, says: withServerNames(trace.run.config.names, () => texts.sameTimeouts(tied)) };
  const inWords = view.without?.includes('keys') === true;
  const usual = () =>
    situationSentence(texts.situations, namingSites(frame, inWords ? withWord(situation) : situation), true);
  // The tally can show either leader's count, so a sentence about only one write could seem to contradict it.
  const isOutcome = ['twoLeaders', 'recovered', 'committed', 'stuck'].includes(situation.type);
  const contrast = isOutcome ? contrastOfWrites(frame, texts, inWords) : null;
  return { situation, says: contrast ?? withServerNames(trace.run.config.names, usual) };
}

/** Contrasts the committed write with the stuck one, once the reader has written to the leaders on both sides. */
function contrastOfWrites(frame: Frame, texts: ScenarioFigureTexts, inWords: boolean): string | null {
  const able = ableLeaderOf(frame);
  const stranded = leadersOf(frame).find((one) => !reachesMajority(frame, one));
  if (able === undefined || stranded === undefined) return null;
  const isCommitted = able.log.term === able.term && able.commitIndex === able.log.index;
  const isStuck = stranded.commitIndex < stranded.log.index && !holds(able.log, stranded.log);
  const [committed, stuck] = [able, stranded].map(({ log }) => writeOf(log));
  if (!isCommitted || !isStuck || committed === null || stuck === null) return null;
  const shown = inWords ? asWord : String;
  return texts.bothSides(able.name, shown(committed), stranded.name, shown(stuck));
}
