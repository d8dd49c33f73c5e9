import type { ServerAction } from '../../engine/scenario-text';
import type { ServerHost } from '../../engine/sim';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import type { BoardGesture } from '../../views/by-hand/useBoardGesture';

interface ServerActionsProps {
  readonly actions: readonly ServerAction[];
  readonly hosts: readonly ServerHost[];
  readonly gesture: BoardGesture;
}

/** Buttons for the actions that the puzzle allows on the selected server. */
export function ServerActions({ actions, hosts, gesture }: ServerActionsProps) {
  const texts = useTexts(BOARD_TEXTS);
  const { from: server } = gesture;
  if (server === null) return null;
  const leads = hosts[server - 1]?.server.role === 'leader';
  const act = (type: ServerAction) => {
    // This button is about to disappear, so move the keyboard focus to the selected server.
    if (document.activeElement?.matches(':focus-visible'))
      document.querySelector<SVGElement>('.board-handles [aria-pressed="true"]')?.focus({ preventScroll: true });
    gesture.make({ type, server });
  };
  return actions
    .filter((type) => leads || type !== 'read')
    .map((type) => (
      <Button key={type} onClick={() => act(type)}>
        {texts.actions[type](server)}
      </Button>
    ));
}
