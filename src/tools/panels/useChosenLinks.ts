import { cross, range } from 'd3';
import { useState } from 'react';
import { type DurationRange, type LinkQuality, qualityOfLink } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { changeAllLinks, changeLinks, isLocalLink } from '../../store/setting-moves';
import type { Settings } from './useSettings';

export const spanOf = (ranges: readonly DurationRange[]): DurationRange => ({
  min: Math.min(...ranges.map(({ min }) => min)),
  max: Math.max(...ranges.map(({ max }) => max)),
});

/**
 * Which links the loss and latency settings apply to, with their current quality and a function that changes it. Where
 * the links differ, `quality` has the whole span of their latencies and the highest of their rates.
 */
export function useChosenLinks(network: Settings) {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.network;
  const ids = range(1, network.count + 1);
  const [value, onChange] = useState('all');
  const links = cross(ids, ids, (from, to) => ({ from, to })).filter(({ from, to }) => from !== to);
  const all = { value: 'all', label: words.all, links };
  const choices = [
    all,
    ...links
      .filter(({ from, to }) => from < to)
      .map(({ from, to }) => ({
        value: `${from}-${to}`,
        label: words.both(from, to),
        links: [
          { from, to },
          { from: to, to: from },
        ],
      })),
    ...links.map(({ from, to }) => ({
      value: `${from}>${to}`,
      label: words.one(from, to),
      group: words.oneWay,
      links: [{ from, to }],
    })),
  ];
  const chosen = choices.find((choice) => choice.value === value) ?? all;
  const isWithinSites = chosen === all && network.sites !== undefined;
  const qualitiesOf = (some: typeof links) =>
    some.length === 0 ? [network.quality] : some.map(({ from, to }) => qualityOfLink(network, from, to));
  const qualities = qualitiesOf(chosen.links);
  const local = qualitiesOf(chosen.links.filter((link) => !isWithinSites || isLocalLink(network.sites, link)));
  const quality: LinkQuality = {
    latency: spanOf(local.map(({ latency }) => latency)),
    shape: qualities[0].shape,
    loss: Math.max(...qualities.map(({ loss }) => loss)),
    duplication: Math.max(...qualities.map(({ duplication }) => duplication)),
  };
  return {
    field: { label: words.scope, value: chosen.value, choices, onChange },
    quality,
    leastLoss: Math.min(...qualities.map(({ loss }) => loss)),
    isWithinSites,
    change: (part: Partial<LinkQuality>) =>
      chosen === all ? changeAllLinks(store, part) : changeLinks(store, chosen.links, part),
  };
}
