/** Adds what a built-in tour's text has no lines for to a tour or a ready-made lecture. */
import { PROOF } from '../../content/proof';
import { MILLISECOND } from '../../engine/sim';
import { withProofIn } from '../../steps/proof-steps';
import type { Step, Story } from '../../steps/step';

/** The steps that describe a steady state, by their IDs in a lecture. */
const STEADY = ['tour-heartbeats', 'tour-calm'];

/** This step stops halfway through its request's flight, which `copy` can't do. The next step plays the rest. */
const IN_FLIGHT = { id: 'tour-2-commit-cap', after: 8 * MILLISECOND };

function directed(steps: readonly Step[], story: string | null): readonly Step[] {
  const idsOf = ({ id }: Step) => [id, `${story}-${id}`];
  const hasProof = steps.some((step) => idsOf(step).includes(`${PROOF.tour}-${PROOF.cases}`));
  return (hasProof ? withProofIn(steps) : steps).map((step, i) => {
    const ids = idsOf(step);
    if (STEADY.some((id) => ids.includes(id))) return { ...step, isSteady: true };
    if (!ids.includes(IN_FLIGHT.id)) return step;
    const since = steps[i - 1].time;
    return { ...step, time: since + IN_FLIGHT.after, about: { ...step.about, since } };
  });
}

export function withDirection(story: Story): Story {
  const { id, steps, lesson } = story;
  return {
    ...story,
    steps: directed(steps, id),
    lesson: lesson && { ...lesson, stepsWith: (word) => directed(lesson.stepsWith(word), id) },
  };
}
