import { describe, expect, test } from 'vitest';
import { chaosProtocolRun, faultFreeProtocolRun } from '../../lab/random-protocol-runs';
import { type AnyRun, SECOND } from '../sim';
import { clusterAt, createTrace } from '../trace/trace-operations';
import { createProtocolTraceExporter } from './export-trace';
import { protocolKitOf } from './kit-registry';
import type { NonRaftProtocolId } from './protocol-definition';
import { NON_RAFT_PROTOCOL_IDS } from './protocol-registry';

interface Line {
  readonly t: number;
  readonly kind: string;
  readonly v?: string;
  readonly protocol?: string;
  readonly node?: string;
  readonly id?: string;
  readonly value?: string;
  readonly msg?: { readonly chosen?: readonly object[] };
  readonly status?: string;
  readonly state?: Readonly<Record<string, unknown>>;
}

function linesOf(run: AnyRun): Line[] {
  const lines: Line[] = [];
  createProtocolTraceExporter(protocolKitOf(run), run, (line) => lines.push(JSON.parse(line)))(5 * SECOND);
  return lines;
}

test('Paxos exports a chosen value without the ballot that colors it', () => {
  const chosen = linesOf(chaosProtocolRun('paxos', 7, 5, 5 * SECOND)).flatMap(({ msg }) => msg?.chosen ?? []);
  expect([...new Set(chosen.map((one) => Object.keys(one).join()))]).toEqual(['slot,value']);
});

describe.each(NON_RAFT_PROTOCOL_IDS)('the trace of %s', (id: NonRaftProtocolId) => {
  test('names its format and protocol first', () => {
    const [header] = linesOf(faultFreeProtocolRun(id, 7, 3));
    expect(header).toMatchObject({ v: 'protocol-trace/1', kind: 'header', protocol: id, nodes: ['S1', 'S2', 'S3'] });
  });

  test('tells the state of every server from the first line on', () => {
    const run = chaosProtocolRun(id, 7, 5, 5 * SECOND);
    const [header, ...lines] = linesOf(run);
    const states = new Map(Object.entries(header.state ?? {}));
    for (const { node = '', state = {} } of lines) states.set(node, { ...Object(states.get(node)), ...state });
    states.delete('');
    const { hosts } = clusterAt(createTrace(run), 5 * SECOND);
    const { stateOf } = protocolKitOf(run);
    expect(Object.fromEntries(states)).toEqual(
      Object.fromEntries(hosts.map((host) => [`S${host.id}`, stateOf?.(host)])),
    );
  });

  // Naive replication is skipped: it exists to show servers that disagree.
  test.skipIf(id === 'copying')('has a line whenever a server learns a decision, and all servers agree', () => {
    const lines = linesOf(chaosProtocolRun(id, 7, 5, 5 * SECOND));
    const decided = lines.filter(({ kind }) => kind === 'decide');
    expect(new Set(decided.map(({ node }) => node)).size).toBe(5);
    const values = new Map<string, string>();
    for (const { id: what = '', value = '' } of decided)
      expect(values.set(what, values.get(what) ?? value).get(what)).toBe(value);
    expect(lines.map(({ t }) => t)).toEqual(lines.map(({ t }) => t).toSorted((a, b) => a - b));
  });

  test('says what clients asked for and were told', () => {
    const lines = linesOf(faultFreeProtocolRun(id, 7, 5));
    const asked = lines.filter(({ kind }) => kind === 'clientInvoke').length;
    const told = lines.filter(({ kind, status }) => kind === 'clientReturn' && status !== 'info').length;
    expect(asked).toBeGreaterThan(40);
    // Two clients may still be waiting at the end.
    expect(told).toBeGreaterThanOrEqual(asked - 2);
  });
});
