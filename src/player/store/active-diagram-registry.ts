/** Gives shortcuts and buttons access to the visible space-time diagram. */
import type { DiagramControl } from '.';

let shown: DiagramControl | null = null;

export const activeDiagramControl = (): DiagramControl | null => shown;

/** Registers the visible diagram; returns a function that removes it. */
export function registerDiagramControl(control: DiagramControl): () => void {
  shown = control;
  return () => {
    if (shown === control) shown = null;
  };
}
