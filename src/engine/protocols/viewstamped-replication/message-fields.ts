/** The fields of the messages, named as in §4 and §5.2 of the paper. */
import type { MessageField } from '../../trace/protocol-kit';
import { formatList, formatWrite, messageFields } from '../message-fields';
import type { StartView, ViewstampedMessage } from './server';

export function viewstampedMessageFields(message: ViewstampedMessage): readonly MessageField[] {
  if (message.type === 'Recovery') return messageFields({ nonce: String(message.nonce) });
  return messageFields({ 'view-number': message.view, ...ownFields(message) });
}

function ownFields(message: Exclude<ViewstampedMessage, { type: 'Recovery' }>) {
  switch (message.type) {
    case 'Prepare':
      return {
        'op-number': message.op,
        'commit-number': message.commit,
        request: formatWrite(message.command.operation),
      };
    case 'PrepareOk':
      return { 'op-number': message.op };
    case 'Commit':
      return { 'commit-number': message.commit };
    case 'StartViewChange':
      return {};
    case 'DoViewChange':
      return { 'latest normal view': message.lastNormal, ...logFields(message) };
    case 'StartView':
      return logFields(message);
    case 'RecoveryResponse': {
      const { nonce, log, commit } = message;
      return { nonce: String(nonce), ...(log === null ? {} : logFields({ log, commit })) };
    }
    case 'GetState':
      return { 'op-number': message.after };
    case 'NewState':
      return logFields(message, message.after);
  }
}

/** The fields of a message that carries a log. Each entry is labeled with its viewstamp, as it is in the picture. */
const logFields = ({ log, commit }: Pick<StartView, 'log' | 'commit'>, after = 0) => ({
  'op-number': after + log.length,
  'commit-number': commit,
  log: formatList(log, ({ view, command }, i) => `${view}.${after + i + 1} ${formatWrite(command.operation)}`),
});
