/** Writes a run of a non-Raft protocol as protocol-trace/1, a JSON Lines format modeled on raft-trace/1. */
import { forAudience } from '../share/for-audience';
import { RUN_LIMITS } from '../share/run-limits';
import {
  type AnyProtocolTypes,
  type AnyRun,
  type AnyTransition,
  type ClientRequest,
  isServerToServerPacket,
  type Microseconds,
  type ServerHost,
  type TransitionEvent,
} from '../sim';
import { PartitionTraceWriter } from '../trace/export/export-network';
import { exportedServerId, type JsonFields } from '../trace/export/export-state';
import type { ProtocolKit } from '../trace/protocol-kit';
import { createTrace } from '../trace/trace-operations';
import type { NonRaftRunConfig } from './default-config';
import type { WriteRequest } from './protocol-definition';
import { encodeAnyRun } from './run-link';

/**
 * Writes the header, and returns a function that exports the trace up to a given time. `write` receives each line
 * without a line break.
 */
export function createProtocolTraceExporter(
  kit: ProtocolKit,
  run: AnyRun,
  write: (line: string) => void,
): (until: Microseconds) => void {
  const stateOf = (host: ServerHost<AnyProtocolTypes>): JsonFields => kit.stateOf?.(host) ?? {};
  const trace = createTrace(run);
  const cluster = kit.start(run);
  const network = new PartitionTraceWriter();
  const states = cluster.hosts.map((host) => textsOf(stateOf(host)));
  const put = (line: JsonFields) => write(JSON.stringify(line));
  const { options } = run.config as NonRaftRunConfig;
  const link = encodeAnyRun(forAudience(run));
  put({
    v: 'protocol-trace/1',
    kind: 'header',
    t: 0,
    protocol: kit.id,
    nodes: cluster.hosts.map(({ id }) => exportedServerId(id)),
    // The full initial state. Later lines hold only the fields that change.
    state: Object.fromEntries(cluster.hosts.map((host) => [exportedServerId(host.id), stateOf(host)])),
    seed: run.seed,
    // The page needs the run's link to open the file, but a link that's too long is left out.
    ...(link.length > RUN_LIMITS.link ? {} : { run: link }),
    ...(options.mode === null ? {} : { mode: options.mode }),
    ...(options.off.length === 0 ? {} : { off: options.off }),
  });

  /** The fields of the server's state that differ from the last ones written. */
  const changed = (host: ServerHost<AnyProtocolTypes>): JsonFields => {
    const fields = stateOf(host);
    const texts = textsOf(fields);
    const before = states[host.id - 1];
    states[host.id - 1] = texts;
    return Object.fromEntries(Object.entries(fields).filter(([name]) => texts[name] !== before[name]));
  };

  const tell = (transition: AnyTransition) => {
    const host = transition.server === null ? null : cluster.hosts[transition.server - 1];
    const t = transition.at / 1000;
    const first = firstLine(transition);
    if (first !== null) {
      const state = host === null ? {} : changed(host);
      const node = host === null ? {} : { node: exportedServerId(host.id) };
      put({ t, ...node, ...first, ...(Object.keys(state).length === 0 ? {} : { state }) });
    }
    if (transition.action !== null) for (const line of network.changes(cluster)) put({ t, ...line });
    for (const event of transition.events) {
      const line = eventLine(kit, event, host);
      if (line !== null) put({ t, ...line });
    }
  };
  return (until) => trace.source.advance(cluster, until, tell);
}

const textsOf = (fields: JsonFields): Record<string, string> =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, JSON.stringify(value)]));

/** The line that describes the transition itself, or null if the lines for its events are enough. */
function firstLine({ kind, flight, action, before, after }: AnyTransition): JsonFields | null {
  switch (kind) {
    case 'electionTimeout':
      return { kind: 'timeout' };
    case 'heartbeatTimeout':
      return { kind: 'tick' };
    case 'deliver': {
      if (flight === null || flight.packet.type === 'ClientResponse') return null;
      const { packet } = flight;
      return isServerToServerPacket(packet)
        ? { kind: 'recv', id: packet.id }
        : {
            kind: 'clientRequest',
            client: `C${(packet as ClientRequest).from}`,
            cmd: (packet as ClientRequest).command,
          };
    }
    case 'action': {
      const type = action?.type ?? '';
      const isStatus = before !== null && before.status !== after?.status;
      return isStatus ? { kind: type } : { kind: 'note', action };
    }
    default:
      return null;
  }
}

function eventLine(
  kit: ProtocolKit,
  event: TransitionEvent<AnyProtocolTypes>,
  host: ServerHost<AnyProtocolTypes> | null,
): JsonFields | null {
  const node = host === null ? {} : { node: exportedServerId(host.id) };
  switch (event.type) {
    case 'send': {
      const { packet } = event.flight;
      if (!isServerToServerPacket(packet)) return null;
      const { from, to, ...fields } = packet;
      return {
        node: exportedServerId(from),
        kind: 'send',
        msg: { ...fields, ...kit.exportedFieldsOf?.(packet), from: exportedServerId(from), to: exportedServerId(to) },
      };
    }
    case 'lose':
      return isServerToServerPacket(event.flight.packet)
        ? { kind: 'drop', id: event.flight.packet.id, reason: event.reason }
        : null;
    case 'duplicate':
      return { kind: 'duplicate', id: event.flight.packet.id };
    case 'persist':
      return { ...node, kind: 'persist' };
    case 'decide':
      return { ...node, kind: 'decide', id: event.id, value: event.value };
    case 'invoke': {
      const { client, serial, operation } = event;
      const { type: f, key, value } = operation as WriteRequest;
      return { kind: 'clientInvoke', client: `C${client}`, op: serial, f, key, value };
    }
    case 'return': {
      const status = event.status === 'unknown' ? 'info' : event.status;
      return { kind: 'clientReturn', client: `C${event.client}`, op: event.serial, status };
    }
    default:
      return null;
  }
}
