/** The fields of Raft's messages. Those that are in the paper keep their names from there. */

import { type Message, messageInfoOf } from '../../raft';
import { type KeyValueStore, keyValueContents } from '../../sim/key-value-store';
import { type MessageLabel, messageLabel } from '../../trace/message-appearance';
import type { MessageField } from '../../trace/protocol-kit';

export function raftMessageFields(message: Message): readonly MessageField[] {
  const { sender, fields } = messageInfoOf(message);
  return [
    { name: 'term', value: String(message.term) },
    ...(sender === undefined ? [] : [{ name: sender, value: { server: message.from } }]),
    ...fields.flatMap((name) => fieldOf(message, name)),
  ];
}

/** One field of a message, or an empty list if the field doesn't apply to it. */
function fieldOf(message: Message, name: string): readonly MessageField[] {
  if (message.type === 'AppendEntries' && name === 'entries') {
    const { prevLogIndex, entries } = message;
    return [{ name: 'entries[]', value: { after: prevLogIndex, count: entries.length } }];
  }
  if (message.type === 'AppendEntriesResponse' && name === 'conflict') {
    const { conflict } = message;
    return conflict === null ? [] : [{ name, value: conflict }];
  }
  const value = (message as unknown as Readonly<Record<string, number | boolean>>)[name];
  return [{ name, value: name.endsWith('Term') ? String(value) : value }];
}

export function raftMessageLabel(message: Message): MessageLabel | null {
  switch (message.type) {
    case 'PreVote':
      return messageLabel('preVote', message.from, message.nextTerm);
    case 'PreVoteResponse':
      return messageLabel(message.voteGranted ? 'wouldVote' : 'wouldNotVote');
    case 'TimeoutNow':
      return messageLabel('timeoutNow');
    case 'InstallSnapshot': {
      const { last, image } = message.snapshot;
      // A recording doesn't include the snapshot's contents.
      const values = image === null ? new Map() : keyValueContents(image as KeyValueStore);
      return { ...messageLabel('snapshot', message.lastIncludedIndex), snapshot: { last, values } };
    }
    case 'InstallSnapshotResponse':
      return messageLabel('installed', message.matchIndex);
    case 'ReadIndex':
      return messageLabel('askReadIndex');
    case 'ReadIndexResponse':
      return messageLabel('readIndex', message.readIndex);
    default:
      return null;
  }
}
