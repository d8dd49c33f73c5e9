/** The main buttons of live figures and embeds. */
export const clusterActionTexts = {
  write: 'Send a write',
  writeTo: (server: string): string => `Send a write to ${server}`,
  crashLeader: 'Crash the leader',
  crash: (server: string): string => `Crash ${server}`,
  restart: (server: string): string => `Restart ${server}`,
  partition: 'Partition the network',
  heal: 'Heal the network',
};
