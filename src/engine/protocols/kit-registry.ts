/** The kits of the protocols that have been loaded. Raft is always available, and the others load on demand. */
import type { AnyRun } from '../sim';
import type { ProtocolKit } from '../trace/protocol-kit';
import { DEFAULT_PROTOCOL } from './default-protocol';
import { NON_RAFT_PROTOCOL_LOADERS } from './protocol-registry';
import { RAFT_KIT } from './raft';

const KITS = new Map<string, ProtocolKit>([[DEFAULT_PROTOCOL, RAFT_KIT]]);

export const protocolIdOf = ({ protocol = DEFAULT_PROTOCOL }: Pick<AnyRun, 'protocol'>): string => protocol;

/** The kit with this ID, or null if it doesn't exist or isn't loaded. */
export const findProtocolKit = (id: string): ProtocolKit | null => KITS.get(id) ?? null;

/** The kit for a run's protocol, which must already be loaded. */
export function protocolKitOf(run: Pick<AnyRun, 'protocol'>): ProtocolKit {
  const id = protocolIdOf(run);
  const kit = KITS.get(id);
  if (kit === undefined) throw new Error(`The protocol ${id} is not loaded.`);
  return kit;
}

export function registerProtocolKit(kit: unknown): void {
  const { id } = kit as ProtocolKit;
  KITS.set(id, kit as ProtocolKit);
}

/** Loads a protocol. Returns false if there's no protocol with this ID. */
export async function loadProtocol(id: string): Promise<boolean> {
  if (KITS.has(id)) return true;
  if (!Object.hasOwn(NON_RAFT_PROTOCOL_LOADERS, id)) return false;
  registerProtocolKit((await NON_RAFT_PROTOCOL_LOADERS[id as keyof typeof NON_RAFT_PROTOCOL_LOADERS]()).PROTOCOL_KIT);
  return true;
}

/** Loads all protocols, for programs that do not know yet which one they need. */
export async function loadAllProtocols(): Promise<void> {
  await Promise.all(Object.keys(NON_RAFT_PROTOCOL_LOADERS).map(loadProtocol));
}
