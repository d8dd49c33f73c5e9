/**
 * Runs of non-Raft protocols as text for a URL: the version, the protocol's index in PROTOCOL_IDS, the run as JSON
 * without default values, and the checksum that ends all versions. Version 5 has bookmarks, version 4 has none,
 * and version 8 also says where each action comes from.
 */

import { isAsUpgraded, upgradeRun } from '../../upgrade/runs';
import { forAudience, hasSpeakerNotes } from '../share/for-audience';
import { runLinkErrorMessage } from '../share/link-errors';
import { withOnlySpeakerNotes } from '../share/note-lines';
import { RUN_LIMITS } from '../share/run-limits';
import { decodeRun as decodeRaftRun, encodeRun as encodeRaftRun } from '../share/run-link';
import { crc16, fromBase64Url, fromUtf8, toBase64Url, toUtf8 } from '../share/text-encoding';
import type { AnyRun, Run } from '../sim';
import { errorResult, isRecord, okResult, parseJson, type Result } from '../utils';
import type { NonRaftRunConfig } from './default-config';
import { NON_RAFT_LINK_VERSIONS, protocolInLink } from './detect-protocol';
import { defaultNonRaftRunConfig, type ProtocolId } from './protocol-definition';
import { PROTOCOL_IDS } from './protocol-registry';
import { validateNonRaftRun } from './validate-run';

function encodeOther(run: AnyRun): string {
  const { protocol, seed, config, actions, bookmarks } = run;
  const usual = defaultNonRaftRunConfig(config.servers);
  const unusual = Object.fromEntries(
    Object.entries(config).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(usual[name as keyof NonRaftRunConfig]),
    ),
  );
  const hasMoves = !isAsUpgraded(run);
  const timed = actions.map(({ at, action, ...marks }) =>
    hasMoves && (marks.by || marks.joins) ? [at, action, marks] : [at, action],
  );
  const fields = [seed, config.servers, unusual, timed];
  const json = JSON.stringify(bookmarks === undefined ? fields : [...fields, bookmarks]);
  const version = NON_RAFT_LINK_VERSIONS[hasMoves ? 'withMoves' : bookmarks === undefined ? 'plain' : 'marked'];
  const bytes = [version, PROTOCOL_IDS.indexOf(protocol as ProtocolId), ...toUtf8(json)];
  const sum = crc16(bytes);
  return toBase64Url([...bytes, sum >> 8, sum & 0xff]);
}

type RunFields = Parameters<typeof validateNonRaftRun>[0];

function readOther(text: string): Result<RunFields> {
  if (text.length > RUN_LIMITS.link) return errorResult(runLinkErrorMessage('tooLong'));
  const bytes = fromBase64Url(text);
  if (bytes === null) return errorResult(runLinkErrorMessage('damaged'));
  const sum = bytes.splice(-2);
  if (bytes.length < 3 || crc16(bytes) !== sum[0] * 256 + sum[1]) return errorResult(runLinkErrorMessage('damaged'));
  const protocol = PROTOCOL_IDS[bytes[1]];
  if (!Object.values(NON_RAFT_LINK_VERSIONS).includes(bytes[0]) || protocol === undefined)
    return errorResult(runLinkErrorMessage('newer'));
  const json = fromUtf8(bytes.slice(2));
  const fields = parseJson(json ?? '');
  if (!Array.isArray(fields) || protocol === 'raft') return errorResult(runLinkErrorMessage('damaged'));
  const [seed, servers, unusual, actions, bookmarks] = fields;
  if (!isRecord(unusual) || !Array.isArray(actions)) return errorResult(runLinkErrorMessage('damaged'));
  const config = { ...defaultNonRaftRunConfig(Number(servers)), ...unusual, servers };
  const timed = actions.map((pair) => ({ ...pair?.[2], at: pair?.[0], action: pair?.[1] }));
  const marks = bookmarks === undefined ? {} : { bookmarks };
  return okResult({ version: 1, protocol, seed, config, actions: timed, ...marks });
}

function decodeOther(text: string): Result<AnyRun> {
  const fields = readOther(text);
  const run = fields.ok ? validateNonRaftRun(fields.value) : fields;
  const hasMoves = fromBase64Url(text.slice(0, 4))?.[0] === NON_RAFT_LINK_VERSIONS.withMoves;
  return run.ok && !hasMoves ? okResult(upgradeRun(run.value)) : run;
}

/** Encodes a run of any protocol for a link, using the shortest format version that can hold it. */
export const encodeAnyRun = (run: AnyRun): string =>
  run.protocol === undefined ? encodeRaftRun(run as Run) : encodeOther(run);

/** Decodes a run of any protocol, which must already be loaded. Never throws. */
export const decodeAnyRun = (text: string): Result<AnyRun> =>
  protocolInLink(text) === null ? decodeRaftRun(text) : decodeOther(text);

/** Validates as much of a link as is possible before its protocol is loaded. Never throws. */
export const checkRunLink = (text: string): Result<Pick<RunFields, 'bookmarks'>> =>
  protocolInLink(text) === null ? decodeRaftRun(text) : readOther(text);

/** Removes the speaker notes from a link so that it can be published. Its bookmarks keep their names and captions. */
export function linkWithoutSpeakerNotes(text: string): string {
  const read = checkRunLink(text);
  return read.ok && hasSpeakerNotes(read.value) ? encodeAnyRun(forAudience(read.value) as AnyRun) : text;
}

/** Removes the comments and marking guides from a link that's published with its speaker notes. */
export function linkWithOnlySpeakerNotes(link: string): string {
  const read = checkRunLink(link);
  const run = read.ok ? (read.value as AnyRun) : null;
  if (run?.text === undefined) return link;
  const text = withOnlySpeakerNotes(run.text);
  return text === run.text ? link : encodeAnyRun({ ...run, text });
}
