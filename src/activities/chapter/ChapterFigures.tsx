import './protocol-diagram.css';
import type { ComponentType } from 'react';
import type { FigureTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { LAZY_COMPARISONS } from './lazy-pictures';
import { ProtocolDiagramFigure } from './ProtocolDiagramFigure';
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
  return figure.type === 'table' ? <ComparisonTable {...figure} /> : <ProtocolDiagramFigure {...figure} />;
}

/** A table that compares protocols. */
function ComparisonTable({ words: { table } }: { readonly words: FigureTexts }) {
  const [corner, ...columns] = table.head;
  return (
    <div className="beside">
      <table>
        <thead>
          <tr>
            <th scope="col">{corner}</th>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {table.rows.map(([name, ...cells]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {cells.map((cell, i) => (
                <td key={cell} data-head={columns[i]}>
                  {cell}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
