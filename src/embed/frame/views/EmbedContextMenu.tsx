import type { UiCommandId } from '../../../store';
import { StageMenu, type StageMenuProps } from '../../../views/StageMenu';
import { useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';
import { SERVER_COMMANDS } from './server-commands';

/** The context menu of the actions that the reader may take on a server or a message. */
export function EmbedContextMenu(props: Pick<StageMenuProps, 'state' | 'onClose'>) {
  const { allow } = useEmbedState(({ options }) => options);
  const allows = (id: UiCommandId) => isCommandPermitted(id, allow);
  const allowed = (...ids: UiCommandId[]) => ids.filter(allows);
  const commands = {
    server: allowed(...SERVER_COMMANDS),
    message: allowed('drop', 'duplicate', 'deliver'),
  };
  return <StageMenu {...props} commands={commands} hand={{ allows }} />;
}
