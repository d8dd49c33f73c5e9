import { useCallback, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { INSPECTOR_TEXTS, useTexts } from '../../i18n';
import { type UiCommandId, useAppState, useFrameSelector } from '../../store';
import { MessageInspector } from './MessageInspector';
import { ServerInspector } from './ServerInspector';
import './inspector.css';

/** The inspector takes the place of the server's card, so it offers the card's main commands too. */
const COMMANDS: readonly UiCommandId[] = ['crash', 'expireTimer', 'isolate', 'transfer', 'machine'];

/** Shows the selected message or the most recently selected server, falling back to the leader or a candidate. */
export function Inspector({ commands = COMMANDS }: { readonly commands?: readonly UiCommandId[] }) {
  const { inspector } = useTexts().app.regions;
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const selection = useAppState((state) => state.view.selection);
  const leader = useFrameSelector(useCallback(leaderOf, []));
  const config = useAppState(({ session }) => session.run.config);
  // Acting on a server deselects it, so remember the server to show what the action did.
  const [last, setLast] = useState({ id: 0, config });
  if (selection?.type === 'server' && (selection.id !== last.id || config !== last.config))
    setLast({ id: selection.id, config });
  const id = (last.config === config && last.id) || leader;
  return (
    <section className="inspector" aria-label={inspector}>
      {selection?.type === 'message' ? (
        <MessageInspector id={selection.key} />
      ) : id !== 0 ? (
        <ServerInspector id={id} commands={commands} />
      ) : (
        <div className="inspector__empty">
          <h2>{words.choose}</h2>
          <p>{words.howTo}</p>
        </div>
      )}
    </section>
  );
}

/**
 * The ID of the leader with the highest term, falling back to the candidate with the highest term, and then to 0.
 * Crashed servers don't count.
 */
function leaderOf({ servers }: Frame): number {
  return newest(servers, 'leader') || newest(servers, 'candidate');
}

function newest(servers: Frame['servers'], role: 'leader' | 'candidate'): number {
  let found = 0;
  let term = -1;
  for (const server of servers) {
    if (server.role !== role || server.status === 'crashed' || server.term <= term) continue;
    found = server.id;
    term = server.term;
  }
  return found;
}
