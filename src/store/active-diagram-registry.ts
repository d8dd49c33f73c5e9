/** Gives shortcuts and buttons access to the visible space-time diagram. */
import type { DiagramKeyboardActions } from '.';

let shown: DiagramKeyboardActions | null = null;

export const activeDiagramControl = (): DiagramKeyboardActions | null => shown;

/** Registers the visible diagram; returns a function that removes it. */
export function registerDiagramControl(control: DiagramKeyboardActions): () => void {
  shown = control;
  return () => {
    if (shown === control) shown = null;
  };
}
