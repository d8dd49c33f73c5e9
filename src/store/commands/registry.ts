/**
 * The registry of all commands except the lecture's own. Menus, buttons, shortcuts, help and search are built from it.
 */
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import { bookmarkUiCommands } from './bookmark-commands';
import { messageUiCommands, networkUiCommands, serverUiCommands } from './cluster-commands';
import { clientUiCommands, playbackUiCommands, runUiCommands, viewUiCommands } from './page-commands';
import { membershipUiCommands, protocolUiCommands, raftGroupUiCommands } from './protocol-commands';
import type { UiCommand, UiCommandContext, UiCommandGroup, UiCommandTexts } from './ui-command';

const ENTRIES = [
  ...playbackUiCommands,
  ...bookmarkUiCommands,
  ...serverUiCommands,
  ...membershipUiCommands,
  ...networkUiCommands,
  ...messageUiCommands,
  ...clientUiCommands,
  ...viewUiCommands,
  ...raftGroupUiCommands,
  ...runUiCommands,
  ...protocolUiCommands,
] as const;

export type UiCommandId = (typeof ENTRIES)[number]['id'];

export const UI_COMMAND_REGISTRY: readonly UiCommand<UiCommandId>[] = ENTRIES;

export function uiCommandById(id: UiCommandId): UiCommand<UiCommandId> {
  return UI_COMMAND_REGISTRY.find((other) => other.id === id) as UiCommand<UiCommandId>;
}

/** Whether a command runs no actions, or at least one that the protocol supports. */
export const commandSuitsProtocol = (
  { acts, operation }: Pick<UiCommand, 'acts' | 'operation'>,
  kit: Pick<ProtocolKit, 'actions' | 'idle' | 'operations'>,
): boolean =>
  (operation === undefined || kit.operations.includes(operation)) &&
  (acts.length === 0 || acts.some((type) => protocolSupportsAction(kit, type)));

/** The commands of a group in display order. */
export function uiCommandsInGroup(group: UiCommandGroup): readonly UiCommand<UiCommandId>[] {
  return UI_COMMAND_REGISTRY.filter((other) => other.group === group);
}

/**
 * A command's label. With a context, it says what the command would do now, such as "Restart" instead of "Crash or
 * restart".
 *
 * @param words the command labels, from `texts.actions`
 */
export function uiCommandLabel(
  { id, state }: UiCommand<UiCommandId>,
  words: Readonly<Record<UiCommandId, UiCommandTexts>>,
  context: UiCommandContext | null = null,
): string {
  const { label, states } = words[id];
  return context !== null && state !== undefined && states !== undefined ? states[state(context)] : label;
}
