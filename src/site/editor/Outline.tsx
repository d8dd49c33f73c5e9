import type { PreviewStep } from '../../activities/editor/preview';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { partsOf } from '../../steps/parts';
import { Button } from '../../ui';

interface OutlineProps {
  readonly steps: readonly PreviewStep[];
  /** The index of the step that is shown. */
  readonly index: number;
  readonly onStep: (step: PreviewStep) => void;
}

/** An outline that links to each part of a long scenario. */
export function Outline({ steps, index, onStep }: OutlineProps) {
  const label = useTexts(EDITOR_TEXTS).outline;
  const parts = partsOf(steps.filter(({ isTable }) => !isTable));
  const shown = steps[steps[index].isTable ? index + 1 : index];
  if (parts.length < 2) return null;
  return (
    <nav className="story-editor__outline" aria-label={label}>
      {parts.map(({ id, title, steps: ofPart }) => (
        <Button
          key={id}
          variant="plain"
          aria-current={ofPart.includes(shown) || undefined}
          onClick={() => onStep(ofPart[0])}
        >
          {title}
        </Button>
      ))}
    </nav>
  );
}
