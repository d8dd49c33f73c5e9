import { conditionalPaymentScenario, duplicatePaymentScenario, exactlyOnceScenario } from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter, StepMatcher } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const everywhere = (at: ClusterAtStep, value: string) => at.ids.every((id) => at.value(id, 'x') === value);
const status = (at: ClusterAtStep) => at.client.recent.at(-1)?.status;
/** How many client commands are in the leader's log. */
const times = (at: ClusterAtStep) => at.entries(1).filter(({ command }) => command.type === 'client').length;
const hasRefused: StepMatcher = ({ events }) =>
  events.some((event) => event.type === 'return' && event.status === 'fail');

/** The followers apply each command a moment later, which would look like a disagreement. */
const LEADER = { servers: [1], client: true };

export const chapter: Chapter = {
  id: 'what-clients-do',
  basics: 'tour-3/no-answer',
  words: true,
  shows: ['client', 'values'],
  without: ['terms'],
  acts: [
    {
      scenario: duplicatePaymentScenario,
      steps: [
        defineStep('lost', on.action('drop'), '§8', {
          part: 'again',
          focus: LEADER,
          about: { cells: [logCells([1], 2)], client: true },
          holds: (at) => at.value(1, 'x') === '1' && at.client.pending.length === 1 && at.value(2, 'x') === null,
        }),
        defineStep(
          'each',
          on.condition(({ hosts }) => hosts.every(({ store }) => store.values.get('x') === '1')),
          '§2',
          {
            aside: true,
            question: 'charged-once',
            holds: (at) => everywhere(at, '1') && at.client.pending.length === 1,
          },
        ),
        defineStep('unknown', on.clientResponse('unknown'), '§8', {
          question: 'client-retries',
          focus: LEADER,
          about: { client: true, messages: false },
          holds: (at) => status(at) === 'unknown' && everywhere(at, '1'),
        }),
        defineStep('twice', on.clientResponse(), '§8', {
          focus: LEADER,
          about: { cells: [logCells([1], 2, 3)], client: true, messages: false },
          holds: (at) => at.value(1, 'x') === '2' && at.client.recent.length === 2,
        }),
      ],
    },
    {
      scenario: exactlyOnceScenario,
      steps: [
        defineStep('numbered', on.append(3, 1), '§8; D§6.3', {
          part: 'number',
          focus: LEADER,
          about: { cells: [logCells([1], 2, 3)], client: true, serials: true, messages: false },
          holds: (at) => times(at) === 2 && at.value(1, 'x') === '1' && at.client.serial === 1,
        }),
        defineStep('once', on.clientResponse(), '§8; D§6.3', {
          focus: LEADER,
          question: 'charged-once',
          about: { cells: [logCells([1], 2, 3)], client: true, serials: true, messages: false },
          holds: (at) => times(at) === 2 && at.value(1, 'x') === '1' && status(at) === 'ok',
        }),
      ],
    },
    {
      scenario: conditionalPaymentScenario,
      steps: [
        defineStep('if', on.clientResponse('unknown'), '§8', {
          part: 'condition',
          facts: () => ({ before: fact.number(0), after: fact.number(1) }),
          focus: LEADER,
          about: { cells: [logCells([1], 2)], client: true, messages: false },
          holds: (at) => at.client.recent[0].operation.type === 'cas' && everywhere(at, '1'),
        }),
        defineStep('refused', hasRefused, '§8', {
          focus: LEADER,
          question: 'client-retries',
          about: { cells: [logCells([1], 3)], client: true, messages: false },
          holds: (at) => status(at) === 'fail' && at.value(1, 'x') === '1' && times(at) === 2,
        }),
        defineStep('outside', on.commit(3, 3), '§8', {
          question: 'charged-once',
          tryAt: 'unknown',
          about: { cells: [logCells([1, 2, 3], 2)] },
          without: ['client'],
          holds: (at) => at.server(3).lastApplied === 3 && everywhere(at, '1') && status(at) === 'fail',
        }),
      ],
    },
  ],
};
