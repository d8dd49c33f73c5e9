import { cross, range } from 'd3';
import { useState } from 'react';
import { type Action, directedLinkIndex, type LinkQuality } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore, useFrameSelector } from '../../store';

/** Which links the loss and latency settings apply to, with their current quality and a function that changes it. */
export function useChosenLinks() {
  const store = useAppStore();
  const words = useTexts(DIALOG_TEXTS).app.network;
  const ids = range(1, useFrameSelector(({ servers }) => servers.length) + 1);
  const usual = useFrameSelector(({ network }) => network.quality);
  const own = useFrameSelector(({ network }) => network.links);
  const [value, onChange] = useState('all');
  const ways = cross(ids, ids).filter(([from, to]) => from !== to);
  const ownOf = ([from, to]: readonly number[]) => own[directedLinkIndex(from, to)];
  // A link with its own settings ignores the network's, so a change to all links has to be repeated for it.
  const all = { value: 'all', label: words.all, ways: ways.filter(ownOf) };
  const choices = [
    all,
    ...ways
      .filter(([a, b]) => a < b)
      .map(([a, b]) => ({
        value: `${a}-${b}`,
        label: words.both(a, b),
        ways: [
          [a, b],
          [b, a],
        ],
      })),
    ...ways.map(([a, b]) => ({ value: `${a}>${b}`, label: words.one(a, b), group: words.oneWay, ways: [[a, b]] })),
  ];
  const chosen = choices.find((choice) => choice.value === value) ?? all;
  const change = (part: Partial<LinkQuality>) => {
    const actions = chosen.ways.map(
      ([from, to]): Action => ({ type: 'setLink', from, to, quality: { ...(ownOf([from, to]) ?? usual), ...part } }),
    );
    if (chosen === all) actions.push({ type: 'setNetwork', quality: { ...usual, ...part } });
    store.actTogether(actions);
  };
  const quality = (chosen !== all && chosen.ways.map(ownOf).find(Boolean)) || usual;
  return { field: { label: words.scope, value: chosen.value, choices, onChange }, quality, change };
}
