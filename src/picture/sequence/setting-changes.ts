import { cross, groups } from 'd3';
import { type Action, directedLinkIndex, halfOf, type LinkQuality, qualityOfLink, type Run } from '../../engine/sim';
import { optionChanges } from '../../engine/trace/explain/quorum-facts';
import { isolated } from '../../ui/text-direction';
import type { Connectivity, SequenceNote, SequenceWording } from './sequence-types';
import { namesOfLinks } from './site-names';

export function optionsNote(
  run: Run,
  action: Extract<Action, { type: 'setOptions' }>,
  { texts, nameOf }: SequenceWording,
): SequenceNote | null {
  const words = texts.band;
  // A scenario's `elect` and `copy` lines change options for a moment, which isn't part of its story.
  const actions = run.actions.filter(({ by }) => by !== 'trick');
  const changes = actions.some((one) => one.action === action) ? optionChanges({ ...run, actions }, action) : [];
  const parts = changes.map((change) => {
    if (change.type === 'rule') return words.rule(change.rule, change.on);
    if (change.type === 'flag') return words.option(change.flag, change.on);
    if (change.type === 'number') return words[change.option](change.value);
    return words.priorities(change.values.map((value, i) => [nameOf(i + 1), value]));
  });
  const breaksRule = changes.some((change) => change.type === 'rule' && !change.on);
  return parts.length === 0 ? null : { kind: breaksRule ? 'fault' : 'plain', text: texts.sentences(parts) };
}

/** One sentence for each change to how messages are delayed, lost, duplicated, or held. */
export function trafficChanges(before: Connectivity, after: Connectivity, wording: SequenceWording): string[] {
  const words = wording.texts.traffic;
  const ofLatency = ({ latency }: Pick<LinkQuality, 'latency'>, where: string) =>
    words.latency(where, latency.min, latency.max);
  const aspects: ((quality: LinkQuality, where: string) => string)[] = [
    ofLatency,
    ({ shape }, where) => words.shape(where, shape),
    ({ loss }, where) => words.loss(where, loss),
    ({ duplication }, where) => words.duplication(where, duplication),
  ];
  const [old, now] = [before.traffic, after.traffic];
  if ((['quality', 'links', 'holds', 'roundTrips'] as const).every((part) => old[part] === now[part])) return [];
  const ids = after.sides.map((_, i) => i + 1);
  /** Says the same thing once about all the links to which it applies. */
  const aboutLinks = (sentenceAt: (from: number, to: number) => ((where: string) => string) | null) => {
    const links = cross(ids, ids).filter(([from, to]) => from !== to && sentenceAt(from, to));
    return groups(links, (link) => sentenceAt(...link)!('')).map(([, same]) =>
      sentenceAt(...same[0])!(words.where(namesOfLinks(same, after, wording).map((link) => words.link(...link)))),
    );
  };
  const { sites = [], roundTrips = [] } = now;
  const trips = roundTrips
    .filter((trip) => !old.roundTrips?.includes(trip))
    .map(({ one, other, time }) =>
      ofLatency(
        { latency: halfOf(time) },
        words.where([words.link(isolated(sites[one].name), isolated(sites[other].name), true)]),
      ),
    );
  const qualities = aspects.flatMap((say) => {
    const text = (traffic: typeof now, from: number, to: number) => say(qualityOfLink(traffic, from, to), '');
    const [oldUsual, usual] = [old, now].map((traffic) => ({ ...traffic, links: {} }));
    const ofLinks = aboutLinks((from, to) => {
      const expected = text(oldUsual, from, to) === text(usual, from, to) ? old : usual;
      const quality = qualityOfLink(now, from, to);
      return say(quality, '') === text(expected, from, to) ? null : (where) => say(quality, where);
    });
    const where = say === ofLatency && sites.length > 0 ? words.where([words.withinSite]) : '';
    return [...(say(old.quality, '') === say(now.quality, '') ? [] : [say(now.quality, where)]), ...ofLinks];
  });
  const holds = aboutLinks((from, to) => {
    const link = directedLinkIndex(from, to);
    return !old.holds[link] === !now.holds[link] ? null : now.holds[link] ? words.held : words.released;
  });
  return [...trips, ...qualities, ...holds];
}
