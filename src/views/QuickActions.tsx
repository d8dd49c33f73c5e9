/** The row of buttons below an interactive cluster, such as crash, partition, and write, with a menu for the rest. */
import './quick-actions.css';
import { useCallback, useRef } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { minorityPartition } from '../engine/trace/minority-partition';
import { leaderOrCandidate } from '../engine/trace/reach';
import { useTexts } from '../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../store';
import { useUiCommand } from '../store/commands/command-hooks';
import { Button, Icon, onSingleClick } from '../ui';
import { ClusterMenu, type ClusterMenuProps } from './ClusterMenu';
import { useExampleWrite } from './client/example-write';

/** Every button keeps its place and its width, so a button that has nothing to do is disabled instead of removed. */
export function QuickActions({ onDraw }: Pick<ClusterMenuProps, 'onDraw'>) {
  const { app, actions } = useTexts();
  const { few } = app;
  const store = useAppStore();
  const write = useExampleWrite();
  const hasClient = useUiCommand('write', null).enabled;
  const undo = useUiCommand('undo', null);
  const hasForm = useAppState(({ view }) => view.panel === 'write');
  const isTuning = useAppState(({ view }) => view.panel === 'timing');
  const timing = useRef<HTMLButtonElement>(null);
  return (
    <div className="few-box">
      <fieldset className="few" aria-label={few.label}>
        <CrashAndRestart />
        <CutButton />
        <div className="few__write">
          <Button variant="primary" disabled={!hasClient} onClick={() => write()}>
            {few.write}
          </Button>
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

/**
 * Crash targets the selected server, or else the leader, a candidate, or any running server. Restart targets the
 * selected server if it's down, or else the last one to crash.
 */
function CrashAndRestart() {
  const store = useAppStore();
  const { app, actions } = useTexts();
  const run = useAppState(({ session }) => session.run);
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : 0));
  const down = useFrameSelector(
    useCallback(
      ({ servers, time }: Frame) => {
        const crashedAt = (id: number) =>
          run.actions.findLastIndex(({ at, action }) => at <= time && action.type === 'crash' && action.server === id);
        const all = servers.filter(({ status }) => status === 'crashed').map(({ id }) => id);
        return all.includes(selected) ? selected : (all.sort((a, b) => crashedAt(b) - crashedAt(a))[0] ?? 0);
      },
      [run, selected],
    ),
  );
  const up = useFrameSelector(
    useCallback(
      (frame: Frame) => {
        const server = frame.servers[(selected || leaderOrCandidate(frame)) - 1];
        if (server === undefined || server.status === 'crashed') return 0;
        // After a crash, the button waits for a new leader instead of targeting some other server.
        const isSuccessor = server.role === 'leader' && server.term >= (frame.servers[down - 1]?.term ?? 0);
        return selected !== 0 || down === 0 || isSuccessor ? server.id : 0;
      },
      [selected, down],
    ),
  );
  const [crash, restart] = actions.crash.states ?? [];
  return (
    <>
      <Button data-crash="" disabled={up === 0} onClick={onSingleClick(() => store.act({ type: 'crash', server: up }))}>
        {up === 0 ? crash : app.few.crash(up)}
      </Button>
      <Button disabled={down === 0} onClick={onSingleClick(() => store.act({ type: 'restart', server: down }))}>
        {down === 0 ? restart : app.few.restart(down)}
      </Button>
    </>
  );
}

/** Leaves the leader in a minority, or heals the network. */
function CutButton() {
  const store = useAppStore();
  const { few } = useTexts().app;
  const heal = useUiCommand('heal', null);
  const [name, short] = heal.enabled ? [few.heal, few.healShort] : [few.cut, few.cutShort];
  const cut = () => store.act(minorityPartition(store.frame()));
  return (
    <Button className="few__cut" aria-label={name} onClick={onSingleClick(heal.enabled ? heal.run : cut)}>
      {short}
    </Button>
  );
}
