/** How many new positions the search has found after each move, as a table with bars. */
import './depth-chart.css';
import type { SearchProgress } from '../../../engine/board';
import { BOARD_TEXTS, useTexts } from '../../../i18n';

interface DepthChartProps extends SearchProgress {
  /** The minimum number of rows. Each row is one search depth, counted in moves. */
  readonly moves: number;
}

export function DepthChart({ counts, covered, moves }: DepthChartProps) {
  const texts = useTexts(BOARD_TEXTS).unwinnable;
  const most = Math.max(1, ...counts);
  return (
    <table className="depth-chart">
      <caption>{texts.chart}</caption>
      <tbody>
        {Array.from({ length: Math.max(moves, counts.length) }, (_, i) => i + 1).map((depth) => {
          const count = counts.at(depth - 1);
          return (
            <tr key={depth} className={depth > covered ? 'is-open' : undefined}>
              <th scope="row">{texts.depth(depth)}</th>
              <td>{count === undefined ? '' : texts.positions(count)}</td>
              <td className="depth-chart__bar">
                {count !== undefined && <span style={{ width: `${(100 * count) / most}%` }} />}
                {count !== undefined && depth > covered && <span className="unseen">{texts.unfinished}</span>}
              </td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
