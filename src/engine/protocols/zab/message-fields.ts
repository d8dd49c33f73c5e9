/** The fields of the messages, mostly named as in Zab's paper and in ZooKeeper. */
import type { MessageField } from '../../trace/protocol-kit';
import { formatList, formatWrite, messageFields } from '../message-fields';
import { formatZxid, type ZabMessage } from './server';

export function zabMessageFields(message: ZabMessage): readonly MessageField[] {
  switch (message.type) {
    case 'Notification': {
      const { leader, epoch, zxid, state, round } = message;
      return messageFields({ leader: { server: leader }, epoch, zxid: formatZxid(zxid), state, round });
    }
    case 'FollowerInfo':
      return messageFields({ acceptedEpoch: message.acceptedEpoch });
    case 'NewEpoch':
      return messageFields({ epoch: message.epoch });
    case 'AckEpoch': {
      const { epoch, currentEpoch, zxid } = message;
      return messageFields({ epoch, currentEpoch, lastZxid: formatZxid(zxid) });
    }
    case 'NewLeader':
      return messageFields({
        epoch: message.epoch,
        after: formatZxid(message.after),
        history: formatList(
          message.history,
          ({ zxid, command }) => `${formatZxid(zxid)} ${formatWrite(command.operation)}`,
        ),
      });
    case 'Proposal':
      return messageFields({ zxid: formatZxid(message.zxid), value: formatWrite(message.command.operation) });
    case 'Ack':
    case 'Commit':
    case 'Ping':
      return messageFields({ zxid: formatZxid(message.zxid) });
    case 'Request':
      return messageFields({ value: formatWrite(message.command.operation) });
  }
}
