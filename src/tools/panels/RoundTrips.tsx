import { cross } from 'd3';
import { halfOf, linksBetween, qualityOfLink, roundTripBetween, type Site } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';
import { NumberSetting } from './NumberSetting';
import { MILLISECONDS_INPUT_RANGE } from './number-input';

/** A field for the round trip between each two sites. */
export function RoundTrips({ sites }: { readonly sites: readonly Site[] }) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.sliders;
  const links = useFrameSelector(({ network }) => network.links);
  const quality = useFrameSelector(({ network }) => network.quality);
  const network = { links, quality };
  const change = (one: Site, other: Site, roundTrip: number) =>
    store.actTogether(
      linksBetween(one, other).map(({ from, to }) => ({
        type: 'setLink',
        from,
        to,
        quality: { ...qualityOfLink(network, from, to), latency: halfOf(roundTrip) },
      })),
    );
  return (
    <div className="field-grid">
      {cross(sites, sites)
        .filter(([one, other]) => sites.indexOf(one) < sites.indexOf(other))
        .map(([one, other]) => {
          const { min, max } = roundTripBetween(network, one, other);
          return (
            <NumberSetting
              key={`${one.name} ${other.name}`}
              label={words.roundTrip(one.name, other.name)}
              unit="ms"
              value={(min + max) / 2}
              range={MILLISECONDS_INPUT_RANGE}
              onChange={(value) => change(one, other, value)}
            />
          );
        })}
    </div>
  );
}
