/** The text bundles that startup code refers to. The others are in `text-bundles.ts`. */
import type { embedTexts } from './en/embed/embed';
import type { explanationTexts } from './en/explanations/explanations';
import type { dialogTexts } from './en/player/dialogs';
import type { noticeTextBundle } from './en/player/notice-bundle';
import type { nonRaftStageTexts } from './en/protocols/protocol-stage';
import type { nonRaftProtocolTexts } from './en/protocols/protocols';
import type { screenReaderTexts } from './en/screen-reader/screen-reader';
import type { userFunctionTexts } from './en/user-code/user-function';
import type { userProtocolTexts } from './en/user-code/user-protocol';
import type { ExplanationTopicTexts } from './explanation-text-types';
import { lazyTextBundle } from './text-bundle-loader';

export const EMBED_TEXTS = lazyTextBundle(
  import.meta.glob<typeof embedTexts>('./*/embed/embed.ts', { import: 'embedTexts' }),
);

/** User protocols. */
export const USER_PROTOCOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof userProtocolTexts>('./*/user-code/user-protocol.ts', { import: 'userProtocolTexts' }),
);

/** The stage texts of non-Raft protocols. */
export type ProtocolStageTexts = typeof nonRaftStageTexts;
export const PROTOCOL_STAGE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof nonRaftStageTexts>('./*/protocols/protocol-stage.ts', { import: 'nonRaftStageTexts' }),
);

/** All texts of non-Raft protocols, including the stage texts. */
export type ProtocolTexts = typeof nonRaftProtocolTexts;
export const PROTOCOL_TEXTS = lazyTextBundle(
  import.meta.glob<typeof nonRaftProtocolTexts>('./*/protocols/protocols.ts', { import: 'nonRaftProtocolTexts' }),
);

/** Descriptions and announcements for screen readers. */
export type ScreenReaderTexts = typeof screenReaderTexts;
export const SCREEN_READER_TEXTS = lazyTextBundle(
  import.meta.glob<typeof screenReaderTexts>('./*/screen-reader/screen-reader.ts', { import: 'screenReaderTexts' }),
);

export type ExplanationTexts = typeof explanationTexts;
export const EXPLANATION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof explanationTexts>('./*/explanations/explanations.ts', { import: 'explanationTexts' }),
);

/** A rule of the protocol, or an event outside of it. */
export type ExplanationTopicId = keyof ExplanationTexts['rules'] | keyof ExplanationTexts['events'];

/** The texts about a topic. */
export function topicTextsOf(why: ExplanationTexts, topic: ExplanationTopicId): ExplanationTopicTexts {
  return topic in why.rules
    ? why.rules[topic as keyof ExplanationTexts['rules']]
    : why.events[topic as keyof ExplanationTexts['events']];
}

/** Notices, refusals, branches, safety properties and their proofs. */
export type NoticeTexts = typeof noticeTextBundle;
export const NOTICE_TEXTS = lazyTextBundle(
  import.meta.glob<typeof noticeTextBundle>('./*/player/notice-bundle.ts', { import: 'noticeTextBundle' }),
);

/** User functions. */
export type UserFunctionTexts = typeof userFunctionTexts;
export const USER_FUNCTION_TEXTS = lazyTextBundle(
  import.meta.glob<typeof userFunctionTexts>('./*/user-code/user-function.ts', { import: 'userFunctionTexts' }),
);

/** Dialogs and sheets. */
export type DialogTexts = typeof dialogTexts;
export const DIALOG_TEXTS = lazyTextBundle(
  import.meta.glob<typeof dialogTexts>('./*/player/dialogs.ts', { import: 'dialogTexts' }),
);
