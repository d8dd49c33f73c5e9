import { type ReactNode, useEffect, useState } from 'react';
import { forAudience } from '../engine/share/for-audience';
import { formatLinkTime } from '../engine/share/link-time-format';
import { encodeRun } from '../engine/share/run-link';
import type { TextStep } from '../steps/scenario-steps';

export interface SiteProps {
  /** The URL of a Raftarium site. If it's empty, there's no link to the sandbox. */
  readonly base?: string;
  /** A URL to probe for a Raftarium site, if the author didn't name one. */
  readonly likelyBase?: string;
}

/**
 * A link that opens a step in the sandbox. It's omitted if there's no site, as when the author only uploaded
 * `figure.js`.
 */
export function SandboxLink(props: SiteProps & { readonly step: TextStep; readonly children: ReactNode }) {
  const { base, likelyBase, step, children } = props;
  const [found, setFound] = useState('');
  useEffect(() => {
    if (base !== undefined || likelyBase === undefined) return;
    // Probe with an image, which unlike `fetch` also works across origins and from a file.
    const probe = new Image();
    probe.onload = () => setFound(likelyBase);
    probe.src = `${likelyBase}cluster.svg`;
  }, [base, likelyBase]);
  const site = base ?? found;
  return site ? (
    <a href={`${site}#run=${encodeRun(forAudience(step.run))}&t=${formatLinkTime(step.time)}`}>{children}</a>
  ) : null;
}
