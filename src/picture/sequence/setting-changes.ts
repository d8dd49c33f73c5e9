/** Says which rules, options, and network conditions have changed. */
import { type Action, directedLinkIndex, type LinkQuality, type Microseconds, type Run } from '../../engine/sim';
import { optionChanges } from '../../engine/trace/explain/quorum-facts';
import type { Connectivity, SequenceNote, SequenceWording } from './sequence-types';

export function optionsNote(
  run: Run,
  action: Extract<Action, { type: 'setOptions' }>,
  at: Microseconds,
  { texts, nameOf }: SequenceWording,
): SequenceNote | null {
  const words = texts.band;
  // A scenario's `elect` and `copy` lines change these two options for a moment, which isn't part of its story.
  const isScripted = run.text !== undefined && run.config.timerStops?.some(({ from, to }) => from <= at && at < to);
  const changes = optionChanges(run, action);
  const parts = changes.flatMap((change) => {
    if (change.type === 'rule') return words.rule(change.rule, change.on);
    if (change.type === 'flag')
      return isScripted && change.flag === 'preVote' ? [] : words.option(change.flag, change.on);
    if (change.type === 'number') return isScripted ? [] : words[change.option](change.value);
    return words.priorities(change.values.map((value, i) => [nameOf(i + 1), value]));
  });
  const breaksRule = changes.some((change) => change.type === 'rule' && !change.on);
  return parts.length === 0 ? null : { kind: breaksRule ? 'fault' : 'plain', text: texts.sentences(parts) };
}

/** One sentence for each change to how messages are delayed, lost, duplicated, or held. */
export function trafficChanges(
  before: Connectivity,
  after: Connectivity,
  { texts, nameOf }: SequenceWording,
): string[] {
  const words = texts.traffic;
  const aspects: ((quality: LinkQuality, where: string) => string)[] = [
    ({ latency }, where) => words.latency(where, latency.min, latency.max),
    ({ shape }, where) => words.shape(where, shape),
    ({ loss }, where) => words.loss(where, loss),
    ({ duplication }, where) => words.duplication(where, duplication),
  ];
  const [old, now] = [before.traffic, after.traffic];
  if (old.quality === now.quality && old.links === now.links && old.holds === now.holds) return [];
  const ids = after.sides.map((_, i) => i + 1);
  /** Says the same thing once about all the links to which it applies. */
  const aboutLinks = (sentenceAt: (link: number) => ((where: string) => string) | null) => {
    const said = (from: number, to: number) => sentenceAt(directedLinkIndex(from, to))?.('');
    const groups = new Map<string, { say: (where: string) => string; links: string[] }>();
    for (const from of ids)
      for (const to of ids) {
        const say = from === to ? null : sentenceAt(directedLinkIndex(from, to));
        const isBothWays = said(from, to) === said(to, from);
        if (say === null || (isBothWays && from > to)) continue;
        const links = groups.get(say(''))?.links ?? [];
        groups.set(say(''), { say, links: [...links, words.link(nameOf(from), nameOf(to), isBothWays)] });
      }
    return [...groups.values()].map(({ say, links }) => say(words.where(links)));
  };
  const qualities = aspects.flatMap((say) => {
    const isGeneral = say(old.quality, '') !== say(now.quality, '');
    const ofLinks = aboutLinks((link) => {
      const quality = now.links[link] ?? now.quality;
      const expected = isGeneral ? now.quality : (old.links[link] ?? old.quality);
      return say(quality, '') === say(expected, '') ? null : (where) => say(quality, where);
    });
    return [...(isGeneral ? [say(now.quality, '')] : []), ...ofLinks];
  });
  const holds = aboutLinks((link) =>
    !old.holds[link] === !now.holds[link] ? null : now.holds[link] ? words.held : words.released,
  );
  return [...qualities, ...holds];
}
