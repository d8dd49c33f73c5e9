/** Adds the proof's list of ways to its steps, and puts those steps in the order that the reader picked. */
import { PROOF, PROOF_WAYS, type ProofWay } from '../content/proof';
import type { TextStep } from './scenario-steps';
import type { ProofProgress, Step } from './step';

const NAMES = [...PROOF.opening, ...Object.values(PROOF.ways).flat(), PROOF.cases, ...PROOF.conclusion];

const isNamedIn = ({ id }: Step, names: readonly string[]) => names.includes(id.replace(`${PROOF.tour}-`, ''));

/** The list is introduced at the start of the first way, and a way is crossed off at its last step. */
function withFailures(steps: readonly Step[]): readonly Step[] {
  let failed: readonly ProofWay[] = [];
  return steps.map((step, i) => {
    if (step.proof === undefined) return step;
    const { way } = step.proof;
    const isOver = way !== undefined && steps[i + 1]?.proof?.way !== way;
    if (isOver) failed = [...failed, way];
    const hasList = isOver || isNamedIn(step, [PROOF.ways.avoid[0], PROOF.cases]);
    return { ...step, proof: { way, failed: hasList ? failed : undefined } };
  });
}

/** A wrong answer's outcome takes the place of the next step, but doesn't cross the way off. */
function withProofInDetours({ question }: Step, proof: ProofProgress): Step['question'] {
  if (question?.turn === undefined) return question;
  const detours = Object.entries(question.turn.detours).map(([option, step]) => [option, { ...step, proof }]);
  return { ...question, turn: { ...question.turn, detours: Object.fromEntries(detours) } };
}

export const withProofIn = (steps: readonly Step[]): readonly Step[] =>
  withFailures(
    steps.map((step, i) => {
      if (!isNamedIn(step, NAMES)) return step;
      const proof = { way: PROOF_WAYS.find((way) => isNamedIn(step, PROOF.ways[way])) };
      const startsOver = !isNamedIn(step, PROOF.opening) && steps[i - 1].run !== step.run;
      const playsFrom = startsOver ? (step as TextStep).scene.start : undefined;
      return { ...step, playsFrom, proof, question: withProofInDetours(step, proof) };
    }),
  );

export const isWayList = (value: unknown): value is readonly ProofWay[] =>
  Array.isArray(value) && value.every((one) => PROOF_WAYS.includes(one));

/** Moves the ways that the reader picked ahead of the others, except for the first. */
export function withWaysInOrder(steps: readonly Step[], picked: readonly ProofWay[]): readonly Step[] {
  if (picked.length === 0) return steps;
  const ways = [...new Set([PROOF_WAYS[0], ...picked, ...PROOF_WAYS])].flatMap((way) =>
    steps.filter(({ proof }) => proof?.way === way),
  );
  const first = steps.findIndex(({ proof }) => proof?.way);
  return first < 0 ? steps : withFailures(steps.toSpliced(first, ways.length, ...ways));
}
