import type { oldBrowserWarning as english } from '../../en/site/old-browser';

export const oldBrowserWarning: typeof english = ({ chrome, firefox, safari }) =>
  `这个浏览器太旧，打不开 Raftarium。请使用 Chrome 或 Edge ${chrome}、Firefox ${firefox}、Safari ${safari}，或更高版本。`;
