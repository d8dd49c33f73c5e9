/** Texts for screen readers: the cluster in words, and announcements. */
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const screenReaderTexts = {
  /** The logs of the picture, as a table. */
  logs: {
    name: 'What each server stores',
    states: {
      open: 'not committed',
      unaware: 'committed, but this server doesn’t know yet',
      committed: 'committed',
      snapshot: 'snapshot',
      aborted: 'aborted',
    },
    cell: (parts: readonly string[]): string => parts.filter(Boolean).join(', '),
  },
  playing: 'Playing.',
  pausedAt: (time: number): string => `Paused at ${formatInstant(time)}.`,
  pausedWhen: (what: string): string => `Paused. ${what}`,
  /** `what` has no final period and doesn't have to name the server. `id` is 0 if no server is involved. */
  happened: (time: number, id: number, what: string): string =>
    `${formatInstant(time)}${id === 0 || what.includes(server(id)) ? '' : `, ${server(id)}`}: ${what}.`,
};
