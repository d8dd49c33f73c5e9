/** The exercises as the Practice page and the search list them. */
import { CHALLENGES } from '../../content/challenges/catalog';
import { firstUnansweredVariant } from '../../content/challenges/challenge-progress';
import { FAILURE_RULES } from '../../content/failure-stories';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { ruleOfExercise, WHOLE_RAFT } from '../../content/practice-rules';
import { PUZZLES, puzzlePremiseOf, puzzleTitleOf } from '../../content/puzzles';
import { failureStoryId } from '../../content/tours/catalog';
import {
  CHALLENGE_LIST_TEXTS,
  FAILURE_TEXTS,
  type Language,
  LEVEL_TEXTS,
  PRACTICE_TEXTS,
  PUZZLE_TEXTS,
  USER_FUNCTION_TEXTS,
  USER_PROTOCOL_TEXTS,
} from '../../i18n';
import {
  challengeAddress,
  type ExerciseKind,
  fromField,
  levelAddress,
  originOfRule,
  puzzleAddress,
  scenarioAddress,
  stepAddress,
  withSandboxOrigin,
} from '../../store/route';
import { USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';
import { getChallengeProgress } from './challenge-record';

export interface ListedExercise {
  readonly kind: ExerciseKind | 'example';
  readonly id: string;
  readonly key: string;
  /** The ID of its rule, or of the protocol that it's about if that isn't Raft. */
  readonly group: string;
  readonly address: string;
  readonly title: string;
  readonly about: string;
}

/** Each kind comes in its own order, easiest first. Rejects if any of the texts can't be fetched. */
export async function loadExerciseList(language: Language): Promise<readonly ListedExercise[]> {
  const [failures, challenges, levels, puzzles, functions, protocol] = await Promise.all([
    FAILURE_TEXTS.load(language),
    CHALLENGE_LIST_TEXTS.load(language),
    LEVEL_TEXTS.load(language),
    PUZZLE_TEXTS.load(language),
    USER_FUNCTION_TEXTS.load(language),
    USER_PROTOCOL_TEXTS.load(language),
  ]);
  const listed = (
    kind: ListedExercise['kind'],
    id: string,
    address: string,
    title: string,
    about: string,
    topic = '',
  ) => {
    const key = `${kind === 'example' ? 'story' : kind}/${id}`;
    const rule = WHOLE_RAFT.more.includes(key) ? WHOLE_RAFT : ruleOfExercise(key);
    return { kind, id, key, group: rule?.id ?? topic, address, title, about };
  };
  const titles: Readonly<Record<string, string>> = failures.titles;
  return [
    ...FAILURE_RULES.map((id) =>
      listed('story', id, stepAddress(failureStoryId(id), 'failures'), titles[id], failures.stories[id].outcome),
    ),
    // A switch that has no story has a prepared run instead. A link with a time opens paused.
    ...Object.entries(failures.examples).map(([id, watch]) => {
      const address = withSandboxOrigin(`${scenarioAddress(`break-${id}`)}&t=0`, { example: id });
      return listed('example', id, address, titles[id], watch);
    }),
    ...CHALLENGES.map(({ id, study, topic }) => {
      const title = challenges.titles[id as keyof typeof challenges.titles];
      return listed('challenge', id, `#challenge=${id}`, title, study === null ? '' : challenges.study(study), topic);
    }),
    ...LEVEL_IDS.map((id) => listed('level', id, levelAddress(id), levels.titles[id], levels.goals[id])),
    ...PUZZLES.map(({ id }) =>
      listed('puzzle', id, puzzleAddress({ puzzle: id }), puzzleTitleOf(puzzles[id]), puzzlePremiseOf(puzzles[id])),
    ),
    ...USER_FUNCTION_EXERCISES.map(({ id }) =>
      listed('code', id, `#write=${id}`, functions.exercises[id].title, functions.exercises[id].ask),
    ),
    listed('code', 'own', '#write=own', protocol.title, protocol.ask),
  ];
}

/**
 * The URL of an exercise, which remembers the rule that it's opened from.
 *
 * @param variant the variant that a challenge opens with. By default, it's the first that the reader hasn't answered.
 */
export function addressOf({ kind, id, address }: ListedExercise, rule?: string, variant?: number): string {
  const from = rule && originOfRule(rule);
  if (kind === 'example') return address;
  if (kind === 'story') return stepAddress(failureStoryId(id), from ?? 'failures');
  if (kind !== 'challenge') return `${address}${fromField(from)}`;
  variant ??= firstUnansweredVariant(id, getChallengeProgress().answers);
  return challengeAddress({ challenge: id, variant, from });
}

/** A rule's name, and its exercises as one path. Its quick questions aren't listed, so they lead to the first. */
export async function loadPath(language: Language, rule: string) {
  const [all, { groups }] = await Promise.all([loadExerciseList(language), PRACTICE_TEXTS.load(language)]);
  const path = all.filter(({ group }) => group === rule);
  const addressAfter = (key: string) => {
    const next = path.at(path.findIndex((one) => one.key === key) + 1);
    return next && addressOf(next, rule);
  };
  return { title: groups[rule]?.[0], addressAfter };
}
