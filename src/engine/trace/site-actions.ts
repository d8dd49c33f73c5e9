import type { Site } from '../sim';
import type { Frame } from './frame-types';

/** The actions that crash what's left of a site, or restart it if all of its servers are down. */
export function crashOrRestartSite({ servers }: Frame, site: Site) {
  const running = site.servers.filter((id) => servers[id - 1].status !== 'crashed');
  const type: 'crash' | 'restart' = running.length > 0 ? 'crash' : 'restart';
  return (running.length > 0 ? running : site.servers).map((server) => ({ type, server }));
}
