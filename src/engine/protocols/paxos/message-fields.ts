/** The fields of Paxos's messages. A ballot is called a proposal number, as in "Paxos Made Simple". */
import type { MessageField } from '../../trace/protocol-kit';
import { formatList, formatWrite, messageFields } from '../message-fields';
import type { PaxosMessage, PaxosProposal, SlotValue } from './server';

const formatValue = (value: SlotValue): string => (value === null ? 'no-op' : formatWrite(value.operation));
const formatProposal = ({ slot, value }: PaxosProposal): string => `${slot}: ${formatValue(value)}`;

export const paxosMessageFields = (message: PaxosMessage): readonly MessageField[] =>
  messageFields({ 'proposal number': 'ballot' in message ? String(message.ballot) : undefined, ...ownFields(message) });

function ownFields(message: PaxosMessage) {
  switch (message.type) {
    case 'Prepare':
      return { 'from slot': message.first };
    case 'Promise':
      return {
        accepted: formatList(message.accepted, (proposal) => `${formatProposal(proposal)} (${proposal.ballot})`),
        chosen: formatList(message.chosen, formatProposal),
      };
    case 'Accept':
      return { slot: message.slot, value: formatValue(message.value) };
    case 'Accepted':
      return { slot: message.slot };
    case 'Refuse':
      return { promised: String(message.promised) };
    case 'Learn':
      return { chosen: formatList(message.chosen, formatProposal) };
    case 'Heartbeat':
      return { 'last chosen slot': message.last };
    case 'Ask':
      return { 'from slot': message.slot };
  }
}
