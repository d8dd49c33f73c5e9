import { NOTICE_TEXTS, useTexts } from '../../i18n';
import type { BranchName } from '../../store';

export function useBranchName(): (branch: BranchName) => string {
  const { branches } = useTexts(NOTICE_TEXTS);
  return (branch) => branch.title ?? branches.name(branch.name);
}
