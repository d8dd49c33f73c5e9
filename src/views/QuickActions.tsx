/** The row of buttons below an interactive cluster, such as crash, partition, and write, with a menu for the rest. */
import './quick-actions.css';
import { useRef } from 'react';
import { useTexts } from '../i18n';
import { defaultRequestReceiver, useAppState, useAppStore, useFrameSelector } from '../store';
import { useUiCommand } from '../store/commands/command-hooks';
import { Button, Icon } from '../ui';
import { ClusterMenu, type ClusterMenuProps } from './ClusterMenu';
import { MoveButton } from './MoveButton';
import { useClusterMoves } from './useClusterMoves';

/** Every button keeps its place and its width, so a button that has nothing to do is disabled instead of removed. */
export function QuickActions({ onDraw }: Pick<ClusterMenuProps, 'onDraw'>) {
  const { app, actions } = useTexts();
  const { few } = app;
  const store = useAppStore();
  const { moves, make } = useClusterMoves();
  const [crash, restart, network, ...writes] = moves;
  // The row has room for one write. It goes to the selected leader, or else to the one that the client knows.
  const selection = useAppState(({ view }) => view.selection);
  const client = useAppState(({ session }) => session.client);
  const trace = useAppState(({ session }) => session.trace);
  const known = useFrameSelector(
    (frame) => defaultRequestReceiver(trace, frame, client) ?? frame.clients[client - 1]?.leader,
  );
  const writeTo = (id: unknown) => writes.find(({ target }) => target === id);
  const write = writeTo(selection?.type === 'server' && selection.id) ?? writeTo(known) ?? writes[writes.length - 1];
  const undo = useUiCommand('undo', null);
  const hasForm = useAppState(({ view }) => view.panel === 'write');
  const isTuning = useAppState(({ view }) => view.panel === 'timing');
  const timing = useRef<HTMLButtonElement>(null);
  return (
    <div className="few-box">
      <fieldset className="few" aria-label={few.label}>
        <MoveButton data-crash="" move={crash} onMove={make} />
        <MoveButton move={restart} onMove={make} />
        <MoveButton move={network} onMove={make} />
        <div className="few__write">
          <MoveButton variant="primary" move={write} onMove={make} />
          <Button
            variant="primary"
            aria-label={actions.compose.label}
            aria-expanded={hasForm}
            onClick={() => store.showPanel(hasForm ? null : 'write')}
          >
            <Icon name="chevron" size={12} />
          </Button>
        </div>
        <Button
          ref={timing}
          className="few__wide"
          variant="plain"
          aria-label={few.timing}
          aria-expanded={isTuning}
          onClick={() => store.showPanel(isTuning ? null : 'timing')}
        >
          <Icon name="sliders" />
          {few.timingShort}
        </Button>
        <Button className="few__wide" variant="plain" disabled={!undo.enabled} onClick={undo.run}>
          <Icon name="undo" />
          {undo.label}
        </Button>
        <ClusterMenu onDraw={onDraw} isRowShort={() => timing.current?.offsetParent === null} />
      </fieldset>
    </div>
  );
}
