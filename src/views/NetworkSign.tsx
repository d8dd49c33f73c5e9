import { defaultRunConfig } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import { useTexts } from '../i18n';
import { useAppState, useFrameSelector } from '../store';

/** Taking over from a lesson restores this latency, which is a little higher than a scenario's. */
const DEFAULT_LATENCY = defaultRunConfig().network.latency.max;

const qualityOf = ({ network }: Frame) => network.quality;

/**
 * Says when the network is losing messages or is slower than it was at the start, which would otherwise look like bad
 * luck.
 */
export function NetworkSign() {
  const { app, common } = useTexts();
  const { loss, latency } = useFrameSelector(qualityOf);
  const usual = useAppState(({ session }) => session.run.config.network.latency.max);
  const faults = [
    ...(loss > 0 ? [app.hints.loss(loss)] : []),
    ...(latency.max > Math.max(usual, DEFAULT_LATENCY) ? [app.hints.delay(latency.min, latency.max)] : []),
  ];
  return faults.length === 0 ? null : <p className="network-sign">{common.parts(faults)}</p>;
}
