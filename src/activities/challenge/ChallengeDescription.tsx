import type { ChallengeInstance } from '../../content/challenges';
import { entriesBetween } from '../../engine/raft/log';
import type { Frame } from '../../engine/trace/frame-types';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { logCommandLabel } from '../../picture/logs/entry-labels';
import { serverNotesAt } from './server-notes';

/**
 * Gives screen readers the details that the answer depends on but the usual description of a cluster leaves out, namely
 * the complete logs and any timer values or round-trip times.
 */
export function ChallengeDescription({
  situation,
  frame,
  wordOf = (command) => command,
}: {
  readonly situation: ChallengeInstance;
  readonly frame: Frame;
  /** Maps a command to the word that the picture shows for it. Omitted if the picture shows commands. */
  readonly wordOf?: ((command: string) => string) | undefined;
}) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { common } = useTexts();
  const notes = serverNotesAt(situation.notes, frame, contents);
  return (
    <ul className="unseen">
      {frame.servers.map(({ id, name, log, base }) => {
        const note = notes?.[id - 1];
        const entries = entriesBetween(log, base + 1, log.index).map(({ index, term, command }) =>
          common.labeled(
            term === 0 ? String(index) : contents.choices.entry(index, term),
            wordOf(logCommandLabel(command, contents.emptyEntry)),
          ),
        );
        return (
          <li key={id}>
            {contents.logOf(name, entries)} {note ? common.labeled(name, note) : null}
          </li>
        );
      })}
    </ul>
  );
}
