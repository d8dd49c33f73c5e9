import type { Texts } from '../i18n';

const PANELS = ['timing', 'rules', 'newCluster', 'partition', 'members', 'machine'] as const;
export type MentionedPanel = (typeof PANELS)[number];

/** The panels whose menu labels appear in a text. */
export const panelsMentionedIn = (text: string, actions: Texts['actions']): readonly MentionedPanel[] =>
  PANELS.filter((id) => text.includes(actions[id].label.replace('…', '')));
