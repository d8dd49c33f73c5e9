import { useTexts } from '../../i18n';
import { raftGroupLetter } from '../../picture/stage/group-columns';
import { type RaftGroupState, useAppState, useAppStore } from '../../store';
import { SegmentedControl } from '../../ui';

/** Switches between Raft groups and shows the leader of each. */
export function RaftGroupChooser({ groups }: { readonly groups: readonly RaftGroupState[] }) {
  const store = useAppStore();
  const words = useTexts().app.groups;
  const shown = useAppState((state) => state.session.group);
  if (groups.length === 0) return null;
  return (
    <div className="groups">
      <SegmentedControl
        label={words.label}
        value={shown}
        choices={groups.map(({ group, leader }) => ({
          value: group,
          label: words.choice(raftGroupLetter(group), leader ?? 0),
        }))}
        onChange={(group) => store.showGroup(group)}
      />
    </div>
  );
}
