/** The most common commands: four buttons, and a field to write a value. */
import './quick-actions.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { useTexts } from '../i18n';
import { serverStateText } from '../picture/texts/server-labels';
import {
  commandSuitsProtocol,
  type StageSelection,
  type UiCommandId,
  uiCommandById,
  useAppState,
  useAppStore,
  useFrameSelector,
} from '../store';
import { useUiCommand } from '../store/commands/command-hooks';
import { Button, Icon, UnstyledButton } from '../ui';
import { OperationInput } from './client/ClientPane';
import { leaderOrCandidate } from './inspector/default-inspected-server';

export interface PartitionDrawMode {
  /** The next drag across the stage partitions the network. */
  readonly cutting: boolean;
  readonly onCutting: (cutting: boolean) => void;
}

export function QuickActions(cut: PartitionDrawMode) {
  return (
    <>
      <Actions {...cut} />
      <OperationInput />
    </>
  );
}

/** The id of the selected server, or the key of the selected message; 0 if there is none. */
export const useSelectedId = (type: StageSelection['type']): number =>
  useAppState(({ view: { selection } }) =>
    selection?.type !== type ? 0 : selection.type === 'server' ? selection.id : selection.key,
  );

/** Crashes a server, or restarts it if it is down. */
const useCrashOf = (id: number) =>
  useUiCommand(
    'crash',
    useMemo(() => ({ type: 'server', id }), [id]),
  ).run;

/** Crashes or restarts the selected server, or else the leader. */
export function useCrashButton() {
  const { app, stage } = useTexts();
  const { few } = app;
  const first = useFrameSelector(leaderOrCandidate);
  const selected = useSelectedId('server');
  const id = selected || first;
  const run = useCrashOf(id);
  const state = useCallback(
    ({ servers }: Frame) => {
      const server = servers[id - 1];
      return server === undefined ? '' : serverStateText({ ...server, membership: 'voter' }, stage);
    },
    [id, stage],
  );
  const isDown = useFrameSelector(useCallback((frame: Frame) => frame.servers[id - 1]?.status === 'crashed', [id]));
  return { name: isDown ? few.restart(id) : few.crash(id), about: useFrameSelector(state), run };
}

/** The servers that are down, a digit each. */
const downIn = ({ servers }: Frame): string =>
  servers.flatMap(({ id, status }) => (status === 'crashed' ? id : [])).join('');

/** Restarts crashed servers other than the first button's target. */
export function RestartButton() {
  const first = useFrameSelector(leaderOrCandidate);
  const offered = useSelectedId('server') || first;
  const ids = [...useFrameSelector(downIn)].map(Number).filter((id) => id !== offered);
  if (ids.length === 0) return null;
  return (
    <div className="few__more few__restart">
      {ids.map((id) => (
        <RestartOne key={id} id={id} />
      ))}
    </div>
  );
}

function RestartOne({ id }: { readonly id: number }) {
  const { few } = useTexts().app;
  return (
    <Button icon={<Icon name="power" />} onClick={useCrashOf(id)}>
      {few.restart(id)}
    </Button>
  );
}

const CLUSTER_COMMANDS = ['alignTimers', 'addServer'] as const;

/** What concerns no single server, as far as the protocol has it. */
export function ClusterActions(mode: PartitionDrawMode) {
  const { few } = useTexts().app;
  const { heal, cut } = usePartitionButton(mode);
  const kit = useAppState(({ session }) => session.trace.kit);
  const offered = CLUSTER_COMMANDS.filter((id) => commandSuitsProtocol(uiCommandById(id), kit));
  if (offered.length === 0 && !heal.enabled) return null;
  return (
    <div className="few__more">
      {offered.map((id) => (
        <CommandButton key={id} id={id} />
      ))}
      {heal.enabled && (
        <Button aria-pressed={mode.cutting} onClick={({ detail }) => cut(detail === 0)}>
          {few.cutAgain}
        </Button>
      )}
    </div>
  );
}

function CommandButton({ id }: { readonly id: UiCommandId }) {
  const { label, enabled, run } = useUiCommand(id, null);
  return (
    <Button disabled={!enabled} onClick={run}>
      {label}
    </Button>
  );
}

/** Cuts the network by hand, or heals it. */
export function usePartitionButton({ cutting, onCutting }: PartitionDrawMode) {
  const heal = useUiCommand('heal');
  const partition = useUiCommand('partition');
  return {
    heal,
    cut: (isKey: boolean) => {
      // Pressed by key: opens a panel to choose the sides without dragging.
      if (isKey && !cutting) partition.run();
      else onCutting(!cutting);
    },
  };
}

/** The message that was sent last and can still be lost; -1 if there is none. */
const lastMessage = ({ messages }: Frame): number =>
  messages.findLast(({ phase, dropReason }) => phase === 'flying' && dropReason === null)?.key ?? -1;

/** Loses the selected message, or else the last one that was sent; if there is none, the next. */
export function useLoseMessageButton() {
  const store = useAppStore();
  const { few } = useTexts().app;
  const [isLosing, setLosing] = useState(false);
  const chosen = useSelectedId('message');
  useEffect(() => {
    if (!isLosing) return;
    let isOpen = true;
    // In each frame, because a message may be under way for only two of them.
    const lose = () => {
      const message = chosen || lastMessage(store.frame());
      if (message < 0 || !isOpen) return;
      isOpen = false;
      setLosing(false);
      store.act({ type: 'drop', message });
    };
    lose();
    return store.subscribeFrame(() => queueMicrotask(lose));
  }, [isLosing, chosen, store]);
  return {
    isLosing,
    about: isLosing ? few.loseNext : chosen ? few.chosen : few.loseAbout,
    run: () => setLosing(!isLosing),
  };
}

/** Undoes the last action in the run on stage, or else goes to the key moment before. */
export function useUndoOrRewindButton() {
  const store = useAppStore();
  return { enabled: useUiCommand('toStart').enabled, run: () => store.goBack() };
}

function Actions({ cutting, onCutting }: PartitionDrawMode) {
  const { few } = useTexts().app;
  const crash = useCrashButton();
  const { heal, cut } = usePartitionButton({ cutting, onCutting });
  const lose = useLoseMessageButton();
  const back = useUndoOrRewindButton();
  return (
    <fieldset className="few" aria-label={few.label}>
      <Act name={crash.name} about={crash.about} onClick={crash.run} isFirst />
      <Act
        name={heal.enabled ? few.heal : few.cut}
        about={heal.enabled ? few.healAbout : cutting ? few.cutNow : few.cutAbout}
        pressed={cutting && !heal.enabled}
        onClick={heal.enabled ? heal.run : cut}
      />
      <Act name={few.lose} about={lose.about} pressed={lose.isLosing} onClick={lose.run} />
      <Act name={few.back} about={few.backAbout} disabled={!back.enabled} onClick={back.run} />
    </fieldset>
  );
}

interface ActProps {
  readonly name: string;
  readonly about: string;
  readonly disabled?: boolean;
  readonly pressed?: boolean;
  readonly isFirst?: boolean;
  /** @param isKey pressed with the keyboard */
  readonly onClick: (isKey: boolean) => void;
}

function Act({ name, about, disabled, pressed, isFirst = false, onClick }: ActProps) {
  return (
    <UnstyledButton
      className={`button few__act${isFirst ? ' button--primary' : ''}`}
      disabled={disabled}
      aria-pressed={pressed}
      data-crash={isFirst ? '' : undefined}
      onClick={({ detail }) => onClick(detail === 0)}
    >
      <span>{name}</span>
      <small>{about}</small>
    </UnstyledButton>
  );
}
