import { SCREEN_READER_TEXTS, useTexts } from '../../i18n';
import type { SpokenPicture } from '../../picture/stage/describe-marks';

const Sentences = ({ sentences }: { readonly sentences: readonly string[] }) =>
  // biome-ignore lint/suspicious/noArrayIndexKey: sentences have no other identity.
  sentences.map((sentence, i) => <p key={i}>{sentence}</p>);

interface SpokenStageProps {
  readonly picture: SpokenPicture;
  /** Whether the picture shows log indexes. If it doesn't, the table omits them too. */
  readonly hasIndexes: boolean;
}

/** Presents the picture to screen readers: first its subject, then the servers, a table of their logs, and the rest. */
export function SpokenStage({ picture: { subject, servers, logs, indexes, rest }, hasIndexes }: SpokenStageProps) {
  const { verdicts } = useTexts().stage;
  const words = useTexts(SCREEN_READER_TEXTS).logs;
  return (
    <>
      <Sentences sentences={[...subject, ...servers]} />
      {logs.length > 0 && (
        <table aria-label={words.name}>
          {hasIndexes && (
            <thead>
              <tr>
                <td />
                {indexes.map((index) => (
                  <th key={index} scope="col">
                    {verdicts.entries(index, index)}
                  </th>
                ))}
              </tr>
            </thead>
          )}
          <tbody>
            {logs.map(({ name, cells }) => (
              <tr key={name}>
                <th scope="row">{name}</th>
                {cells.map((cell, i) => (
                  <td key={indexes[i]}>
                    {cell && words.cell([cell.label, cell.head, cell.state ? words.states[cell.state] : ''])}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <Sentences sentences={rest} />
    </>
  );
}
