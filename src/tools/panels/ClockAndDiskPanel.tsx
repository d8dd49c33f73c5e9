import { RUN_LIMITS } from '../../engine/share/run-limits';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { protocolSupportsAction, useAppState, useAppStore, useFrameSelector } from '../../store';
import { NumberSetting, RangeSetting } from './NumberSetting';
import { MILLISECONDS_INPUT_RANGE, type NumberInputRange } from './number-input';

const MILLION = 1_000_000;
const RATE: NumberInputRange = {
  min: RUN_LIMITS.clockRateLeast / MILLION,
  max: RUN_LIMITS.clockRateMost / MILLION,
  factor: MILLION,
};
const OFFSET: NumberInputRange = { ...MILLISECONDS_INPUT_RANGE, min: -MILLISECONDS_INPUT_RANGE.max };

/** The clock and disk of the selected server. */
export function ClockAndDiskPanel() {
  const words = useTexts(DIALOG_TEXTS).app.machine;
  const store = useAppStore();
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : 0));
  const rate = useFrameSelector(({ servers }) => servers[server - 1]?.clockRate);
  const offset = useFrameSelector(({ servers }) => servers[server - 1]?.clockOffset);
  const disk = useFrameSelector(() => store.cluster().hosts[server - 1]?.disk);
  const hasDisk = useAppState(({ session }) => protocolSupportsAction(session.trace.kit, 'setDisk'));
  if (rate === undefined || disk === undefined) return <p>{words.noServer}</p>;
  const clock = { type: 'setClock', server, rate, offset } as const;
  return (
    <div key={server} className="field-grid">
      <NumberSetting
        label={words.rate}
        unit="×"
        value={rate}
        range={RATE}
        onChange={(to) => store.act({ ...clock, rate: to })}
      />
      <NumberSetting
        label={words.offset}
        unit="ms"
        value={offset}
        range={OFFSET}
        onChange={(to) => store.act({ ...clock, offset: to })}
      />
      {hasDisk && (
        <RangeSetting
          labels={[words.diskMin, words.diskMax]}
          value={disk}
          onChange={(latency) => store.act({ type: 'setDisk', server, latency })}
        />
      )}
    </div>
  );
}
