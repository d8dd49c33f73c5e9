import { useCallback } from 'react';
import { type RaftGroupState, useAppState, useAppStore, useFrameSelector } from '../../store';

const NONE: readonly RaftGroupState[] = [];

/** The state of all Raft groups, updated live; empty if there is only one. */
export function useRaftGroups(): readonly RaftGroupState[] {
  const store = useAppStore();
  const count = useAppState((state) => state.session.run.config.groups ?? 1);
  return useFrameSelector(
    useCallback(() => (count > 1 ? store.groups() : NONE), [store, count]),
    isSameGroups,
  );
}

function isSameGroups(a: readonly RaftGroupState[], b: readonly RaftGroupState[]): boolean {
  return a.length === b.length && a.every((group, i) => isSameGroup(group, b[i]));
}

function isSameGroup(a: RaftGroupState, b: RaftGroupState): boolean {
  return (
    a.leader === b.leader &&
    a.term === b.term &&
    a.members.length === b.members.length &&
    a.members.every(({ role, status }, i) => role === b.members[i].role && status === b.members[i].status)
  );
}
