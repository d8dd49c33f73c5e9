import { exactly, pairsOf, roundTripBetween, type Site } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { NumberSetting } from './NumberSetting';
import { MILLISECONDS_INPUT_RANGE } from './number-input';

/** A field for the round trip between each two sites. */
export function RoundTrips({ sites }: { readonly sites: readonly Site[] }) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.sliders;
  const network = useFrameSelector(({ network }) => network, shallowEqual);
  return (
    <div className="field-grid">
      {pairsOf(sites).map(({ one, other }) => {
        const { min, max } = roundTripBetween(network, sites[one], sites[other]);
        return (
          <NumberSetting
            key={`${one} ${other}`}
            label={words.roundTrip(sites[one].name, sites[other].name)}
            unit="ms"
            value={(min + max) / 2}
            range={MILLISECONDS_INPUT_RANGE}
            onChange={(value) => store.actTogether([{ type: 'setRoundTrip', one, other, time: exactly(value) }])}
          />
        );
      })}
    </div>
  );
}
