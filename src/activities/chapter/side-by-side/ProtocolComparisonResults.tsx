import '../protocol-diagram.css';
import './protocol-comparison.css';
import { useMemo } from 'react';
import { type Chapter, type LocatedStep, sideBySideRunsOfAct } from '../../../content/chapters';
import { lastClientRequestAt } from '../../../content/protocols/chapter-helpers';
import { protocolIdOf } from '../../../engine/protocols/kit-registry';
import { simulateRun } from '../../../engine/trace/trace-operations';
import { type ChapterCaptions, PROTOCOL_TEXTS, useTexts } from '../../../i18n';
import { ComparedProtocolName, formatMilliseconds, type ProtocolComparisonProps } from './ProtocolComparison';

export interface ProtocolComparisonResultsProps extends Pick<ProtocolComparisonProps, 'onOpen'> {
  readonly chapter: Chapter;
  readonly positions: readonly LocatedStep[];
  readonly captions: ChapterCaptions;
}

/** A table of the request's outcome for each protocol and failure, computed from the runs. */
export function ProtocolComparisonResults({ chapter, positions, captions, onOpen }: ProtocolComparisonResultsProps) {
  const columns = useMemo(() => verdictsOf(chapter, positions), [chapter, positions]);
  const { requests } = useTexts(PROTOCOL_TEXTS);
  // The last act has the failure that's currently on stage.
  const runs = sideBySideRunsOfAct(chapter.acts[chapter.acts.length - 1]);
  return (
    <div className="beside">
      <table>
        <thead>
          <tr>
            <td />
            {columns.map(({ part }) => (
              <th key={part} scope="col">
                {captions.parts[part]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {runs.map((run, row) => (
            <tr key={protocolIdOf(run.run)}>
              <th scope="row">
                <ComparedProtocolName run={run} onOpen={onOpen} />
              </th>
              {columns.map(({ part, cells }) => {
                const { status, waited } = cells[row];
                return (
                  <td key={part} data-head={captions.parts[part]} className={`together__request is-${status}`}>
                    {requests[status]('', formatMilliseconds(waited))}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function verdictsOf(chapter: Chapter, positions: readonly LocatedStep[]) {
  return positions.flatMap(({ step, act, time }) => {
    if (step.verdict === undefined) return [];
    const cells = sideBySideRunsOfAct(chapter.acts[act]).flatMap(({ run, shift }) => {
      const request = lastClientRequestAt(simulateRun(run, time + shift).clients, time + shift);
      return request === null ? [] : [{ protocol: protocolIdOf(run), ...request }];
    });
    return [{ part: chapter.acts[act].steps[0].part ?? '', cells }];
  });
}
