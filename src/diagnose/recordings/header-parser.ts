/** Parses a recording's first line, which lists the servers, the voters, and their initial states. */

import type { Microseconds } from '../../engine/sim';
import { isRecord } from '../../engine/utils';
import type { JsonFieldReader, JsonObject } from './json-field-reader';
import { MAX_RECORDED_SERVERS, type NodeIdRegistry } from './node-id-registry';
import type { RecordingFeatures } from './recording';

export interface RecordingHeader {
  readonly voters: number;
  readonly features: RecordingFeatures;
  readonly electionTimeout: { readonly min: Microseconds; readonly max: Microseconds } | null;
  /** The header's time in milliseconds, as written in the file. */
  readonly t: number;
  /** The initial states by server name. They're parsed once all the names are known. */
  readonly initial: JsonObject;
}

/** Parses the header and registers its nodes. Voters get the lowest IDs, and otherwise the order is preserved. */
export function parseRecordingHeader(
  line: JsonObject,
  reader: JsonFieldReader,
  names: NodeIdRegistry,
): RecordingHeader {
  if (line.v !== 'raft-trace/1') reader.refuse('v', { type: 'version' }, line.v);
  if (line.kind !== 'header') reader.refuse('kind', { type: 'header' }, line.kind);
  const nodes = reader.names(line.nodes, 'nodes', 1, MAX_RECORDED_SERVERS);
  const voters = line.voters === undefined ? nodes : reader.names(line.voters, 'voters', 1, nodes.length);
  for (const [i, voter] of voters.entries()) {
    if (!nodes.includes(voter)) reader.refuse(`voters[${i}]`, { type: 'node', values: nodes }, voter);
  }
  for (const node of [
    ...nodes.filter((one) => voters.includes(one)),
    ...nodes.filter((one) => !voters.includes(one)),
  ]) {
    names.add(node);
  }
  return {
    voters: voters.length,
    features: featuresOf(line.features, reader),
    electionTimeout: timeoutOf(line.electionTimeout, reader),
    t: line.t === undefined ? 0 : reader.number(line.t, 't'),
    initial: line.initial === undefined || line.initial === null ? {} : reader.object(line.initial, 'initial'),
  };
}

function featuresOf(value: unknown, reader: JsonFieldReader): RecordingFeatures {
  const features = value === undefined || value === null ? {} : reader.object(value, 'features');
  const has = (name: string) => {
    const feature = isRecord(features) ? features[name] : undefined;
    return feature === undefined ? false : reader.boolean(feature, `features.${name}`);
  };
  return { autoPersist: has('autoPersist'), preVote: has('preVote'), stickyLeader: has('stickyLeader') };
}

function timeoutOf(value: unknown, reader: JsonFieldReader): RecordingHeader['electionTimeout'] {
  if (value === undefined || value === null) return null;
  const { min, max } = reader.object(value, 'electionTimeout');
  const [low, high] = [reader.number(min, 'electionTimeout.min'), reader.number(max, 'electionTimeout.max')];
  return { min: Math.round(low * 1000), max: Math.round(Math.max(low, high) * 1000) };
}
