import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { BranchName } from '../../store';

/** Returns a function that names a branch. */
export function useBranchName(): (branch: BranchName) => string {
  const { branches } = useTexts(NOTICE_TEXTS);
  return (branch) => branch.title ?? branches.name(branch.name);
}
