import { useState } from 'react';
import type { StoryEditing } from '../../activities/editor/step-editing';
import type { ServerId } from '../../engine/cluster-model';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { type MenuItem, menuItem } from '../../ui';
import { RenameDialog } from '../../views/RenameDialog';

/** The Rename item of a server's menu, and the dialog that it opens. */
export function useServerRenaming(editing: StoryEditing | null) {
  const words = useTexts(EDITOR_TEXTS).rename;
  const [id, setId] = useState<ServerId | null>(null);
  const rename = editing?.rename;
  const server = editing?.frame.servers.find((one) => one.id === id);
  return {
    itemsOf: (of: ServerId): MenuItem[] => (rename ? [menuItem(words.item, () => setId(of))] : []),
    dialog: server && rename && (
      <RenameDialog
        words={{ ...words, title: words.title(server.name) }}
        name={server.name}
        onRename={(name) => {
          const refusal = rename(server.id, name);
          return refusal && words.faults[refusal.fault](name.trim());
        }}
        onClose={() => setId(null)}
      />
    ),
  };
}
