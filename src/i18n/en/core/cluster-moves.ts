/** What a reader can do to a cluster, in the same words on every page. */
import { serverName } from '../../server-display-names';

/** A server, the name of a site, or nothing. */
type Target = number | string | null;

const naming =
  (verb: string, alone = verb) =>
  (target: Target = null): string =>
    target === null ? alone : `${verb} ${typeof target === 'number' ? serverName(target) : target}`;

export const clusterMoveTexts = {
  labels: {
    crash: naming('Crash'),
    restart: naming('Restart'),
    partition: naming('Partition'),
    heal: naming('Heal'),
    write: naming('Write to', 'Write'),
    resume: naming('Resume'),
    expireTimer: (): string => 'Time out',
    isolate: naming('Isolate'),
    rejoin: naming('Reconnect'),
    cut: naming('Cut the link to'),
    repair: naming('Repair the link to'),
    addServer: (): string => 'Add a server',
    transfer: (): string => 'Make leader',
    wipe: (): string => 'Wipe disk',
  },
  inFull: { partition: 'Partition the network', heal: 'Heal the network' },
  /** The values that Write stores in a cluster that holds words. */
  words: ['tea', 'milk', 'jam', 'cake', 'rice', 'egg', 'pie', 'soup', 'fig', 'nut', 'corn', 'kiwi'],
};
