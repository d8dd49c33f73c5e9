/** Converts a compiled lesson into steps to play. */
import type { CompiledScenario, Lesson, ScenarioStep, ScenarioView } from '../engine/scenario-text';
import { subjectOfStep } from '../engine/scenario-text/compile/step-subject';
import type { Run } from '../engine/sim';
import { stageWordingOf, voiceOf } from './lesson-voice';
import { wordingWith, writesWord } from './readers-word';
import { plainSentence, SILENCE, type Step, type StepPicture, type StepTurn } from './step';
import { playedFrom, pointersOf } from './step-stage';

export interface TextStep extends Step {
  readonly run: Run;
  readonly scene: CompiledScenario;
  /**
   * The step's 1-based number in the lesson. A scene's opening step shares the previous step's number, or has 0 if it
   * comes first.
   */
  readonly number: number;
  /** The line number of the step's `>` or `?`, or null for a scene's opening or a live figure's step. */
  readonly line: number | null;
  readonly isSkipped?: true;
  readonly isLucky?: CompiledScenario['isLucky'];
}

interface TellingOptions {
  readonly word?: string;
  /** Whether terms keep their colors even if every step hides their numbers. */
  readonly hasHues?: boolean;
  /** The default picture of a scene, which the text's own view lines override. */
  readonly usual?: (scene: CompiledScenario) => StepPicture;
  /** Whether a user wrote the lesson, so that we add no words of our own to it. */
  readonly isCustom?: boolean;
}

/**
 * A step's ID is its name, or its number if it has none. If a scene's first step has actions, we insert an opening step
 * so that the animation has a picture to start from. The lesson's title isn't that picture's caption, because it tells
 * what hasn't happened yet, unless there are no steps and the picture is the whole story.
 */
export function stepsOfLesson(
  lesson: Lesson,
  { word, usual, hasHues, isCustom }: TellingOptions = {},
): readonly TextStep[] {
  const voice = voiceOf(lesson);
  const { words, inText, inSentence, inTeaching } = wordingWith(lesson, word);
  const keepsHues =
    hasHues || lesson.scenes.some(({ steps }) => steps.some(({ view }) => !view.hidden.includes('terms')));
  const views = lesson.scenes.flatMap((scene) => [scene, ...scene.steps]).map(({ view }) => view);
  const explainsOnlyRefusals = views.every(({ hidden, shown }) => ![...hidden, ...shown].includes('verdicts'));
  const shared = { words, wording: stageWordingOf(voice), keepsHues, explainsOnlyRefusals };
  const scenes = lesson.scenes.filter(({ isSecondCase }) => !isSecondCase);
  const all = scenes.flatMap(({ steps }) => steps);
  const [asksForWord] = scenes.flatMap(({ run, steps }) =>
    steps.filter(({ invites }, i) => invites === 'write' && writesWord(run, steps[i + 1], lesson.word)),
  );
  const pictureOf = (scene: CompiledScenario, view: ScenarioView) => ({
    ...pictureIn(scene, view, usual?.(scene)),
    ...shared,
  });
  const stepOf = (
    scene: CompiledScenario,
    i: number,
    number: number,
    turn = scene.steps[i].turn ?? scene.steps[i - 1]?.turn,
  ): TextStep => {
    const step = scene.steps[i];
    const { line, part, teaching, invites, chapter, prediction, isSkipped, isKey, isPoster } = step;
    const options = prediction?.options ?? step.options;
    const { points } = step.subject;
    const { about, picture } = sightOf(scene, step, {
      ...pictureOf(scene, step.view),
      ...(turn?.server && { you: turn.server }),
    });
    return {
      run: scene.run,
      scene,
      voice,
      hidesRules: asksFrom(scene, i),
      hasImpossibleStart: scene.hasImpossibleStart,
      isLucky: scene.isLucky,
      number,
      line,
      part,
      teaching: teaching && inTeaching(teaching),
      invites,
      chapter,
      isSkipped,
      isKey,
      isPoster,
      isCustom,
      hasNoCluster: step.hasNoCluster,
      id: step.name ?? String(number),
      time: step.at,
      sentence: inSentence(step.sentence),
      question: options
        ? {
            sentence: prediction && inSentence(prediction.question),
            options: options.map(inSentence),
            turn: turnOf(scene, i, number),
          }
        : undefined,
      next: step.next && inText(step.next),
      notes: step.note && inText(step.note),
      usualWord: (step === asksForWord && lesson.word) || undefined,
      picture,
      about: points ? { ...about, points: points.map((one) => ({ ...one, words: inText(one.words) })) } : about,
    };
  };
  const turnOf = (scene: CompiledScenario, i: number, number: number): StepTurn | undefined => {
    const { turn } = scene.steps[i];
    if (turn === undefined) return undefined;
    const place = lesson.scenes.indexOf(scene);
    const [before, following] = [lesson.scenes[place - 1], lesson.scenes[place + 1]];
    const hasSecondCase = following?.isSecondCase && lastTurnIn(scene) === i;
    return {
      detours: Object.fromEntries(
        turn.detours.map((one) => [one.option, asHarm(stepOf(one, i + 1, number + 1, turn))]),
      ),
      secondCase: hasSecondCase ? [stepOf(following, 0, number), stepOf(following, 1, number + 1)] : undefined,
      goesOn: scene.isSecondCase && lastTurnIn(before) + 2 < before.steps.length,
    };
  };
  const told = scenes.flatMap((scene, place) => {
    const { run, start, steps } = scene;
    const before = scenes.slice(0, place).flatMap((earlier) => earlier.steps).length;
    const written = steps.map((_, i) => stepOf(scene, i, before + i + 1));
    if (written[0]?.time === start || written[0]?.isSkipped) return written;
    // Draw the opening like a regular step if actions ran before it, or to hide spare servers in a one-server cluster.
    const isTold = start > scene.tableAt || scene.table.rows.length === 1;
    const part = place === 0 ? undefined : all.slice(0, before + 1).findLast((step) => step.part)?.part;
    const caption = all.length === 0 ? lesson.title : part;
    const opening: TextStep = {
      run,
      scene,
      voice,
      number: before,
      line: null,
      part: steps[0]?.part,
      teaching: written[0]?.teaching,
      hidesRules: asksFrom(scene, 0),
      hasImpossibleStart: scene.hasImpossibleStart,
      isLucky: scene.isLucky,
      isCustom,
      id: place === 0 ? '0' : `${place + 1}-scene`,
      time: start,
      sentence: plainSentence(caption ?? ''),
      about: isTold ? subjectOfStep(scene, { subject: {}, sentSince: scene.sentSince, at: start }) : undefined,
      picture: pictureOf(scene, scene.view),
    };
    return [opening, ...written.map((step, i) => (i === 0 ? { ...step, part: undefined, teaching: undefined } : step))];
  });
  return withoutSkipped(told);
}

const asHarm = (step: TextStep): TextStep => ({ ...step, picture: step.picture && { ...step.picture, isHarm: true } });

const lastTurnIn = ({ steps }: CompiledScenario): number => steps.findLastIndex(({ turn }) => turn);

/**
 * Removes skipped steps. If one of them began a part of the lesson, the next remaining step begins that part instead. A
 * question that's separate from its step's caption is dropped if its answer is skipped.
 */
function withoutSkipped(steps: readonly TextStep[]): readonly TextStep[] {
  const shown = steps.flatMap((step, i) => {
    if (step.isSkipped) return [];
    const before = steps.slice(0, i);
    const skipped = before.slice(before.findLastIndex(({ isSkipped }) => !isSkipped) + 1);
    const part = step.part ?? skipped.findLast((one) => one.part)?.part;
    const chapter = step.chapter ?? skipped.findLast((one) => one.chapter)?.chapter;
    const number = step.number - before.filter(({ isSkipped }) => isSkipped).length;
    const teaching = step.teaching ?? skipped.findLast((one) => one.teaching)?.teaching;
    const isFirstShown = skipped.length > 0 && before.every(({ run, isSkipped }) => isSkipped || run !== step.run);
    const began = isFirstShown && { beganAt: playedFrom(step, steps) };
    const kept = { ...step, part, teaching, chapter, number, ...began };
    if (!steps[i + 1]?.isSkipped) return kept;
    const question = step.question?.sentence ? undefined : step.question;
    const goesOn = steps.slice(i + 1).some(({ run, isSkipped }) => run === step.run && !isSkipped);
    return { ...kept, question, ...(!goesOn && { invites: undefined, next: undefined }) };
  });
  return shown.length > 0 ? shown : [{ ...steps[0], sentence: SILENCE, question: undefined, invites: undefined }];
}

/** Whether this step of a scene, or a later one, asks a question. */
const asksFrom = ({ steps }: CompiledScenario, first: number): boolean =>
  steps.slice(first).some(({ prediction, options }) => prediction || options);

function pictureIn(
  { isTimed, run, start, end }: CompiledScenario,
  { arrangement, focus, hidden, shown }: ScenarioView,
  usual: StepPicture = { arrangement: 'rows' },
): StepPicture {
  const areTimersStopped = run.config.timerStops?.some(({ from, to }) => from <= start && to >= end);
  return {
    ...usual,
    ...(focus && { focus }),
    ...(hidden.length > 0 && { isChosen: true }),
    ...(isTimed && { isTimed }),
    ...(areTimersStopped && !isTimed && !shown.includes('timers') && { hasIdleTimers: true }),
    arrangement: arrangement ?? usual.arrangement,
    without: [...(usual.without ?? []).filter((part) => !shown.some((one) => one === part)), ...hidden],
  };
}

/**
 * A step that only asks a question reuses the previous step's subject and picture. It leaves out the tallies and the
 * explanations of servers' decisions, which could give the answer away, unless it asks for the tallies itself.
 */
function sightOf(scene: CompiledScenario, step: ScenarioStep, plain: StepPicture): Pick<Step, 'about' | 'picture'> {
  const told = scene.steps.slice(0, scene.steps.indexOf(step) + 1).findLast(({ options }) => options === null);
  const about = subjectOfStep(scene, told ?? { ...step, sentSince: scene.sentSince });
  const picture = {
    ...plain,
    pointers: pointersOf(about) ?? plain.pointers,
    ...(step.invites === 'write' && { expectsClient: true }),
    ...(step.turn && plain.without?.includes('unknown') && { isVeiled: true }),
  };
  if (told === step) return { about, picture };
  const spoilers = step.showsTallies ? (['verdicts'] as const) : (['verdicts', 'tallies'] as const);
  return {
    about: { ...about, servers: undefined, cells: undefined, claim: undefined, points: undefined, ...step.subject },
    picture: { ...picture, without: [...(picture.without ?? []), ...spoilers] },
  };
}
