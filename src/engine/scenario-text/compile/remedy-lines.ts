import type { Remedy } from '../scenario-errors';

export function englishLineOf({ type, servers }: Remedy): string {
  const names = servers.join(' ');
  return {
    down: `restart ${names}`,
    paused: `resume ${names}`,
    isolated: `rejoin ${names}`,
    cutOff: 'heal',
    removed: `add ${names}`,
    elect: `elect ${names}`,
    stand: `${names} times out, only to nobody`,
    write: `write 1 entry at ${names}`,
    deliver: `go on until ${names} hears`,
  }[type];
}
