/** The parts of a challenge for embeds, loaded after the first picture. */
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, type Language, LEVEL_TEXTS, loadChallengeTexts } from '../../i18n';
import { findChallenge } from '../../lessons/challenges';
import { levelIdOfChallenge } from '../../lessons/levels/catalogue';
import '../chapter/chapter.css';
import './challenges.css';

export { RaftGroupChooser } from '../raft/RaftGroupChooser';
export { useRaftGroups } from '../raft/useRaftGroups';
export { ChallengeTimeline } from './ChallengeTimeline';
export type { ChallengePhase } from './challenge-player';
export type { ChallengeTextFormatter } from './challenge-text-formatter';
export { PausedAtTimeBadge } from './PausedAtTimeBadge';
export {
  type ChallengePrediction,
  choicesMarkedYes,
  isPredictionCorrect,
} from './prediction';
export { type ChallengeStageProps, shortServerNotes, useChallengeStageProps } from './stage-overlay';
export { useChallengeFrame } from './useChallengeFrame';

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
