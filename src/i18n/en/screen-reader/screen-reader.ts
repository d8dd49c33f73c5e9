/** What screen readers hear when playback starts, stops, or steps. */
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

export const screenReaderTexts = {
  playing: 'Playing.',
  pausedAt: (time: number): string => `Paused at ${formatInstant(time)}.`,
  pausedWhen: (what: string): string => `Paused. ${what}`,
  /** `what` has no final period and doesn't have to name the server. `id` is 0 if no server is involved. */
  happened: (time: number, id: number, what: string): string =>
    `${formatInstant(time)}${id === 0 || what.includes(server(id)) ? '' : `, ${server(id)}`}: ${what}.`,
};
