/** What each English band across a sequence diagram claims. A sentence that isn't listed here is false. */
import { cross } from 'd3';
import { directedLinkIndex, type LinkQuality, qualityOfLink } from '../../engine/sim';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { booleanOptionNames, ruleNames } from '../../i18n/en/sandbox/option-names';
import { formatDuration } from '../../i18n/format-numbers';
import { holds, namesEntries, numbersIn, wordsFor } from './true-labels';

const keyNamed = (names: object, name: string) => Object.entries(names).find(([, text]) => text === name)?.[0];

export function isTrueBand(text: string, trace: Trace, time: number): boolean {
  const cluster = clusterAt(trace, time);
  const { hosts, network } = cluster;
  const { groups, isolated, cuts, holds: held } = network;
  const options: Record<string, unknown> = { ...cluster.options };
  const pairs = hosts.flatMap(({ id: a }) => hosts.flatMap(({ id: b }) => (a === b ? [] : [[a, b]])));
  const isTogether = ([a, b]: number[]) => groups[a - 1] === groups[b - 1] && !isolated[a - 1] && !isolated[b - 1];
  const endsIn = (words: string) =>
    [...words.matchAll(/((?:S\d\+?)+)(–|→| and | to )((?:S\d\+?)+)/g)].flatMap(([, a, sign, b]) => [
      ...cross(numbersIn(a), numbersIn(b)),
      ...(/–|and/.test(sign) ? cross(numbersIn(b), numbersIn(a)) : []),
    ]);
  const linksIn = (words: string) => endsIn(words).map((ends) => directedLinkIndex(...ends));
  const onEvery = (where: string, test: (quality: LinkQuality) => boolean) =>
    (where ? endsIn(where).map((ends) => qualityOfLink(network, ...ends)) : [network.quality]).every(test);
  const viewOf = (id: string | number) => trace.kit.viewOf(hosts[+id - 1], cluster, time);
  const isTrue = (sentence: string) =>
    holds(
      [
        [
          /The client has no result yet for (.+)/,
          (list) => {
            const waiting = new Map<string, string>();
            for (const event of transitionsBetween(trace, -1, time).flatMap(({ events }) => events)) {
              if (event.type === 'invoke') waiting.set(`${event.client} ${event.serial}`, wordsFor(event.operation));
              if (event.type === 'return') waiting.delete(`${event.client} ${event.serial}`);
            }
            const count = /^(\d+) requests$/.exec(list)?.[1];
            return count
              ? +count <= waiting.size
              : list.split(/,? and |, /).every((one) => [...waiting.values()].includes(one));
          },
        ],
        [/The network heals/, () => pairs.every(isTogether) && !cuts.includes(true)],
        [/The partition ends/, () => pairs.every(isTogether)],
        [
          /Partition: (.+)/,
          (sides) =>
            pairs.every(
              (pair) =>
                isTogether(pair) === sides.split('|').some((side) => pair.every((id) => numbersIn(side).includes(id))),
            ),
        ],
        [/Link (cut|repaired): (.+)/, (what, links) => linksIn(links).every((link) => cuts[link] === (what === 'cut'))],
        [
          /Messages (.+) are (held|released)/,
          (where, what) => linksIn(where).every((link) => held[link] === (what === 'held')),
        ],
        [
          /The network (loses|duplicates) (?:no|([\d.]+)% of) messages(.*)/,
          (what, percent = '0', where) =>
            onEvery(where, ({ loss, duplication }) => (what === 'loses' ? loss : duplication) === +percent * 10_000),
        ],
        [
          /Messages(.*) take (.+?)(?: to (.+))?/,
          (where, min, max = min) =>
            onEvery(
              where,
              ({ latency }) =>
                [latency.min, latency.max].map(formatDuration).join().replaceAll('\u00a0', ' ') === `${min},${max}`,
            ),
        ],
        [/Delays(.*) have a long tail/, (where) => onEvery(where, ({ shape }) => shape === 'tail')],
        [
          /The rule “(.+)” is turned (off|back on)/,
          (name, state) =>
            keyNamed(ruleNames, name) && cluster.options.off.includes(keyNamed(ruleNames, name)!) === (state === 'off'),
        ],
        [
          /The option “(.+)” is turned (on|off)/,
          (name, state) =>
            keyNamed(booleanOptionNames, name) &&
            Boolean(options[keyNamed(booleanOptionNames, name)!]) === (state === 'on'),
        ],
        [/AppendEntries now carries at most (\d+) entr(?:y|ies)/, (count) => options.batchMax === +count],
        [
          /Servers now take a snapshot after every (?:entry|(\d+) entries)/,
          (count = '1') => options.snapshotEvery === +count,
        ],
        [/The priorities are now (.+)/, (list) => `${options.priorities}` === `${list.match(/\d+(?= for)/g)}`],
        [/S(\d) starts up/, (id) => hosts.length === +id],
        [
          /((?:S\d\+?)+) is (down|paused)/,
          (ids, status) =>
            numbersIn(ids).every((id) => hosts[id - 1].status === (status === 'down' ? 'crashed' : status)),
        ],
        [
          /S(\d) is (?:the|a) (leader|candidate)(?: in term (\d+))?/,
          (id, role, term) => viewOf(id).role === role && (!term || viewOf(id).term === +term),
        ],
        [/(.+) ha(?:s|ve) no entries/, (ids) => numbersIn(ids).every((id) => viewOf(id).log.index === 0)],
        [
          /(.+) ha(?:s|ve) entries up to (.+) \(term (\d+)\)/,
          (ids, named, term) =>
            (ids === 'Every server' ? hosts.map(({ id }) => id) : numbersIn(ids))
              .map(viewOf)
              .every(({ log }) => namesEntries(named, log, log.index, log.index) && log.term === +term),
        ],
        [
          /(.+) ha(?:s|ve) a snapshot up to #(\d+)/,
          (ids, index) => numbersIn(ids).every((id) => viewOf(id).base === +index),
        ],
      ],
      sentence,
    );
  for (const { name, servers } of network.sites ?? []) text = text.replaceAll(name, `S${servers.join('+S')}`);
  return text.replace(/\.$/, '').split('. ').every(isTrue);
}
