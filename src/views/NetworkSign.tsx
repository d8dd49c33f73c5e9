import { defaultRunConfig, latencyAcross, qualityOfLink } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import { usualLatencyOf } from '../engine/trace/usual-latency';
import { useTexts } from '../i18n';
import { useAppState, useFrameSelector } from '../store';

/** Taking over from a lesson restores this latency, which is a little higher than a scenario's. */
const DEFAULT_LATENCY = defaultRunConfig().network.latency.max;

const lossOf = ({ network }: Frame) => network.quality.loss;
const fastestOf = ({ network, servers }: Frame) =>
  Math.min(
    ...servers.flatMap((from) =>
      servers.flatMap((to) => (to === from ? [] : qualityOfLink(network, from.id, to.id).latency.min)),
    ),
  );
const slowestOf = ({ network }: Frame) => latencyAcross(network).max;

/**
 * Says when the network is losing messages or is slower than it was at the start, which would otherwise look like bad
 * luck.
 */
export function NetworkSign() {
  const { app, common } = useTexts();
  const [loss, min, max] = [useFrameSelector(lossOf), useFrameSelector(fastestOf), useFrameSelector(slowestOf)];
  const usual = useAppState(({ session }) => usualLatencyOf(session.trace).max);
  const faults = [
    ...(loss > 0 ? [app.hints.loss(loss)] : []),
    ...(max > Math.max(usual, DEFAULT_LATENCY) ? [app.hints.delay(min, max)] : []),
  ];
  return faults.length === 0 ? null : <p className="network-sign">{common.parts(faults)}</p>;
}
