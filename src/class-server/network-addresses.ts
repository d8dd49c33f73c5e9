/** Finds the addresses at which phones can reach this computer. */
import { networkInterfaces } from 'node:os';

/** Matches the interfaces of containers, virtual machines, and tunnels, which phones can't reach. */
const VIRTUAL =
  /docker|podman|^br-|^veth|^virbr|^vmnet|vEthernet|VirtualBox|VMware|^utun|^tun|^tap|^wg|tailscale|zerotier/i;

/**
 * This computer's IPv4 addresses other than loopback, best first. Physical networks come before virtual ones, and then
 * private before public.
 */
export function lanAddresses(networks = networkInterfaces()): string[] {
  const found = Object.entries(networks).flatMap(([name, all = []]) =>
    all
      .filter(({ family, internal }) => family === 'IPv4' && !internal)
      .map(({ address }) => ({ address, rank: (VIRTUAL.test(name) ? 0 : 2) + (isPrivateAddress(address) ? 1 : 0) })),
  );
  return found.sort((a, b) => b.rank - a.rank).map(({ address }) => address);
}

/** Whether an address is `localhost`, or is in a private, link-local, or loopback IPv4 range. */
export const isPrivateAddress = (address: string): boolean =>
  /^(?:10|127|192\.168|169\.254|172\.(?:1[6-9]|2\d|3[01]))\.|^localhost$/.test(address);

/** How often to poll, because operating systems have no portable event for a network change. */
const POLL_INTERVAL_MS = 2000;

/**
 * Calls `onChange` when the preferred address changes, such as on a new Wi-Fi network. Returns a function that stops
 * watching.
 */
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
