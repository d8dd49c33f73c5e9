/** Finds likely mistakes in a lesson. The lesson still plays, so they are reported as notes, not as errors. */
import { closestSpelling } from '../spelling-suggestions';
import { arithmeticNotesIn } from './compile/arithmetic-notes';
import { notesOfReplay } from './compile/compile-scenario';
import { harmlessOptionsIn } from './compile/harmless-options';
import { notesOfPoints } from './compile/point-notes';
import { endlessElections, keysNamedLikeServers, lateCaptions } from './compile/story-notes';
import { notesOfScene } from './compile/unsynced-disks';
import { linesOfScene, markedLinesOf, readLesson } from './parse/parse-lesson';
import { excerpt } from './scenario-errors';
import type { Lesson, ReadingNote } from './scenario-types';
import { WORD_PLACEHOLDER } from './syntax/lesson-words';
import { stepLineOf } from './syntax/line-kinds';
import { isComment, isProse, wrappedSentencesIn } from './syntax/wrapped-sentences';

/** Warns about `//` in text that's shown in full, such as a caption or an option, where it doesn't start a comment. */
const visibleCommentsIn = (lines: readonly string[]): ReadingNote[] =>
  lines.flatMap((line, i) => {
    const keyword = stepLineOf(line)?.keyword;
    const isShown =
      (isProse(line) || line.startsWith('#') || keyword === 'hint') && keyword !== 'note' && keyword !== 'marking';
    const comment = isShown && /(?<![:/])(?:\/\/|／／).*/.exec(line.replace(/`[^`]*`/g, ''))?.[0];
    return comment ? { type: 'visibleComment', line: i + 1, text: excerpt(comment) } : [];
  });

/** A word in braces. `{a}` and `{S1}` do not match, because they are more likely sets. */
const PLACEHOLDER = /[{｛] ?(?:[\p{L}\p{M}]{2,20}|\p{sc=Han}) ?[}｝]/gu;

/** Warns about the first use of each placeholder that won't be replaced. */
function strayPlaceholdersIn(lines: readonly string[], word: string | null): ReadingNote[] {
  const wordAt = lines.findIndex((line) => /^(?:word\s|读者的词)/i.test(line));
  const notes = new Map<string, ReadingNote>();
  for (const [i, line] of lines.entries()) {
    if (isComment(line)) continue;
    const hasWord = word !== null && !line.startsWith('#') && (i > wordAt || isProse(line));
    for (const [text] of line.replace(/`[^`]*`/g, '').matchAll(PLACEHOLDER)) {
      if (notes.has(text) || (hasWord && text === WORD_PLACEHOLDER)) continue;
      notes.set(text, { type: 'placeholder', line: i + 1, text });
    }
  }
  return [...notes.values()];
}

/** The IDs of each chapter's steps, separated by spaces. */
type StepIds = Readonly<Record<string, string>>;

function unknownPlace(place: string, chapters: StepIds): Omit<ReadingNote, 'line'> | null {
  const [chapter, step] = place.split('/');
  if (!Object.hasOwn(chapters, chapter))
    return {
      type: 'unknownChapter',
      text: chapter,
      hint: closestSpelling(chapter, Object.keys(chapters)) ?? undefined,
    };
  const steps = chapters[chapter].split(' ');
  if (step === undefined || steps.includes(step)) return null;
  const near = closestSpelling(step, steps);
  return { type: 'unknownStep', text: place, hint: near === null ? undefined : `${chapter}/${near}` };
}

/**
 * The notes for all scenes, in line order. Add a new check here if it can be made after compiling, so that figures
 * don't load it. The engine doesn't know the chapters, so the caller passes them in.
 */
export function notesOfLesson(lesson: Lesson, chapters: StepIds): ReadingNote[] {
  const { scenes, text, word } = lesson;
  const unknown = scenes
    .flatMap(({ steps }) => steps)
    .flatMap(({ chapter, line, detailLines }): ReadingNote[] => {
      const note = chapter === undefined ? null : unknownPlace(chapter, chapters);
      return note === null ? [] : [{ ...note, line: detailLines.chapter ?? line }];
    });
  const ofScenes = readLesson(text).scenes.flatMap((scene, i) => [
    ...notesOfScene(scenes[i]),
    ...arithmeticNotesIn(scene, linesOfScene(scene)),
    ...notesOfReplay(lesson, i),
    ...keysNamedLikeServers(linesOfScene(scene), scene.names),
    ...lateCaptions(scene),
    ...endlessElections(linesOfScene(scene), scenes[i]),
    ...harmlessOptionsIn(scenes[i]),
  ]);
  const lines = markedLinesOf(text);
  const ofText = [...wrappedSentencesIn(lines), ...visibleCommentsIn(lines), ...strayPlaceholdersIn(lines, word)];
  // A line that repeats its action would otherwise repeat its note.
  const distinct = new Map(ofScenes.map((note) => [JSON.stringify(note), note])).values();
  return [...distinct, ...notesOfPoints(lesson), ...ofText, ...unknown].sort((a, b) => a.line - b.line);
}
