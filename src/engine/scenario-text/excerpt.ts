/** Extracts some of a lesson's steps as a standalone lesson. */
import { linesOf, parseLesson } from './parse/parse-lesson';
import type { ParsedScenario } from './scenario-types';
import { TRICKS_LINE } from './syntax/line-kinds';

const SETTING = /^\s*(?:(?:language|word|label) |语言|读者的词|标签)/i;
const SCENE = /^\s*(?:scene|场景)\s*$/i;
const HEADING = /^\s*[#＃]/;
const NAME = /^(\s*(?:name|名称)[\s:：]+)(\S+)\s*$/i;

/** Whether a line applies to all of a lesson's scenes. */
export const isSetting = (line: string) => SETTING.test(line) || TRICKS_LINE.test(line);

export interface LessonExcerpt {
  readonly text: string;
  /** The 1-based line numbers at which the selected steps begin. */
  readonly steps: readonly number[];
}

/**
 * Joins excerpts into one lesson, with the settings of the first. Steps that only lead up to a selected one are marked
 * `skip`, so they still run but aren't shown.
 */
export function joinExcerpts(title: string, excerpts: readonly LessonExcerpt[]): string {
  const settings = linesOf(excerpts[0].text).filter((line) => isSetting(line));
  const isChinese = settings.some((line) => line.includes('语言'));
  const scenes = excerpts.flatMap((excerpt) => scenesOf(excerpt, isChinese ? '跳过' : 'skip'));
  const body = scenes.flatMap(({ lines, isSecondCase }, i) =>
    i === 0 || isSecondCase ? ['', ...lines] : ['', isChinese ? '场景' : 'scene', ...lines],
  );
  return `${withUniqueNames([`# ${title}`, ...settings, ...body]).join('\n')}\n`;
}

function scenesOf({ text, steps: wanted }: LessonExcerpt, skip: string) {
  const parsed = parseLesson(text);
  const scenes = parsed.ok ? parsed.value.scenes : [];
  const lines = linesOf(text);
  const isWanted = ({ line }: { readonly line: number }) => wanted.includes(line);
  const isKept = ({ isSecondCase, steps }: ParsedScenario, i: number) =>
    (isSecondCase ? scenes[i - 1].steps.filter(({ turn }) => turn).slice(-1) : steps).some(isWanted);
  return scenes.flatMap((scene, i) => {
    if (!isKept(scene, i)) return [];
    const { steps, isSecondCase } = scene;
    const last = isSecondCase ? steps.length - 1 : steps.findLastIndex(isWanted);
    const end = steps[last + 1]?.line ?? scenes[i + 1]?.line ?? lines.length + 1;
    const kept = lines.slice(scene.line - 1, end - 1).flatMap((typed, offset) => {
      const line = scene.line + offset;
      const step = steps.find((one) => one.line >= line);
      if (HEADING.test(typed)) return /^\s*##/.test(typed) && step?.part && isWanted(step) ? typed : [];
      if (isSetting(typed) || SCENE.test(typed)) return [];
      return step?.line === line && !isSecondCase && !isWanted(step) ? [typed, skip] : typed;
    });
    return { lines: linesOf(kept.join('\n').trim()), isSecondCase };
  });
}

/** Adds a number to repeated step names, since two lessons may have used the same one. */
function withUniqueNames(lines: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  return lines.map((line) =>
    line.replace(NAME, (_, keyword, name) => {
      const count = (counts.get(name) ?? 0) + 1;
      counts.set(name, count);
      return `${keyword}${name}${count === 1 ? '' : `-${count}`}`;
    }),
  );
}
