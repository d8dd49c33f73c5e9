/** Finds the search results that explain a rule, so that the rule needs no keywords of its own. */
import { partWithStep } from '../../../content/course';
import { FAQ_QUESTIONS } from '../../../content/faq';
import { SUMMARY_LINES } from '../../../content/summary/summary-lines';

/** The explanations of the rules that no answer links to and no line of the summary switches off. */
const OTHERS: Readonly<Record<string, string | undefined>> = {
  lengthOnly: 'up-to-date',
  lastTermOnly: 'up-to-date',
  removeSelfEarly: 'leader-leaves',
  noPreVote: 'returning-server',
  preVoteIgnoresLowerTerm: 'returning-server',
  noCheckQuorum: 'send-only',
};

/** The keys of a rule's FAQ answers, its lines of the summary, and its part of the tour with that part's article. */
export function explanationsOf(rule: string): string[] {
  const scenario = `break-${rule}`;
  const questions = FAQ_QUESTIONS.filter(
    ({ id, bug, next }) => id === OTHERS[rule] || bug?.rule === rule || next.includes(`scenario=${scenario}`),
  );
  const lines = SUMMARY_LINES.filter(
    ({ id, without }) => id === OTHERS[rule] || without === rule || questions.some(({ bug }) => bug?.line === id),
  );
  const parts = lines.flatMap(({ step }) => partWithStep(...step) ?? []);
  return [
    ...questions.map(({ id, bug }) => `${bug ? 'bug' : 'question'}:${id}`),
    ...lines.map(({ id }) => `summary:${id}`),
    ...parts.flatMap(({ key, anchor }) => [`part:${key}`, `section:${anchor}`]),
  ];
}
