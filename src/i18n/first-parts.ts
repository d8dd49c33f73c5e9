/** The parts of the texts that something names before its first picture. The others are in `parts.ts`. */
import type { embed } from './en/embed';
import type { more } from './en/more';
import type { notes } from './en/notes';
import type { ownProtocol } from './en/own-protocol';
import type { protocolStage } from './en/protocol-stage';
import type { protocols } from './en/protocols';
import type { spoken } from './en/spoken';
import type { why } from './en/why';
import type { written } from './en/written';
import { partOf } from './part';
import type { Words } from './sentences';

export const EMBED = partOf(import.meta.glob<typeof embed>('./*/embed.ts', { import: 'embed' }));

/** Protocols that readers write. */
export const OWN_PROTOCOL = partOf(
  import.meta.glob<typeof ownProtocol>('./*/own-protocol.ts', { import: 'ownProtocol' }),
);

/** What the pictures of protocols beside Raft say. */
export type ProtocolStageTexts = typeof protocolStage;
export const PROTOCOL_STAGE = partOf(
  import.meta.glob<typeof protocolStage>('./*/protocol-stage.ts', { import: 'protocolStage' }),
);

/** All that these protocols say, the pictures included. */
export type ProtocolTexts = typeof protocols;
export const PROTOCOLS = partOf(import.meta.glob<typeof protocols>('./*/protocols.ts', { import: 'protocols' }));

/** Descriptions and announcements for screen readers. */
export type Spoken = typeof spoken;
export const SPOKEN = partOf(import.meta.glob<typeof spoken>('./*/spoken.ts', { import: 'spoken' }));

export type Why = typeof why;
export const WHY = partOf(import.meta.glob<typeof why>('./*/why.ts', { import: 'why' }));

/** A rule of the protocol, or an event outside of it. */
export type TopicId = keyof Why['rules'] | keyof Why['events'];

/** The words about a topic. */
export function wordsOf(why: Why, topic: TopicId): Words {
  return topic in why.rules ? why.rules[topic as keyof Why['rules']] : why.events[topic as keyof Why['events']];
}

/** Notices, refusals, branches, safety properties and their proofs. */
export type Notes = typeof notes;
export const NOTES = partOf(import.meta.glob<typeof notes>('./*/notes.ts', { import: 'notes' }));

/** Functions of a server that readers write. */
export type WrittenTexts = typeof written;
export const WRITTEN = partOf(import.meta.glob<typeof written>('./*/written.ts', { import: 'written' }));

/** Dialogs and sheets. */
export type More = typeof more;
export const MORE = partOf(import.meta.glob<typeof more>('./*/more.ts', { import: 'more' }));
