/** The exercises as the Practice page and the search list them. */
import { CHALLENGES } from '../../content/challenges/catalog';
import { FAILURE_RULES } from '../../content/failure-stories';
import { LEVEL_IDS } from '../../content/levels/level-ids';
import { ruleOfExercise, WHOLE_RAFT } from '../../content/practice-rules';
import { PUZZLES, puzzlePremiseOf, puzzleTitleOf } from '../../content/puzzles';
import { failureStoryId } from '../../content/tours/catalog';
import { RULE_SWITCHES } from '../../engine/raft/options';
import {
  CHALLENGE_LIST_TEXTS,
  FAILURE_TEXTS,
  type Language,
  LEVEL_TEXTS,
  PUZZLE_TEXTS,
  USER_FUNCTION_TEXTS,
  USER_PROTOCOL_TEXTS,
} from '../../i18n';
import { type ExerciseKind, levelAddress, puzzleAddress, scenarioAddress, stepAddress } from '../../store/route';
import { USER_FUNCTION_EXERCISES } from '../../user-code/rules/exercises';

export interface ListedExercise {
  readonly kind: ExerciseKind;
  readonly id: string;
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
  const listed = (kind: ExerciseKind, id: string, address: string, title: string, about: string, topic = '') => {
    const rule = WHOLE_RAFT.more.includes(`${kind}/${id}`) ? WHOLE_RAFT : ruleOfExercise(`${kind}/${id}`);
    return { kind, id, group: rule?.id ?? topic, address, title, about };
  };
  return [
    ...FAILURE_RULES.map((id) => {
      const { title, outcome } = failures.stories[id];
      return listed('story', id, stepAddress(failureStoryId(id), 'failures'), title, outcome);
    }),
    // A switch that has no story has a prepared run instead.
    ...RULE_SWITCHES.filter((id) => !Object.hasOwn(failures.stories, id)).map((id) =>
      listed('story', id, scenarioAddress(`break-${id}`), failures.runWithout(id), failures.inSandbox),
    ),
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
