import type { Texts } from '../../i18n';
import type { MenuItem } from '../../ui';
import { commandSuitsProtocol, type UiCommandContext, type UiCommandId, uiCommandById, uiCommandLabel } from '..';

/** Builds menu items, with their shortcut keys, for those of the commands that the current protocol supports. */
export function commandMenuItems(ids: readonly UiCommandId[], context: UiCommandContext, texts: Texts) {
  const { kit } = context.store.getState().session.trace;
  const hasKeyboard = !globalThis.matchMedia?.('(pointer: coarse)').matches;
  return ids
    .map(uiCommandById)
    .filter((command) => commandSuitsProtocol(command, kit))
    .map(
      (command) =>
        ({
          type: 'item',
          id: command.id,
          label: uiCommandLabel(command, texts.actions, context),
          keyName: hasKeyboard && command.keys.length > 0 ? texts.keyName(command.keys[0]) : undefined,
          disabled: !command.enabled(context),
          onSelect: () => command.run(context),
        }) satisfies MenuItem,
    );
}
