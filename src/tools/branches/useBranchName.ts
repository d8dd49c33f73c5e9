import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { BranchName } from '../../store';

/** Returns a function that names a branch. Null stands for the current run, if it has no name. */
export function useBranchName(): (branch: BranchName | null) => string {
  const { branches } = useTexts(NOTICE_TEXTS);
  return (branch) => (branch === null ? branches.current : (branch.title ?? branches.name(branch.name)));
}
