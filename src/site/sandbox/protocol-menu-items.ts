import { protocolAddress } from '../../store/route';
import type { MenuItem } from '../../ui';

/** The protocols to choose from, given their names by id. */
export const protocolMenuItems = (names: Readonly<Record<string, string>>, shown: string) =>
  Object.entries(names).map(
    ([id, label]) =>
      ({
        type: 'item',
        id: `protocol-${id}`,
        label,
        checked: id === shown,
        onSelect: () => {
          if (id !== shown) window.location.hash = protocolAddress(id);
        },
      }) satisfies MenuItem,
  );
