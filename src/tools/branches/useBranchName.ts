import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { BranchName } from '../../store';

/** Returns the name of a branch; null stands for a run without others, which needs none. */
export function useBranchName(): (branch: BranchName | null) => string {
  const { branches } = useTexts(NOTICE_TEXTS);
  return (branch) => (branch === null ? '' : (branch.title ?? branches.name(branch.name)));
}
