/** The row of buttons below an interactive cluster, such as crash, partition, and write, with a menu for the rest. */
import './quick-actions.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import { minorityPartition } from '../engine/trace/minority-partition';
import { leaderOrCandidate } from '../engine/trace/reach';
import { useTexts } from '../i18n';
import { type StageSelection, type UiCommandId, useAppState, useAppStore, useFrameSelector } from '../store';
import { uiCommandContextOf, useUiCommand } from '../store/commands/command-hooks';
import { commandMenuItems } from '../store/commands/command-menu-items';
import { Button, Icon, MenuButton, type MenuItem } from '../ui';
import { OperationInput } from './client/ClientPane';
import { usePageLayout } from './layout/layout-hooks';

export function QuickActions() {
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
  // After a crash, the button restarts that server. It doesn't target another one until there's a new leader.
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
  const isTuning = useAppState(({ view }) => view.panel === 'timing');
  return (
    <div className="few-box">
      <fieldset className="few" aria-label={few.label}>
        <div className="few__faults">
          <CrashButton id={target} isFirst />
          {otherDown !== undefined && <CrashButton id={otherDown} />}
          <CutButton />
        </div>
        <OperationInput />
        <div className="few__rest">
          <Button
            aria-expanded={isTuning}
            aria-label={few.timing}
            onClick={() => store.showPanel(isTuning ? null : 'timing')}
          >
            <Icon name="sliders" />
            <span className="few__long">{few.timing}</span>
            <span className="few__short">{few.timingShort}</span>
          </Button>
          <Button variant="plain" aria-label={few.back} disabled={!canGoBack} onClick={() => store.goBack()}>
            <Icon name="undo" />
            <span className="few__long">{few.back}</span>
          </Button>
          <ClusterMenu />
        </div>
      </fieldset>
    </div>
  );
}

/** Crashes a server, or restarts it if it is down. */
export function CrashButton({ id, isFirst = false }: { readonly id: number; readonly isFirst?: boolean }) {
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

/** Leaves the leader in a minority, or heals the network. */
function CutButton() {
  const store = useAppStore();
  const { few } = useTexts().app;
  const heal = useUiCommand('heal');
  const isNarrow = usePageLayout().form === 'narrow';
  const [name, short] = heal.enabled ? [few.heal, few.healShort] : [few.cut, few.cutShort];
  const cut = () => store.act(minorityPartition(store.frame()));
  return (
    <Button className="few__cut" aria-label={name} onClick={heal.enabled ? heal.run : cut}>
      {isNarrow ? short : name}
    </Button>
  );
}

/** A menu of the other actions that apply to the whole cluster. */
function ClusterMenu() {
  const store = useAppStore();
  const texts = useTexts();
  const { few } = texts.app;
  const loseMessage = useLoseMessage();
  const commands = (...ids: UiCommandId[]) => commandMenuItems(ids, uiCommandContextOf(store), texts);
  const items = (): MenuItem[] => [
    ...commands('rules', 'options'),
    { type: 'rule' },
    { type: 'item', id: 'lose', label: few.lose, onSelect: loseMessage },
    ...commands('alignTimers', 'restartAll', 'addServer'),
    { type: 'rule' },
    ...commands('newCluster', 'scenarios'),
  ];
  return (
    <MenuButton className="button button--plain" label={few.more} items={items}>
      {few.more}
    </MenuButton>
  );
}

/** The message that was sent last and can still be lost; -1 if there is none. */
const lastMessage = ({ messages }: Frame): number =>
  messages.findLast(({ phase, dropReason }) => phase === 'flying' && dropReason === null)?.key ?? -1;

/** Returns a function that drops the newest message in flight, or the next one sent if there is none. */
function useLoseMessage(): () => void {
  const store = useAppStore();
  const [isLosing, setLosing] = useState(false);
  useEffect(() => {
    if (!isLosing) return;
    let isOpen = true;
    // Check on every frame, because a message may be in flight for only two frames.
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
  return () => {
    setLosing(true);
    if (!store.isHeld() && !store.isMotionReduced()) store.play();
  };
}
