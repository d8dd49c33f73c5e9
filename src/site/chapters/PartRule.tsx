import type { CoursePart } from '../../content/course';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';

/** Names the rule that was just taught, as the one-page summary of Raft does. */
export const PartRule = ({ line }: Required<Pick<CoursePart, 'line'>>) => (
  <h2 className="part-rule">{useTexts(SUMMARY_TEXTS).lines[line].name}</h2>
);
