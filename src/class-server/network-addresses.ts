/** The addresses under which phones may reach this computer. */
import { networkInterfaces } from 'node:os';

/** Networks within this computer, which no phone reaches: of containers, virtual machines and tunnels. */
const VIRTUAL =
  /docker|podman|^br-|^veth|^virbr|^vmnet|vEthernet|VirtualBox|VMware|^utun|^tun|^tap|^wg|tailscale|zerotier/i;

/** The addresses of this computer in its networks: those that phones reach first, and private ones first of these. */
export function lanAddresses(networks = networkInterfaces()): string[] {
  const found = Object.entries(networks).flatMap(([name, all = []]) =>
    all
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address }) => ({ address, rank: (VIRTUAL.test(name) ? 0 : 2) + (isPrivateAddress(address) ? 1 : 0) })),
  );
  return found.sort((a, b) => b.rank - a.rank).map(({ address }) => address);
}

/** The ranges that routers keep within a network. */
export const isPrivateAddress = (address: string): boolean =>
  /^(?:10|127|192\.168|169\.254|172\.(?:1[6-9]|2\d|3[01]))\.|^localhost$/.test(address);

/** Polled, because operating systems have no portable event for a change of network. */
const POLL_INTERVAL_MS = 2000;

/** Calls `onChange` when the preferred address changes, as in a new Wi-Fi. Returns a function that stops watching. */
export function watchLanAddresses(onChange: (addresses: readonly string[]) => void, read = lanAddresses): () => void {
  let [best] = read();
  const timer = setInterval(() => {
    const addresses = read();
    if (addresses.length === 0 || addresses[0] === best) return;
    [best] = addresses;
    onChange(addresses);
  }, POLL_INTERVAL_MS);
  return () => clearInterval(timer);
}
