/** The safety checks of Zab. */
import type { ServerId } from '../../cluster-model';
import { createAgreementCheck, type ProtocolSafetyCheck } from '../protocol-definition';
import { epochOf, formatZxid, type ZabTransaction, type ZabTypes, type Zxid, zxidCounterOf } from './server';

export const createZabChecks = (): readonly ProtocolSafetyCheck<ZabTypes>[] => [
  createAgreementCheck((zxid) => `Transaction ${zxid}`),
  totalOrder(),
  primaryOrder(),
  confirmed(),
];

/** The transactions that a server delivered in this transition, in order. */
function deliveredNow(before: ZabTransaction | null, after: ZabTransaction | null): ZabTransaction[] {
  const found: ZabTransaction[] = [];
  for (let one = after; one !== null && one.index > (before?.index ?? 0); one = one.previous) found.push(one);
  return found.reverse();
}

/** Checks that all servers deliver the same transactions in the same order. */
function totalOrder(): ProtocolSafetyCheck<ZabTypes> {
  const first: { readonly server: ServerId | null; readonly zxid: Zxid }[] = [];
  return {
    id: 'totalOrder',
    check({ server, before, after }) {
      if (before === null || after === null || before.delivered === after.delivered) return null;
      for (const { index, zxid } of deliveredNow(before.delivered, after.delivered)) {
        first[index] ??= { server, zxid };
        if (first[index].zxid !== zxid) {
          const decision = formatZxid(first[index].zxid);
          return {
            text: `Delivery ${index}: ${decision} at S${first[index].server}, ${formatZxid(zxid)} at S${server}.`,
            decision,
          };
        }
      }
      return null;
    },
  };
}

/** Checks that a leader's transactions are delivered in the order in which it proposed them, without gaps. */
function primaryOrder(): ProtocolSafetyCheck<ZabTypes> {
  return {
    id: 'primaryOrder',
    check({ server, before, after }) {
      if (before === null || after === null || before.delivered === after.delivered) return null;
      for (const { zxid, previous } of deliveredNow(before.delivered, after.delivered)) {
        const isNext = previous !== null && zxid === previous.zxid + 1;
        const isFirst = zxidCounterOf(zxid) === 1 && epochOf(zxid) > epochOf(previous?.zxid ?? 0);
        if (isNext || isFirst) continue;
        return `S${server} delivered ${formatZxid(zxid)} after ${formatZxid(previous?.zxid ?? 0)}.`;
      }
      return null;
    },
  };
}

/**
 * Checks that a new leader has everything that was delivered in earlier epochs. The paper calls this primary integrity.
 */
function confirmed(): ProtocolSafetyCheck<ZabTypes> {
  /** The last delivered transaction of each epoch. */
  const last = new Map<number, ZabTransaction>();
  return {
    id: 'confirmed',
    check({ server, before, after, rules }, { hosts }) {
      if (server === null || before === null || after === null) return null;
      if (rules.includes('activate')) {
        const { epoch, history } = hosts[server - 1].server;
        const held = new Set(deliveredNow(null, history).map(({ zxid }) => zxid));
        // An epoch may begin late, when the other servers have already moved on to the next one.
        const lost = [...last.values()].find(({ zxid }) => epochOf(zxid) < epoch && !held.has(zxid));
        if (lost !== undefined) {
          const decision = formatZxid(lost.zxid);
          const text = `S${server} begins epoch ${epoch} without ${decision}, which was delivered.`;
          return { text, decision, role: 'ledWithout' };
        }
      }
      for (const one of deliveredNow(before.delivered, after.delivered)) {
        if (one.zxid > (last.get(epochOf(one.zxid))?.zxid ?? 0)) last.set(epochOf(one.zxid), one);
      }
      return null;
    },
  };
}
