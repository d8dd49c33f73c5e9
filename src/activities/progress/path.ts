/** The parts of the tours with their exercises, and how far the reader has come in each. */
import { CORE_TOPICS } from '../../content/core-topics';
import { puzzlesTaughtIn } from '../../content/puzzles';
import { type OutlinedPart, TOUR_OUTLINE } from '../../content/tour-outline';
import { type Language, languageFolder } from '../../i18n/language';
import { chapterAddress, explainAddress, practiceAddress, puzzleAddress } from '../../store/route';
import type { Progress } from './progress';

export const titleOfPart = ({ titles }: OutlinedPart, language: Language): string =>
  titles[languageFolder(language)] ?? titles.en;

export interface Exercise {
  readonly kind: 'turn' | 'puzzle' | 'challenge';
  /** Of the turn's step, the puzzle or the challenge. */
  readonly id: string;
  /** Its name in the practice record and in addresses. */
  readonly key: string;
  readonly part: OutlinedPart;
}

function exercisesOf(part: OutlinedPart): Exercise[] {
  const { tour, steps, turns } = part;
  const challenges = CORE_TOPICS.flatMap((topic) => Object.entries(topic.challenges))
    .filter(([, { chapter, stepId }]) => chapter === tour && steps.includes(stepId))
    .map(([id]) => id);
  return [
    ...turns.map((id): Exercise => ({ kind: 'turn', id, key: `turn/${tour}/${id}`, part })),
    ...challenges.map((id): Exercise => ({ kind: 'challenge', id, key: `challenge/${id}`, part })),
    ...puzzlesTaughtIn(tour, steps).map((id): Exercise => ({ kind: 'puzzle', id, key: `puzzle/${id}`, part })),
  ];
}

export const EXERCISES: readonly Exercise[] = TOUR_OUTLINE.flatMap(exercisesOf);

export const findExercise = (key: string): Exercise | undefined => EXERCISES.find((one) => one.key === key);

export const STAGES = ['read', 'decide', 'break', 'explain'] as const;

/** One thing to do with a part. */
export interface PartStage {
  readonly type: (typeof STAGES)[number];
  readonly part: OutlinedPart;
  readonly state: 'open' | 'missed' | 'done';
  readonly address: string;
}

/** In their order. A part without a turn has nothing to decide, and one without a puzzle nothing to break. */
export function stagesOf(part: OutlinedPart, { practice, puzzles: solved }: Progress): readonly PartStage[] {
  const { key, tour, steps } = part;
  const [turns, puzzles] = ['turn', 'puzzle'].map((kind) =>
    EXERCISES.filter((one) => one.part === part && one.kind === kind),
  );
  const stage = (type: PartStage['type'], isDone: boolean, address: string, isMissed = false): PartStage => ({
    type,
    part,
    address,
    state: isDone ? 'done' : isMissed ? 'missed' : 'open',
  });
  const stages = [stage('read', key in practice.read, chapterAddress({ chapter: tour, stepId: steps[0] }))];
  if (turns.length > 0) {
    const open = turns.filter((turn) => !practice.attempts[turn.key]?.rights);
    const isMissed = open.some((turn) => practice.attempts[turn.key]?.result === 'wrong');
    const asked = (open.length > 0 ? open : turns).map((turn) => turn.key);
    stages.push(stage('decide', open.length === 0, practiceAddress(asked), isMissed));
  }
  if (puzzles.length > 0) {
    const { id } = puzzles.find((puzzle) => !(puzzle.id in solved)) ?? puzzles[0];
    const isBroken = puzzles.some((puzzle) => puzzle.id in solved);
    stages.push(stage('break', isBroken, puzzleAddress({ puzzle: id, tour })));
  }
  const { text = '', ticked = null } = practice.explanations[key] ?? {};
  return [...stages, stage('explain', text.trim() !== '' && ticked !== null, explainAddress(key))];
}

/** The first thing that is left to do in a part that she has read. */
export const openStageOf = (progress: Progress): PartStage | undefined =>
  TOUR_OUTLINE.filter(({ key }) => key in progress.practice.read)
    .flatMap((part) => stagesOf(part, progress))
    .find(({ state }) => state !== 'done');
