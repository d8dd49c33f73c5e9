/** Tells authors what the lines of a step did. */
import type { StepEffect } from '../../../engine/log-questions/step-effects';
import { assumedAtStart, happening } from './answers';
import { listOf } from './scenario-errors';

function effect(one: StepEffect): string {
  const who = listOf(one.servers);
  const [s, is] = one.servers.length === 1 ? ['s', 'is'] : ['', 'are'];
  switch (one.type) {
    case 'deed':
      if ('command' in one.deed)
        return `Client ${one.deed.client} asks ${who} to ${one.deed.what === 'isAskedToRead' ? 'read' : 'write'} ${one.deed.command || 'an entry'}.`;
      if (one.deed.what === 'answers')
        return `Client ${one.deed.client} gets ${who}’s response: done, ${one.deed.value === null ? 'no value' : `value ${one.deed.value}`}.`;
      return `${who} ${happening(one.deed)}.`;
    case 'votes':
      return `${who} vote${s} for ${one.candidate}.`;
    case 'stores':
      return `${who} now ${s ? 'has' : 'have'} entry ${one.index}.`;
    case 'heartbeats':
      return `${who} send${s} heartbeats.`;
    case 'cutOff':
      return `${who} ${is} cut off from ${listOf(one.others)}.`;
    case 'cutOneWay':
      return `${who} can’t send to ${listOf(one.others)}, but the other direction still works.`;
    case 'reconnected':
      return `${who} can reach ${listOf(one.others)} again.`;
    default: {
      const fate = { hold: 'held', release: 'released', drop: 'lost', duplicate: 'duplicated' }[one.type];
      return `Messages from ${who} to ${listOf(one.others)} are ${fate}.`;
    }
  }
}

export const stepReadingTexts = {
  title: 'What this step does',
  setupTitle: 'What happens before any caption',
  effects: (all: readonly StepEffect[]) => all.map(effect).join(' '),
  omitted: (count: number) => `(${count} more events)`,
  noActions: 'Nothing, because there are no actions here.',
  noEffects: 'No role, vote, log, or connection changes yet.',
  assumedAtStart,
  captionFirst: 'Put each caption (a line that starts with “>”) before the actions it describes.',
};
