/** Shows what the reader's code has printed in the current run, up to the play head. */
import { useCallback, useEffect, useRef } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { countLeadingMatches } from '../../engine/utils';
import { formatInstant, useTexts } from '../../i18n';
import { useFrameSelector } from '../../store';
import type { ConsoleLine } from '../../user-code/rules';

interface ConsoleProps {
  readonly label: string;
  /** The printed lines, oldest first. */
  readonly lines: readonly ConsoleLine[];
}

const MAX_VISIBLE_LINES = 100;

export function UserCodeConsole({ label, lines }: ConsoleProps) {
  const { common } = useTexts();
  const count = useFrameSelector(
    useCallback(({ time }: Frame) => countLeadingMatches(lines, ({ at }) => at <= time), [lines]),
  );
  const box = useRef<HTMLPreElement>(null);
  useEffect(() => {
    if (count > 0 && box.current !== null) box.current.scrollTop = box.current.scrollHeight;
  }, [count]);
  if (lines.length === 0) return null;
  const text = lines
    .slice(Math.max(0, count - MAX_VISIBLE_LINES), count)
    .map(({ at, server, text }) => (server === 0 ? text : `${formatInstant(at)}  ${common.server(server)}  ${text}`))
    .join('\n');
  return (
    <section className="write__console" aria-label={label}>
      <h2>{label}</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys scroll it. */}
      <pre translate="no" ref={box} tabIndex={0}>
        {text}
      </pre>
    </section>
  );
}
