/** Parses a whole lesson into its title, parts, settings, and one scenario for each scene. */
import { utf8Length } from '../../share/run-limits';
import { COLOR_CODES } from '../../share/text-damage';
import { closestSpelling } from '../../spelling-suggestions';
import { memoizeLines } from '../../utils';
import {
  atLine,
  attempt,
  excerpt,
  refuse,
  SCENARIO_LIMITS,
  type ScenarioResult,
  withinLimit,
} from '../scenario-errors';
import type { Lesson, NumberedInstruction, ParsedScenario, ParsedStep } from '../scenario-types';
import { LESSON_LABELS, type LessonLabel } from '../syntax/lesson-words';
import {
  HEADING,
  SCENE_LINE,
  SECOND_CASE_LINE,
  TRICKS_LINE,
  withoutTrailingNote,
  withUsualMarks,
} from '../syntax/line-kinds';
import { QUOTED } from '../syntax/quotes';
import { sequenceErrorIn } from '../syntax/sequence-syntax';
import { normalize } from '../syntax/typography';
import { refuseLine } from '../syntax/unknown-lines';
import { commandText, unquote } from '../syntax/words';
import { wrappedSentenceAt } from '../syntax/wrapped-sentences';
import { layoutErrorIn } from './layout-errors';
import { SceneReader, withoutComment } from './parse-scenario';
import { checkTurns } from './parse-turn';

export const linesOf = (text: string): string[] => text.split(/\r\n|[\n\r\u2028\u2029]/);

const markedLine = memoizeLines((line) => withUsualMarks(withoutTrailingNote(line)));

export const markedLinesOf = (text: string): string[] => linesOf(text.trimEnd()).map(markedLine);

export const linesOfSteps = (steps: readonly ParsedStep[]) => steps.flatMap(({ instructions }) => instructions);

/** All of a scene's lines, including those of wrong options, so that every option starts from the same cluster. */
export const linesOfScene = ({ timing, setup, steps }: ParsedScenario): NumberedInstruction[] => [
  ...timing,
  ...setup,
  ...linesOfSteps(steps.flatMap((step) => [step, ...(step.turn?.detours ?? [])])),
];

const SETTING = /^(?:(language|label|word) |(语言|标签|读者的词) ?)(?![\s:,\d])(.+)$/i;
const LABEL = new RegExp(`^(\\S+?) ?(${QUOTED})[.。]?$`);

/** Parses a lesson. Never throws. */
export const parseLesson = (text: string): ScenarioResult<Lesson<ParsedScenario>> => attempt(() => readLesson(text));

/** Parses a lesson and returns its first scene. Never throws. */
export const parseScenario = (text: string): ScenarioResult<ParsedScenario> =>
  attempt(() => readLesson(text).scenes[0]);

export const hasPuzzle = ({ scenes }: Lesson | Lesson<ParsedScenario>): boolean =>
  scenes.some(({ steps }) => steps.some(({ goal }) => goal));

/** The editor needs the same text parsed for its picture, its notes, and its edits after each keystroke. */
let latest: Lesson<ParsedScenario> | undefined;

export function readLesson(text: string): Lesson<ParsedScenario> {
  if (latest?.text !== text) latest = readLines(text);
  return latest;
}

function readLines(text: string): Lesson<ParsedScenario> {
  const head = text.slice(0, SCENARIO_LIMITS.characters + 1);
  const lines = markedLinesOf(head);
  atLine(lines.length, () => withinLimit('characters', utf8Length(head)));
  atLine(SCENARIO_LIMITS.lines + 1, () => withinLimit('lines', lines.length));
  const read = parseLines(lines);
  return read.ok ? { ...read.value, text } : atLine(read.error.line, () => refuse(read.error));
}

/** @param count how many servers to assume for a scene that doesn't say */
export function parseLines(
  lines: readonly string[],
  count: number | null = null,
): ScenarioResult<Omit<Lesson<ParsedScenario>, 'text'>> {
  const reader = new LessonReader();
  const read = attempt(() => {
    for (const [i, line] of lines.entries()) atLine(i + 1, () => reader.add(i + 1, line));
    return reader.finish(count);
  });
  if (read.ok) return read;
  const colored = lines.findIndex((line) => line.search(COLOR_CODES) >= 0);
  if (colored >= 0) return { ok: false, error: { type: 'colorCodes', line: colored + 1 } };
  const better = [sequenceErrorIn, wrappedSentenceAt, layoutErrorIn].map((errorIn) => errorIn(lines, read.error));
  return { ok: false, error: better.find(Boolean) ?? read.error };
}

class LessonReader {
  private language: string | null = null;
  private word: string | null = null;
  private hasTricks = false;
  private readonly labels: Partial<Record<LessonLabel, string>> = {};
  private readonly headings: { readonly line: number; readonly level: number; readonly title: string }[] = [];
  private readonly scenes = [new SceneReader(1)];
  /**
   * The lines since the last `scene` line or part heading. They're buffered because we only know whether a part starts
   * a new scene once we've seen all of it.
   */
  private waiting: { readonly line: number; readonly typed: string; readonly word: string | null }[] = [];
  private partLine: number | null = null;

  add(line: number, typed: string): void {
    const heading = HEADING.exec(typed);
    const statement = withoutComment(normalize(typed));
    const setting = SETTING.exec(statement);
    const isSecondCase = SECOND_CASE_LINE.test(statement);
    if (heading !== null) {
      this.headings.push({ line, level: heading[1].length, title: heading[2].trim() });
      if (heading[1].length === 1) return;
      this.endPart();
      this.partLine = line;
    } else if (isSecondCase || SCENE_LINE.test(statement)) {
      this.endPart();
      this.beginScene(line, isSecondCase);
    } else if (TRICKS_LINE.test(statement)) {
      this.hasTricks = true;
    } else if (setting !== null) {
      this.set((setting[1] ?? setting[2]).toLowerCase(), setting[3], statement);
    } else {
      this.waiting.push({ line, typed, word: this.word });
    }
  }

  private beginScene(line: number, isSecondCase = false): void {
    atLine(line, () => withinLimit('scenes', this.scenes.push(new SceneReader(line, isSecondCase))));
  }

  private endPart(): void {
    const { waiting, partLine, scenes } = this;
    const addTo = (scene: SceneReader) => {
      for (const { line, typed, word } of waiting) atLine(line, () => scene.add(line, typed, word));
    };
    if (partLine !== null) {
      const alone = new SceneReader(partLine);
      attempt(() => addTo(alone));
      if (scenes[scenes.length - 1].isEndedBy(alone)) this.beginScene(partLine);
    }
    addTo(scenes[scenes.length - 1]);
    this.waiting = [];
    this.partLine = null;
  }

  private set(name: string, value: string, statement: string): void {
    if (name === 'language' || name === '语言') {
      this.language = /^[a-z]{2,3}(?:-[a-z]{4})?(?:-[a-z]{2}|-\d{3})?$/i.test(value) ? value : refuseLine(statement);
    } else if (name === 'label' || name === '标签') {
      const [, key, words] = LABEL.exec(value) ?? refuseLine(statement);
      const text = excerpt(key).toLowerCase();
      const hint = closestSpelling(text, LESSON_LABELS) ?? LESSON_LABELS.join(', ');
      // `label S2 "…"` is meant for the picture, so `refuseLine` suggests `point at`.
      const label =
        LESSON_LABELS.find((one) => one === text) ?? refuseLine(statement, { type: 'unknownOption', text, hint });
      this.labels[label] = commandText(unquote(words));
    } else {
      const word = /^"?([\p{L}\p{M}\p{N}]+)"?$/u.exec(value)?.[1];
      this.word = word === undefined ? refuseLine(statement) : commandText(word);
    }
  }

  finish(count: number | null): Omit<Lesson<ParsedScenario>, 'text'> {
    this.endPart();
    const { language, labels, word, headings } = this;
    const title = headings[0]?.title ?? null;
    // A single heading is the title, whatever its level.
    const parts = headings.filter(({ level }) => level === 2 && headings.length > 1);
    const written = this.scenes.filter((scene) => !scene.isEmpty);
    const names = new Set<string>();
    let previous = 0;
    const scenes = (written.length > 0 ? written : this.scenes).map((reader) => {
      const scene = reader.finish(count);
      if (scene.isSecondCase) return { ...scene, title };
      const steps = scene.steps.map((step) => {
        const { line, name } = step;
        const part = parts.findLast((one) => previous < one.line && one.line < line)?.title;
        previous = line;
        if (name !== undefined && names.has(name)) atLine(line, () => refuse({ type: 'sameStepName', text: name }));
        if (name !== undefined) names.add(name);
        return part === undefined ? step : { ...step, part };
      });
      return { ...scene, title, steps };
    });
    checkTurns(scenes);
    checkPoster(scenes.flatMap(({ steps }) => steps.flatMap((step) => [step, ...(step.turn?.detours ?? [])])));
    const [last] = scenes[scenes.length - 1].steps.slice(-1);
    if (last?.prediction) atLine(last.line, () => refuse({ type: 'unansweredPrediction' }));
    for (const { steps } of scenes) checkInvitations(steps);
    return { title, language, labels, word, ...(this.hasTricks && { hasTricks: true }), scenes };
  }
}

/** A figure that opened after a question would give away its answer. */
function checkPoster(steps: readonly ParsedStep[]): void {
  for (const [i, { isPoster, detailLines, line }] of steps.entries()) {
    const before = isPoster ? steps.slice(0, i) : [];
    const type = before.some((one) => one.isPoster) ? 'twoPosters' : before.some(asksQuestion) && 'latePoster';
    if (type) atLine(detailLines.isPoster ?? line, () => refuse({ type }));
  }
}

export const asksQuestion = ({ options, prediction }: ParsedStep): boolean => Boolean(options || prediction);

/** An invitation lets the reader do the next step's action by hand, so that step must contain such an action. */
function checkInvitations(steps: readonly ParsedStep[]): void {
  for (const [i, { invites, line }] of steps.entries()) {
    const type = invites === 'write' ? 'request' : invites;
    if (type === undefined || steps[i + 1]?.instructions.some(({ instruction }) => instruction.type === type)) continue;
    atLine(line, () => refuse({ type: 'emptyInvitation' }));
  }
}
