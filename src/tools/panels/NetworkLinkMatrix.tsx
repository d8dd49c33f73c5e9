import { useState } from 'react';
import { directedLinkIndex, isLinkCut } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { SegmentedControl } from '../../ui';

type LinkMode = 'cut' | 'hold';

const linksOf = ({ network: { cuts, holds, groups, isolated }, servers }: Frame) => ({
  count: servers.length,
  cuts,
  holds,
  groups,
  isolated,
});

/** A grid with one button for each direction between two servers. Rows are senders, and columns are receivers. */
export function NetworkLinkMatrix() {
  const texts = useTexts();
  const words = useTexts(DIALOG_TEXTS).app.network;
  const [mode, setMode] = useState<LinkMode>('cut');
  const network = useFrameSelector(linksOf, shallowEqual);
  const { count } = network;
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  const { server } = texts.common;
  return (
    <div className="panel-stack">
      <div className="wrap">
        <SegmentedControl
          label={words.mode}
          value={mode}
          choices={(['cut', 'hold'] as const).map((value) => ({ value, label: words.modes[value] }))}
          onChange={setMode}
        />
      </div>
      <p>
        {words.modeHints[mode]} {words.linksHint}
      </p>
      <table className="matrix">
        <thead>
          <tr>
            <td />
            {ids.map((to) => (
              <th key={to} scope="col">
                {server(to)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ids.map((from) => (
            <tr key={from}>
              <th scope="row">{server(from)}</th>
              {ids.map((to) => (
                <td key={to}>{from !== to && <Direction from={from} to={to} mode={mode} network={network} />}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface DirectionProps {
  readonly from: number;
  readonly to: number;
  readonly mode: LinkMode;
  readonly network: ReturnType<typeof linksOf>;
}

function Direction({ from, to, mode, network }: DirectionProps) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.network;
  const { common } = useTexts();
  const [cut, held] = [network.cuts, network.holds].map((links) => links[directedLinkIndex(from, to)] === true);
  // A partition or an isolated server also blocks a direction.
  const apart = isLinkCut(network, from, to);
  const pressed = mode === 'cut' ? cut : held;
  const type = mode === 'cut' ? (cut ? 'repair' : 'cut') : held ? 'release' : 'hold';
  const state = cut ? (held ? 'both' : 'cut') : apart ? 'apart' : held ? 'held' : 'open';
  return (
    <button
      type="button"
      className={`matrix__cell ${cut ? 'is-cut' : apart ? 'is-apart' : ''} ${held ? 'is-held' : ''}`}
      aria-pressed={pressed}
      aria-label={common.labeled(words.direction(from, to), words.states[state])}
      onClick={() => store.act({ type, from, to })}
    >
      <svg
        width="18"
        height="18"
        viewBox="0 0 18 18"
        fill="none"
        stroke="currentColor"
        strokeWidth="1.6"
        aria-hidden="true"
      >
        {apart ? <path d="M4 4l10 10M14 4 4 14" /> : <path d="M3 9h11M10 5l4 4-4 4" />}
        {held ? <path d="M3 16h12" strokeDasharray="2 2" /> : null}
      </svg>
    </button>
  );
}
