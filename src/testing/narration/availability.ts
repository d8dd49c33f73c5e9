/** Works out when a cluster was available and how long its writes took, without the trace's own record of them. */
import type { AvailabilityPeriod, WriteRecord } from '../../engine/trace/trace-types';
import { entriesOf, isBlocked, isMajority, type RunPast, type World } from './history';

export const passes = (world: World, from: number, to: number) =>
  from === to ||
  (!isBlocked(world, from, to) &&
    !world.held.includes(`${from}>${to}`) &&
    (world.links[`${from}>${to}`] ?? world.quality).loss !== 1_000_000);

export const isHung = ({ disks, writing, options }: World, id: number) =>
  Math.max(disks[id] ?? 0, writing[id] ?? 0) > 5_000_000 &&
  !(options.backgroundWrites && options.off.includes('ackBeforeFsync'));

export function leaderOf(world: World) {
  const running = world.servers.filter(({ id, status }) => status === 'up' && !isHung(world, id));
  return running
    .filter(({ id, role, currentTerm, configuration }) => {
      const wouldAccept = running.filter((one) => one.currentTerm <= currentTerm).map((one) => one.id);
      const answers = (other: number) => passes(world, id, other) && passes(world, other, id);
      return role === 'leader' && isMajority(configuration, (other) => wouldAccept.includes(other) && answers(other));
    })
    .sort((a, b) => a.currentTerm - b.currentTerm)
    .at(-1);
}

/** Looks at the cluster after every transition, whatever the transition was. */
export const availabilityOf = ({ steps, worlds }: RunPast): AvailabilityPeriod[] =>
  worlds
    .map(leaderOf)
    .map((one, i) => ({ from: steps[i - 1]?.at ?? 0, leader: one?.id ?? null, term: one?.currentTerm ?? 0 }))
    .filter(({ leader, term }, i, all) => leader !== all[i - 1]?.leader || term !== all[i - 1].term);

/** Each write that a leader accepted, with the first transition after which any server's commitIndex covered it. */
export const commitsOf = ({ steps }: RunPast): WriteRecord[] =>
  steps.flatMap(({ at, rules, after }) => {
    const entry = rules.includes('acceptCommand') ? after?.log : undefined;
    if (entry?.command.type !== 'client' || ['get', 'read'].includes(entry.command.operation.type)) return [];
    const { index, term } = entry;
    const step = steps.find(
      (one) =>
        one.at >= at &&
        one.after &&
        one.after.commitIndex >= index &&
        entriesOf(one.after.log).some((other) => other.index === index && other.term === term),
    );
    const ack = step?.flight?.packet;
    const by = ack && 'matchIndex' in ack && ack.term === term && ack.matchIndex >= index ? ack.from : null;
    return { index, term, appendedAt: at, commit: step ? { at: step.at, by } : null };
  });
