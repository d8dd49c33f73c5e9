import { LESSON_LABELS, type Lesson, type LessonLabel, linesOf } from '../../engine/scenario-text';

/** Adds any missing `language` and `label` lines to a lesson's text, ready to be translated. */
export function withLabelLines(
  { text, language, labels }: Lesson,
  usual: Readonly<Record<LessonLabel, string>>,
  usualLanguage: string,
): string {
  const lines = linesOf(text);
  const added = [
    ...(language === null ? [`language ${usualLanguage}`] : []),
    ...LESSON_LABELS.filter((label) => !(label in labels)).map((label) => `label ${label} "${usual[label]}"`),
  ];
  const head = lines.findIndex((line) => !/^(?:# |language |word |label |语言|读者的词|标签)/.test(line));
  return lines.toSpliced(Math.max(0, head), 0, ...added).join('\n');
}
