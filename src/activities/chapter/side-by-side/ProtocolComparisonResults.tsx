import './protocol-comparison.css';
import { type Chapter, sideBySideRunsOfAct } from '../../../content/chapters';
import { protocolIdOf } from '../../../engine/protocols/kit-registry';
import type { ChapterCaptions } from '../../../i18n';
import { ComparedProtocolName, type ProtocolComparisonProps } from './ProtocolComparison';

export interface ProtocolComparisonResultsProps extends Pick<ProtocolComparisonProps, 'onOpen'> {
  readonly chapter: Chapter;
  readonly captions: ChapterCaptions;
}

/** A table of each protocol's outcome under each failure. An outcome that differs from Raft's stands out. */
export function ProtocolComparisonResults({ chapter, captions, onOpen }: ProtocolComparisonResultsProps) {
  const failures = Object.entries(captions.outcomes ?? {});
  // The last act has the failure that's currently on stage.
  const runs = sideBySideRunsOfAct(chapter.acts[chapter.acts.length - 1]);
  return (
    <table className="outcomes">
      <thead>
        <tr>
          <td />
          {failures.map(([part]) => (
            <th key={part} scope="col">
              {captions.parts[part]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {runs.map((run) => {
          const protocol = protocolIdOf(run.run);
          return (
            <tr key={protocol}>
              <th scope="row">
                <ComparedProtocolName run={run} onOpen={onOpen} />
              </th>
              {failures.map(([part, outcomes]) => (
                <td key={part} className={outcomes[protocol] === outcomes.raft ? undefined : 'is-unlike'}>
                  {outcomes[protocol]}
                </td>
              ))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}
