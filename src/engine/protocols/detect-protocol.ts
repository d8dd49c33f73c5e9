/** Finds the protocol that a text is about, so that it can be loaded before the text is read. */
import { fromBase64Url } from '../share/text-encoding';
import { PROTOCOL_IDS } from './protocol-registry';

/** The link versions for runs of other protocols than Raft, without and with bookmarks. */
export const NON_RAFT_LINK_VERSIONS = { plain: 4, marked: 5 };

/** The protocol that a link names; null if it is Raft's, or damaged. */
export function protocolInLink(text: string): string | null {
  const [version, id] = fromBase64Url(text.slice(0, 4)) ?? [];
  return Object.values(NON_RAFT_LINK_VERSIONS).includes(version) ? (PROTOCOL_IDS[id] ?? null) : null;
}

/** The non-Raft protocol that an address, a link or a file names; null if there is none. */
export function detectProtocol(text: string): string | null {
  const head = text.slice(0, 10_000);
  const named =
    /(?:[#&]|^)(?:protocol=|scenario=(?=[\w-]+(?:\/|%2F)))([\w-]+)/i.exec(head) ??
    /^\uFEFF?\s*\{.*?"protocol":\s*"([\w-]+)"/s.exec(head);
  const run = /(?:[#&]|^)run=([\w-]+)/.exec(head);
  return named?.[1] ?? (run === null ? null : protocolInLink(run[1]));
}
