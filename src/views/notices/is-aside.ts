import type { Notice } from '../../store';

/**
 * Whether a notice only reports a side effect of what the reader asked for, such as the run that a link replaced. In the
 * caption area it's just a button, so that the caption can explain what they did ask for.
 */
export const isAside = (notice: Notice | null): boolean =>
  notice?.type === 'branchKept' || (notice?.type === 'opened' && notice.name === null);
