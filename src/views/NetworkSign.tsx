import type { Frame } from '../engine/trace/frame-types';
import { useTexts } from '../i18n';
import { useAppState, useFrameSelector } from '../store';

const qualityOf = ({ network }: Frame) => network.quality;

/** Says that messages get lost, or are slower than at the start. The picture alone would look like bad luck. */
export function NetworkSign() {
  const { app, common } = useTexts();
  const { loss, latency } = useFrameSelector(qualityOf);
  const usual = useAppState(({ session }) => session.run.config.network.latency.max);
  const faults = [
    ...(loss > 0 ? [app.hints.loss(loss)] : []),
    ...(latency.max > usual ? [app.hints.delay(latency.min, latency.max)] : []),
  ];
  return faults.length === 0 ? null : <p className="network-sign">{common.parts(faults)}</p>;
}
