/** Marks a range of lines in a text editor. */
import { type Extension, type Range, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';

export interface LineRange {
  readonly first: number;
  readonly last: number;
}

export const markLines = StateEffect.define<LineRange | null>();

const MARK = Decoration.line({ class: 'cm-markedLine' });

export const MARKED_LINES: Extension = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(marks, { changes, effects, newDoc }) {
    const range = effects.find((effect) => effect.is(markLines))?.value as LineRange | null | undefined;
    if (range === undefined) return marks.map(changes);
    const lines: Range<Decoration>[] = [];
    if (range !== null)
      for (let line = range.first; line <= Math.min(range.last, newDoc.lines); line++)
        lines.push(MARK.range(newDoc.line(line).from));
    return Decoration.set(lines);
  },
  provide: (field) => EditorView.decorations.from(field),
});
