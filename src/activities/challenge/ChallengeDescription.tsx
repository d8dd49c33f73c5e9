import { useMemo } from 'react';
import type { ChallengeInstance } from '../../content/challenges';
import { entriesBetween } from '../../engine/raft/log';
import { frameAt } from '../../engine/trace/frame-at';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { logCommandLabel } from '../../picture/logs/entry-labels';
import { useAppStore } from '../../store';
import { serverNotesAt } from './stage-overlay';

/** For screen readers, what the answer depends on and the description of a cluster leaves out: whole logs, and times. */
export function ChallengeDescription({ situation }: { readonly situation: ChallengeInstance }) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { common } = useTexts();
  const { trace } = useAppStore().getState().session;
  const frame = useMemo(() => frameAt(trace, situation.instant), [trace, situation]);
  const notes = serverNotesAt(situation.notes, frame, contents);
  return (
    <ul className="unseen">
      {frame.servers.map(({ id, name, log, base }) => {
        const note = notes?.[id - 1];
        const entries = entriesBetween(log, base + 1, log.index).map(({ index, term, command }) =>
          common.labelled(
            term === 0 ? String(index) : contents.choices.entry(index, term),
            logCommandLabel(command, contents.emptyEntry),
          ),
        );
        return (
          <li key={id}>
            {contents.logOf(name, entries)} {note ? common.labelled(name, note) : null}
          </li>
        );
      })}
    </ul>
  );
}
