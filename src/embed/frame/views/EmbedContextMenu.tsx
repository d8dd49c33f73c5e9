import { StageContextMenu, type StageContextMenuProps } from '../../../views/StageContextMenu';
import { useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';

export type EmbedContextMenuProps = Pick<StageContextMenuProps, 'state' | 'onClose'>;

/** What the reader may do to a server or a message. */
export function EmbedContextMenu(props: EmbedContextMenuProps) {
  const { allow } = useEmbedState(({ options }) => options);
  return <StageContextMenu {...props} allows={(id) => isCommandPermitted(id, allow)} />;
}
