/** The safety checks of Paxos. */

import type { ServerId } from '../../cluster-model';
import { createProofStep, type ProofStep } from '../../invariants/safety-property';
import type { SimulatedCluster, Transition } from '../../sim';
import { createAgreementCheck, decideEventsOf, type ProtocolSafetyCheck } from '../protocol-definition';
import { chosenValuesFrom, formatSlotValue, type PaxosTypes } from './server';

export const createPaxosChecks = (): readonly ProtocolSafetyCheck<PaxosTypes>[] => [oneValue(), validity(), majority()];

/** A value is chosen as soon as a majority has accepted it with the same ballot, even if no server learns of it. */
function oneValue(): ProtocolSafetyCheck<PaxosTypes> {
  const learned = createAgreementCheck<PaxosTypes>((slot) => `Slot ${slot}`);
  /** For each slot, the proposals that had a majority. */
  const chosen = new Map<number, readonly ProofStep[]>();
  /** The servers that have accepted each proposal. */
  const accepted = new Map<string, Set<ServerId>>();
  const count = (transition: Transition<PaxosTypes>, { hosts }: SimulatedCluster<PaxosTypes>, server: ServerId) => {
    for (const { slot, ballot, value } of hosts[server - 1].durable.accepted) {
      const text = formatSlotValue(value);
      const before = chosen.get(slot) ?? [];
      if (before.some((step) => step.value === text)) continue;
      const proposal = `${slot} ${ballot} ${text}`;
      const acceptors = (accepted.get(proposal) ?? new Set<ServerId>()).add(server);
      accepted.set(proposal, acceptors);
      if (acceptors.size * 2 <= hosts.length) continue;
      chosen.set(slot, [...before, createProofStep('chosen', transition, { server, value: text })]);
      accepted.delete(proposal);
    }
  };
  return {
    id: learned.id,
    check(transition, cluster) {
      const { server, events } = transition;
      if (server !== null && events.some(({ type }) => type === 'persist')) count(transition, cluster, server);
      const disagreement = learned.check(transition, cluster);
      if (disagreement !== null) return disagreement;
      for (const { id, value } of decideEventsOf(transition)) {
        const step = chosen.get(Number(id))?.find((other) => other.value !== value);
        if (step === undefined) continue;
        return {
          text: `Slot ${id}: ${step.value || 'nothing'} for a majority, ${value || 'nothing'} for S${server}.`,
          step,
        };
      }
      return null;
    },
  };
}

/** Checks that every chosen value is a no-op or was requested by a client. */
function validity(): ProtocolSafetyCheck<PaxosTypes> {
  const asked = new Set(['']);
  return {
    id: 'validity',
    check(transition) {
      for (const event of transition.events) {
        if (event.type === 'invoke') asked.add(`${event.operation.key}=${event.operation.value}`);
      }
      const foreign = decideEventsOf(transition).find(({ value }) => !asked.has(value));
      return foreign === undefined ? null : `Slot ${foreign.id}: nobody had asked for ${foreign.value}.`;
    },
  };
}

/** Checks that a value that a server believes is chosen is on the disks of a majority. */
function majority(): ProtocolSafetyCheck<PaxosTypes> {
  return {
    id: 'majority',
    check(transition, cluster) {
      for (const { id, value } of decideEventsOf(transition)) {
        const holders = holdersOf(cluster, Number(id), value);
        if (holders.length * 2 > cluster.hosts.length) continue;
        return `Slot ${id}: S${transition.server} takes ${value || 'nothing'} for chosen, but ${holders.length} of ${cluster.hosts.length} servers have it.`;
      }
      return null;
    },
  };
}

/** The servers whose disks have the value in the slot. */
function holdersOf({ hosts }: SimulatedCluster<PaxosTypes>, slot: number, value: string): ServerId[] {
  return hosts
    .filter(({ durable: { accepted, early, chosen } }) => {
      const [known] = chosenValuesFrom(chosen, slot);
      const held = known ?? [...early, ...accepted].find((one) => one.slot === slot);
      return held !== undefined && formatSlotValue(held.value) === value;
    })
    .map(({ id }) => id);
}
