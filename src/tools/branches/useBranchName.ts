import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { BranchName } from '../../store';

/** Returns a function that names a branch. */
export function useBranchName(): (branch: BranchName & { readonly isAutomatic?: boolean }) => string {
  const { branches } = useTexts(NOTICE_TEXTS);
  return (branch) => branch.title ?? (branch.isAutomatic ? branches.bookmarked : branches.name)(branch.name);
}
