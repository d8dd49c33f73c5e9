import './drawing.css';
import type { ComponentType } from 'react';
import type { Step } from '../../steps/step';
import { ScrollRightButton, useFocusableScroll } from '../../ui';
import { LAZY_COMPARISONS } from './lazy-pictures';
import type { ProtocolComparisonProps } from './side-by-side/ProtocolComparison';
import type { ProtocolComparisonResultsProps } from './side-by-side/ProtocolComparisonResults';

interface ChapterFiguresProps extends Omit<ProtocolComparisonProps, 'runs'> {
  readonly step: Step;
  readonly comparisons?: {
    readonly Runs: ComponentType<ProtocolComparisonProps>;
    readonly Results: ComponentType<ProtocolComparisonResultsProps>;
  };
}

/** Renders the figure that replaces the stage in some steps. */
export function ChapterFigures({ step, comparisons = LAZY_COMPARISONS, ...layout }: ChapterFiguresProps) {
  const { figure, together } = step;
  if (figure === undefined) return together && <comparisons.Runs runs={together} {...layout} />;
  if (figure.type === 'verdicts') return <comparisons.Results {...figure} onOpen={layout.onOpen} />;
  return <Drawing key={step.id} markup={figure.markup} />;
}

function Drawing({ markup }: { readonly markup: string }) {
  const scroll = useFocusableScroll<HTMLDivElement>();
  return (
    <figure className="drawing">
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: the markup ships with the site. */}
      <div {...scroll} dangerouslySetInnerHTML={{ __html: markup }} />
      <ScrollRightButton box={scroll.ref} />
    </figure>
  );
}
