/** Reports a reader's prediction and its outcome to the host page, as plain fields and as xAPI 1.0.3 statements. */

import type { ChallengeQuestionPart } from '../../../content/challenges';
import type { Language } from '../../../i18n';

/** One part of the question, with its answers as text. */
interface AnsweredPart {
  readonly part: Pick<ChallengeQuestionPart, 'id'>;
  readonly question: string;
  /** `yours` is the reader's prediction, and `truth` is what happened. */
  readonly yours: string;
  readonly truth: string;
  readonly isRight: boolean;
}

export interface ReportedPrediction {
  readonly id: string;
  readonly variant: number;
  /** Whether many responses are right, so that the statement has no correct pattern. */
  readonly isOpenEnded?: boolean;
  /** The URL fragment on the full page, including `#`. Defaults to the fragment for the challenge's variant. */
  readonly address?: string;
  readonly title: string;
  /** The main question. Each of `parts` also has a question of its own. */
  readonly question: string;
  readonly confidence: string;
  readonly parts: readonly AnsweredPart[];
  /** The URL of the page's folder, with a trailing slash. It's the prefix for xAPI IDs. */
  readonly base: string;
  readonly language: Language;
  /** The time from showing the question to locking the answer or winning the puzzle, in real milliseconds. */
  readonly responseTimeMs: number;
  /** The current time, in milliseconds since 1970. */
  readonly now: number;
  /** The id of the statement. If undefined, the server that stores it assigns one. */
  readonly uuid?: string;
}

const VERBS = {
  predict: { id: 'http://adlnet.gov/expapi/verbs/responded', display: { 'en-US': 'responded' } },
  answer: { id: 'http://adlnet.gov/expapi/verbs/answered', display: { 'en-US': 'answered' } },
} as const;

type StatementKind = keyof typeof VERBS;

/** The fields of `challenge:predict`, sent when the prediction is locked. They do not reveal the answer. */
export function challengePredictEventPayload(predicted: ReportedPrediction): object {
  const { id, variant, confidence, parts } = predicted;
  const prediction = parts.map(({ part, yours }) => ({ part: part.id, yours }));
  return { challenge: id, variant, confidence, prediction, xapi: statement('predict', predicted) };
}

/** The fields of `challenge:answer`, sent when the outcome is known. */
export function challengeAnswerEventPayload(predicted: ReportedPrediction): object {
  const { id, variant, confidence, parts } = predicted;
  const right = parts.filter(({ isRight }) => isRight).length;
  return {
    challenge: id,
    variant,
    confidence,
    success: right === parts.length,
    right,
    of: parts.length,
    answers: parts.map(({ part, yours, truth, isRight }) => ({ part: part.id, yours, truth, right: isRight })),
    xapi: statement('answer', predicted),
  };
}

interface WonPuzzle extends Omit<ReportedPrediction, 'variant' | 'question' | 'confidence' | 'parts'> {
  readonly task: string;
  /** A sentence describing each move. */
  readonly moves: readonly string[];
  /** The length of the author's solution; null if there is none. */
  readonly fewest: number | null;
  /** A link to the winning game. */
  readonly link: string;
}

/** The fields of `challenge:answer` for a puzzle. Any game that wins is a right answer. */
export function puzzleWinEventPayload({ task, moves, fewest, link, ...won }: WonPuzzle): object {
  const game = moves.join(' ');
  const parts = [{ part: { id: 'moves' }, question: task, yours: game, truth: game, isRight: true }];
  const answer = challengeAnswerEventPayload({
    ...won,
    variant: 1,
    question: task,
    confidence: 'certain',
    parts,
    isOpenEnded: true,
  });
  return { ...answer, moves: moves.length, fewest, link };
}

/** Builds an xAPI statement. The actor is an anonymous account, which the host page can replace with its user. */
function statement(event: StatementKind, predicted: ReportedPrediction): object {
  const { base, language, parts, responseTimeMs, now, uuid } = predicted;
  const right = parts.filter(({ isRight }) => isRight).length;
  const outcome = {
    success: right === parts.length,
    completion: true,
    score: { scaled: right / parts.length, raw: right, min: 0, max: parts.length },
  };
  return {
    ...(uuid === undefined ? {} : { id: uuid }),
    timestamp: new Date(now).toISOString(),
    actor: { objectType: 'Agent', account: { homePage: base, name: 'anonymous' } },
    verb: VERBS[event],
    object: activity(event, predicted),
    result: {
      ...(event === 'answer' ? outcome : {}),
      response: parts.map(({ yours }) => yours).join('[,]'),
      duration: `PT${(responseTimeMs / 1000).toFixed(2)}S`,
      extensions: { [`${base}xapi/confidence`]: predicted.confidence, [`${base}xapi/variant`]: predicted.variant },
    },
    context: { platform: 'Raftarium', language },
  };
}

function activity(
  event: StatementKind,
  { base, id, variant, address, title, question, language, parts, isOpenEnded }: ReportedPrediction,
): object {
  const asked = parts.length === 1 ? question : `${question} ${parts.map((part) => `(${part.question})`).join(' ')}`;
  return {
    objectType: 'Activity',
    id: base + (address ?? `#challenge=${id}&v=${variant}`),
    definition: {
      type: 'http://adlnet.gov/expapi/activities/cmi.interaction',
      interactionType: 'other',
      name: { [language]: title },
      description: { [language]: asked },
      ...(event === 'answer' && !isOpenEnded
        ? { correctResponsesPattern: [parts.map(({ truth }) => truth).join('[,]')] }
        : {}),
    },
  };
}
