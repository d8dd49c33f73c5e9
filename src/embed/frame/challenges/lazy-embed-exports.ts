/** The parts of a challenge for embeds, loaded after the first picture. */
import {
  CHALLENGE_LIST_TEXTS,
  type ChallengeTexts,
  type Language,
  LEVEL_TEXTS,
  loadChallengeTexts,
} from '../../../i18n';
import { findChallenge } from '../../../lessons/challenges';
import { levelIdOfChallenge } from '../../../lessons/levels/catalogue';
import '../../../learn/chapter/chapter.css';
import '../../../learn/challenge/challenges.css';

export { ChallengeTimeline } from '../../../learn/challenge/ChallengeTimeline';
export type { ChallengePhase } from '../../../learn/challenge/challenge-player';
export type { ChallengeTextFormatter } from '../../../learn/challenge/challenge-text-formatter';
export { PausedAtTimeBadge } from '../../../learn/challenge/PausedAtTimeBadge';
export {
  type ChallengePrediction,
  choicesMarkedYes,
  isPredictionCorrect,
} from '../../../learn/challenge/prediction';
export {
  type ChallengeStageProps,
  shortServerNotes,
  useChallengeStageProps,
} from '../../../learn/challenge/stage-overlay';
export { useChallengeFrame } from '../../../learn/challenge/useChallengeFrame';
export { RaftGroupChooser } from '../../../views/raft/RaftGroupChooser';
export { useRaftGroups } from '../../../views/raft/useRaftGroups';

/** The texts of one challenge; null for a level of "Be a server", which reads its own. Rejects when loading fails. */
export async function loadTextsOfChallenge(language: Language, id: string): Promise<ChallengeTexts | null> {
  if (levelIdOfChallenge(id) !== null) {
    await Promise.all([CHALLENGE_LIST_TEXTS.load(language), LEVEL_TEXTS.load(language)]);
    return null;
  }
  const entry = findChallenge(id);
  if (entry === null) throw new Error('There is no such challenge.');
  const [words] = await Promise.all([loadChallengeTexts(language, entry.topic), CHALLENGE_LIST_TEXTS.load(language)]);
  return words[entry.id];
}
