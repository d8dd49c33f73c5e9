/** What a server can be called. */
import { RUN_LIMITS } from '../../share/run-limits';
import { ALL_SERVERS } from './site-names';

const ONE_WORD = /^\p{L}(?:[\p{L}\p{M}\p{N}_.-]*[\p{L}\p{M}\p{N}_])?$/u;
/** Words that other lines use around a server's name, or that show a line to be a sentence. */
const KEYWORD =
  /^(?:and|are|at|between|by|client|entry|for|from|in|is|nobody|not|of|off|only|the|to|until|(?:some|any)(?:body|one)|客户端|无)$/i;

/** Why no server can have this name, if there's a reason. */
export function faultInServerName(name: string): 'notOneWord' | 'tooLong' | 'keyword' | undefined {
  if (!ONE_WORD.test(name)) return 'notOneWord';
  if (name.length > RUN_LIMITS.name) return 'tooLong';
  return KEYWORD.test(name) || ALL_SERVERS.test(name) ? 'keyword' : undefined;
}

/** Matches a word that's unlikely to be anything but a name. */
export const LIKE_A_NAME = /^(?:\p{Lu}\p{L}*|\p{L}+[_-]?\d+|\p{L})$/u;
