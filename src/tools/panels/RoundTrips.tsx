import { exactly, meanOf, pairsOf, roundTripBetween } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { changeSettings } from '../../store/setting-moves';
import { isolated } from '../../ui/text-direction';
import { NumberSetting } from './NumberSetting';
import { MILLISECONDS_INPUT_RANGE } from './number-input';
import type { Settings } from './useSettings';

/** A field for the round trip between each two sites. */
export function RoundTrips({ network }: { readonly network: Settings }) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.sliders;
  const { sites = [] } = network;
  return (
    <div className="field-grid">
      {pairsOf(sites).map(({ one, other }) => (
        <NumberSetting
          key={`${one} ${other}`}
          label={words.roundTrip(isolated(sites[one].name), isolated(sites[other].name))}
          unit="ms"
          value={meanOf(roundTripBetween(network, sites[one], sites[other]))}
          range={MILLISECONDS_INPUT_RANGE}
          onChange={(value) =>
            changeSettings(store, () => ({ actions: [{ type: 'setRoundTrip', one, other, time: exactly(value) }] }))
          }
        />
      ))}
    </div>
  );
}
