import { useCallback, useState } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { INSPECTOR_TEXTS, useTexts } from '../../i18n';
import { type UiCommandId, useAppState, useFrameSelector } from '../../store';
import { MessageInspector } from './MessageInspector';
import { ServerInspector } from './ServerInspector';
import './inspector.css';

/** What a server's menu leaves out. */
const NOT_IN_MENU: readonly UiCommandId[] = ['transfer', 'machine'];

/** The full state of what was selected last, or else of the leader or a candidate. */
export function Inspector({ commands = NOT_IN_MENU }: { readonly commands?: readonly UiCommandId[] }) {
  const { inspector } = useTexts().app.regions;
  const words = useTexts(INSPECTOR_TEXTS).app.server;
  const selection = useAppState((state) => state.view.selection);
  const leader = useFrameSelector(useCallback(leaderOf, []));
  const config = useAppState(({ session }) => session.run.config);
  // A selection ends with its action, but the reader wants to see what that did to the server.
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

/** The leader with the highest term, else such a candidate, else 0. */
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
