/** What the page says while a chapter plays from one step to the next. */
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

export const chapterReaderTexts = {
  between: {
    asks: (id: number) => `${server(id)} has run out of patience. It asks the others for their votes.`,
    answers: (id: number) => `The answers are on their way to ${server(id)}.`,
    rivals: (ids: readonly number[]) => `${servers(ids)} are both asking for votes.`,
    tie: () => 'Nobody has enough votes. Whoever runs out of patience first will try again.',
    leads: (id: number) => `${server(id)} tells the others that it leads now.`,
    copies: (id: number) => `${server(id)} sends copies to the others.`,
    stored: (id: number) => `Those who have stored it tell ${server(id)}.`,
    refused: (id: number) => `A refusal is on its way to ${server(id)}.`,
    snapshot: (id: number) => `${server(id)} sends its snapshot.`,
    apart: (id: number) => `${server(id)} still leads, but not everybody hears it.`,
    silence: () => 'Nobody leads. Everybody is waiting for a sign of life.',
  },
};
