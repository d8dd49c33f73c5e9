import { expect, test } from 'vitest';
import { expectGolden } from '../../testing/golden';
import { diagramOfLink } from '../../testing/pictures/diagram-helpers';
import { findFalseRows } from '../../testing/pictures/find-false-rows';
import { mermaidText } from './mermaid-text';

const LINKS = {
  election: '#scenario=election&t=600',
  'split-vote': '#scenario=split-vote&t=1000',
  'figure-8': '#scenario=figure-8&t=1000',
  'two-leaders': '#scenario=two-leaders&t=2000',
  snapshot: '#scenario=snapshot',
  'exactly-once': '#scenario=exactly-once',
  'forgotten-vote': '#scenario=break-noPersistVote',
  'leader-leaves': '#run=AcGogo1QYH__9lfh9L0vUMcgnyY&t=1100',
  duplicates: '#run=Ae8wSIHQyGnKI8WcBqAUBPxdcBqBmT4Gtr_GAoi2q38YCOEJngYW18jB2g&t=1348',
  'failed-elections': '#run=Ae6U5tdQiNM3pwTCSe_jAUXmdo_xgI5n9e8AhC0&t=860',
  'stale-read': '#run=Ad7ML9KQ1C5QFCofBYtB8YCOnz8Y0WR9-MaHC98Y0GDVnw&t=2399',
  paxos: '#protocol=paxos&scenario=duel&t=1000',
};

test.each(Object.entries(LINKS))('the diagram of %s', (name, link) => {
  const { sequence, trace } = diagramOfLink(link);
  expect(findFalseRows(sequence, trace)).toEqual([]);
  expectGolden(`diagrams/${name}`, mermaidText(sequence));
});
