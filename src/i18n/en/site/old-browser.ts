import type { OLDEST_SUPPORTED_BROWSERS } from '../../oldest-browser-versions';

/** Shown in browsers that are older than those in `oldest-browser-versions.ts`. */
export const oldBrowserWarning = ({ chrome, firefox, safari }: typeof OLDEST_SUPPORTED_BROWSERS): string =>
  `This browser is too old for Raftarium. You need at least Chrome or Edge ${chrome}, Firefox ${firefox}, or Safari ${safari}.`;
