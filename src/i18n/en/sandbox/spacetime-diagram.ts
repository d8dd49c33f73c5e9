/** The space-time diagram. */

import type { DiagramMessageTextParams } from '../../diagram-text-types';
import { formatDuration, formatInstant, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, capital } = commonPhrases;

const counted = (count: number, one: string, many: string): string =>
  count === 1 ? `one ${one}` : `${formatNumber(count)} ${many}`;

/** Names a server, or a client if the ID is negative. */
const place = (id: number): string => (id > 0 ? server(id) : commonPhrases.client(-id));

const fate = ({ fate: what, start, end, to }: DiagramMessageTextParams): string => {
  switch (what) {
    case 'flying':
      return 'still in flight';
    case 'arrived':
      return `arrived after ${formatDuration(end - start)}`;
    case 'waiting':
      return `waiting at ${place(to)} since ${formatInstant(end)}`;
    case 'cut':
      return `lost on a cut link at ${formatInstant(end)}`;
    case 'loss':
      return `lost in transit at ${formatInstant(end)}`;
    case 'dropped':
      return `dropped manually at ${formatInstant(end)}`;
    case 'crashed':
      return `lost at ${formatInstant(end)} because ${place(to)} was down`;
  }
};

/** More links than this are counted, not listed. */
const LISTED = 8;

export const spacetimeDiagramTexts = {
  title: 'Space-time diagram',
  place: (id: number): string => (id > 0 ? server(id) : `C${-id}`),
  tools: 'Diagram',
  whole: 'Whole run',
  here: 'Here',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  fold: (count: number): string =>
    count === 0 ? 'Collapse idle periods' : `Collapse ${counted(count, 'idle period', 'idle periods')}`,
  past: 'Causes',
  future: 'Effects',
  back: 'Back to the cluster',
  quiet: (length: number): string => `idle ${formatDuration(length)}`,
  reading: 'Loading the run…',
  /** Shown when the diagram doesn't have the events for the whole visible period, as can happen in a very long run. */
  elsewhere: 'Zoom in to see the messages in this period.',
  hidden: (heartbeats: number, others: number): string => {
    const parts = [
      ...(heartbeats > 0 ? [counted(heartbeats, 'heartbeat', 'heartbeats')] : []),
      ...(others > 0 ? [counted(others, 'other', 'others')] : []),
    ];
    return parts.length === 0 ? '' : `Not shown: ${parts.join(', ')}`;
  },
  /** Describes a message between a client and a server. */
  client: ({ positive, from, to }: DiagramMessageTextParams): string =>
    `${positive === null ? 'Client request' : positive ? 'Reply to a client' : 'Rejection sent to a client'}, ${place(from)} to ${place(to)}`,
  fate,
  /** Joins several facts about one message. */
  facts: (parts: readonly string[]): string => parts.join('; '),
  sentAt: (time: number): string => `sent at ${formatInstant(time)}`,
  events: 'Events in view',
  /** Links that lose messages, and links that hold them, each as a pair of servers. */
  barred: (lost: readonly (readonly [number, number])[], waiting: readonly (readonly [number, number])[]): string => {
    const list = (links: typeof lost) =>
      links.length > LISTED
        ? `${links.length} links`
        : links.map(([from, to]) => `${server(from)}\u00a0→\u00a0${server(to)}`).join(', ');
    const parts = [
      ...(lost.length > 0 ? [`cut one way: ${list(lost)}`] : []),
      ...(waiting.length > 0 ? [`held: ${list(waiting)}`] : []),
    ];
    return parts.length === 0 ? '' : `Links affected during this period: ${parts.join('; ')}.`;
  },
  noEvents: 'Nothing happened here.',
  chosen: 'Selected event',
  choose: 'Select a message or an event, here or in the list, to see what led to it and which messages were involved.',
  because: 'What led to this',
  received: 'Received',
  sent: 'Sent',
  /**
   * How many events could have influenced the selected one, and how many it could have influenced.
   *
   * @param isPart whether the counts are only lower bounds
   */
  counts: (past: number | null, future: number | null, isPart: boolean): string => {
    const most = isPart ? 'at least ' : '';
    const earlier = past === 0 ? 'nothing' : `${most}${counted(past ?? 0, 'earlier event', 'earlier events')}`;
    const later = future === 0 ? 'nothing so far' : `${most}${counted(future ?? 0, 'later event', 'later events')}`;
    const parts = [
      ...(past === null ? [] : [`${earlier} could have influenced it`]),
      ...(future === null ? [] : [`it could have influenced ${later}`]),
    ];
    return parts.length === 0 ? '' : `${capital(parts.join('; '))}.`;
  },
};
