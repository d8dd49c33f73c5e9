import { compileLesson } from '../../engine/scenario-text/compile/compile-scenario';
import type { Lesson } from '../../engine/scenario-text/scenario-types';

/** Compiles a tour into plain data, so that the build can store it. Throws if the text has an error. */
export function compileTour(text: string): Lesson {
  const lesson = compileLesson(text);
  if (!lesson.ok) throw new Error(`Line ${lesson.error.line} of “${text.slice(2, text.indexOf('\n'))}” is faulty.`);
  // A tour is identified by its id, so its runs need not carry its text. That keeps links to them short.
  const withoutText = (key: string, value: { text?: string }) =>
    key === 'run' ? { ...value, text: undefined, compiler: undefined } : value;
  return { ...lesson.value, scenes: JSON.parse(JSON.stringify(lesson.value.scenes, withoutText)) };
}
