/** The one row below a cluster that the reader can act on: crash, cut, write, go back, and a menu for the rest. */
import './quick-actions.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { useTexts } from '../i18n';
import { type StageSelection, type UiCommandId, useAppState, useAppStore, useFrameSelector } from '../store';
import { uiCommandContextOf, useUiCommand } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { Button, Icon, MenuButton, type MenuItem } from '../ui';
import { OperationInput } from './client/ClientPane';
import { leaderOrCandidate } from './inspector/default-inspected-server';
import { usePageLayout } from './layout/layout-hooks';
import { SelectionActionBar } from './SelectionActionBar';
import { COMMANDS_ON } from './StageContextMenu';
import { useSelectedMessage } from './useSelectedMessage';

export interface PartitionDrawMode {
  /** The next drag across the stage partitions the network. */
  readonly cutting: boolean;
  readonly onCutting: (cutting: boolean) => void;
}

export function QuickActions(mode: PartitionDrawMode) {
  const message = useSelectedMessage();
  return (
    <div className="few-box">
      {message?.lostIn === null ? (
        <div className="few">
          <SelectionActionBar />
        </div>
      ) : (
        <ClusterActions {...mode} />
      )}
    </div>
  );
}

function ClusterActions(mode: PartitionDrawMode) {
  const { few } = useTexts().app;
  const store = useAppStore();
  const selected = useAppState(({ view: { selection } }) => (selection?.type === 'server' ? selection.id : 0));
  const run = useAppState(({ session }) => session.run);
  const fallen = useFrameSelector(
    useCallback(
      ({ servers, time }: Frame) => {
        const crashedAt = (id: number) =>
          run.actions.findLastIndex(({ at, action }) => at <= time && action.type === 'crash' && action.server === id);
        const down = servers.filter(({ status }) => status === 'crashed').map(({ id }) => id);
        return down.sort((a, b) => crashedAt(b) - crashedAt(a)).join('');
      },
      [run],
    ),
  );
  const [last, beforeLast] = [...fallen].map(Number);
  // After a crash its button offers the restart, and nobody else is offered until there is a new leader.
  const first = useFrameSelector(
    useCallback(
      (frame: Frame) => {
        const { id, role, term } = frame.servers[leaderOrCandidate(frame) - 1];
        return last === undefined || (role === 'leader' && term >= frame.servers[last - 1].term) ? id : last;
      },
      [last],
    ),
  );
  const target = selected || first;
  const otherDown = target === last ? beforeLast : last;
  const canGoBack = useUiCommand('toStart').enabled;
  return (
    <fieldset className="few" aria-label={few.label}>
      <div className="few__faults">
        <CrashButton id={target} isFirst />
        {otherDown !== undefined && <CrashButton id={otherDown} />}
        <CutButton {...mode} />
      </div>
      <OperationInput />
      <div className="few__rest">
        <Button variant="plain" disabled={!canGoBack} onClick={() => store.goBack()}>
          <Icon name="undo" />
          <span className="few__word">{few.back}</span>
        </Button>
        <MoreMenu selected={selected} {...mode} />
      </div>
    </fieldset>
  );
}

/** Crashes a server, or restarts it if it is down. */
function CrashButton({ id, isFirst = false }: { readonly id: number; readonly isFirst?: boolean }) {
  const { few } = useTexts().app;
  const { state, run } = useUiCommand(
    'crash',
    useMemo((): StageSelection => ({ type: 'server', id }), [id]),
  );
  return (
    <Button data-crash={isFirst ? '' : undefined} onClick={run}>
      {state === 1 ? few.restart(id) : few.crash(id)}
    </Button>
  );
}

/** Cuts the network by hand, or heals it. */
function CutButton({ cutting, onCutting }: PartitionDrawMode) {
  const { few } = useTexts().app;
  const heal = useUiCommand('heal');
  const partition = useUiCommand('partition');
  const isNarrow = usePageLayout().form === 'narrow';
  const heals = heal.enabled && !cutting;
  const [name, short] = heals ? [few.heal, few.healShort] : [few.cut, few.cutShort];
  const press = (isKey: boolean) => {
    if (heals) heal.run();
    // A keyboard cannot drag, so it chooses the sides in a panel.
    else if (isKey && !cutting) partition.run();
    else onCutting(!cutting);
  };
  return (
    <Button className="few__cut" aria-label={name} aria-pressed={cutting} onClick={({ detail }) => press(detail === 0)}>
      {isNarrow ? short : name}
    </Button>
  );
}

/** All that can be done to the selected server, or else to the cluster. */
function MoreMenu({ selected, onCutting }: PartitionDrawMode & { readonly selected: number }) {
  const store = useAppStore();
  const texts = useTexts();
  const { few } = texts.app;
  const loseMessage = useLoseMessage();
  const items = (): MenuItem[] => {
    const context = uiCommandContextOf(store);
    const commands = (...ids: UiCommandId[]) => commandMenuItems(ids, context, texts);
    const isCut = !commands('heal')[0].disabled;
    return [
      ...(selected === 0 ? [] : [...commands(...COMMANDS_ON.server, 'inspector'), { type: 'rule' } as const]),
      { type: 'item', id: 'lose', label: few.lose, onSelect: loseMessage },
      ...(isCut ? [{ type: 'item', id: 'cut', label: few.cutAgain, onSelect: () => onCutting(true) } as const] : []),
      ...commands('alignTimers', 'addServer', 'restartAll'),
      ...(selected === 0 ? [{ type: 'rule' } as const, ...commands('scenarios', 'ask')] : []),
    ];
  };
  const name = selected === 0 ? few.more : texts.common.server(selected);
  const label = selected === 0 ? few.more : texts.common.labelled(few.more, name);
  return (
    <MenuButton className={selected === 0 ? 'button button--plain' : 'button'} label={label} items={items}>
      {name}
    </MenuButton>
  );
}

/** The message that was sent last and can still be lost; -1 if there is none. */
const lastMessage = ({ messages }: Frame): number =>
  messages.findLast(({ phase, dropReason }) => phase === 'flying' && dropReason === null)?.key ?? -1;

/** Loses the last message that was sent; if there is none, the next. */
function useLoseMessage(): () => void {
  const store = useAppStore();
  const [isLosing, setLosing] = useState(false);
  useEffect(() => {
    if (!isLosing) return;
    let isOpen = true;
    // In each frame, because a message may be under way for only two of them.
    const lose = () => {
      const message = lastMessage(store.frame());
      if (message < 0 || !isOpen) return;
      isOpen = false;
      setLosing(false);
      store.act({ type: 'drop', message });
    };
    lose();
    return store.subscribeFrame(() => queueMicrotask(lose));
  }, [isLosing, store]);
  return () => setLosing(true);
}
