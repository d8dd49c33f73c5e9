/** Detects which protocol a link or file uses, so that the protocol can be loaded before parsing. */
import { fromBase64Url } from '../share/text-encoding';
import { PROTOCOL_IDS } from './protocol-registry';

/** The link format's versions for non-Raft runs, without and with bookmarks, and with marked moves. */
export const NON_RAFT_LINK_VERSIONS = { plain: 4, marked: 5, withMoves: 8 };

/** The protocol of an encoded run, or null if it's a Raft run or its first bytes name no known version and protocol. */
export function protocolInLink(text: string): string | null {
  const [version, id] = fromBase64Url(text.slice(0, 4)) ?? [];
  return Object.values(NON_RAFT_LINK_VERSIONS).includes(version) ? (PROTOCOL_IDS[id] ?? null) : null;
}

/** The protocol that a URL, link, or file names, or null if it names none, which is the usual case for Raft. */
export function detectProtocol(text: string): string | null {
  const head = text.slice(0, 10_000);
  const named =
    /(?:[#&]|^)(?:protocol=|scenario=(?=[\w-]+(?:\/|%2F)))([\w-]+)/i.exec(head) ??
    /^\s*\{.*?"protocol":\s*"([\w-]+)"/s.exec(head);
  const run = /(?:[#&]|^)run=([\w-]+)/.exec(head);
  return named?.[1] ?? (run === null ? null : protocolInLink(run[1]));
}
