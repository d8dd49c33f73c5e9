import { serverName } from '../../server-display-names';
import { messageNames } from './message-names';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** A server's name, such as "S3". */
const server = serverName;

// The locale is fixed, so that a picture reads the same for every reader.
const AND = new Intl.ListFormat('en-US');
const OR = new Intl.ListFormat('en-US', { type: 'disjunction' });

const list = (items: readonly string[]): string => AND.format(items);

/** Joins alternatives with "or". */
export const anyOf = (items: readonly string[]): string => OR.format(items);

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

export const commonPhrases = {
  server,
  servers: (ids: readonly number[]): string => list(ids.map(server)),
  list,
  /** Joins related items, such as a name and its state. */
  parts: (items: readonly string[]): string => items.join(', '),
  /** Joins a label and its value. */
  labeled: (label: string, value: string): string => `${label}: ${value}`,
  /** Formats a question, followed by its choices. */
  asked: (label: string, choices: readonly string[]): string => `${label}? ${choices.join(' · ')}`,
  /** Spells out small numbers, and uses digits for the rest. */
  number: (n: number): string => NUMBERS[n] ?? String(n),
  term: (term: number): string => `term ${term}`,
  client: (id: number): string => `client ${id}`,
  /** "three of five". */
  share: (count: number, all: number): string => `${NUMBERS[count] ?? count} of ${NUMBERS[all] ?? all}`,
  /** "entry 5", "entries 5 to 7". */
  entries: (from: number, to: number): string => (from === to ? `entry ${to}` : `entries ${from} to ${to}`),
  capital,
  role: { follower: 'follower', precandidate: 'pre-candidate', candidate: 'candidate', leader: 'leader' },
  message: messageNames,
  heartbeat: 'heartbeat',
};
