export {
  CHALLENGE_TOPICS,
  CHALLENGES,
  type ChallengeCatalogEntry,
  findChallenge,
} from './catalog';
export {
  type AnswerChoice,
  type Challenge,
  type ChallengeInstance,
  type ChallengeQuestionPart,
  type ChallengeServerAnnotation,
  type ChosenAnswerIndexes,
  challengeInstanceOf,
  MAX_CHALLENGE_VARIANTS,
} from './challenge-builders';
export {
  ANSWER_CONFIDENCES,
  type AnswerConfidence,
  type ChallengeProgress,
  challengeScoreOf,
  EMPTY_CHALLENGE_PROGRESS,
  progressWithAnswer,
  progressWithCompletedTask,
} from './challenge-progress';
