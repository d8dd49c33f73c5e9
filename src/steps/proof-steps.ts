/** Adds the proof's list of ways to its steps, and puts those steps in the order that the reader picked. */
import { PROOF, PROOF_WAYS, type ProofWay } from '../content/proof';
import type { proofTexts } from '../i18n/en/site/proof';
import type { TextStep } from './scenario-steps';
import type { ProofProgress, Step } from './step';

export type ProofTexts = typeof proofTexts;

const REMARKS: Partial<Record<string, keyof ReturnType<ProofTexts['remarks']>>> = PROOF.remarks;

const nameOf = ({ id }: Step) => id.replace(`${PROOF.tour}-`, '');

function placeOf(step: Step): Pick<ProofProgress, 'phase' | 'way' | 'lastTerm'> | undefined {
  const name = nameOf(step);
  const isNamed = (one: string) => one === name;
  const way = PROOF_WAYS.find((one) => PROOF.ways[one].some(isNamed));
  const lastTerm = (['same', 'higher'] as const).find((one) => PROOF.lastTerms[one].some(isNamed));
  if (way !== undefined) return { phase: 'trying', way, lastTerm };
  if (PROOF.conclusion.some(isNamed)) return { phase: 'proved' };
  const phase = (['dare', 'assumption', 'cases'] as const).find((one) => isNamed(PROOF[one]));
  return phase && { phase };
}

/** A way is crossed off at its last step. */
function withFailures(steps: readonly Step[]): readonly Step[] {
  let failed: readonly ProofWay[] = [];
  return steps.map((step, i) => {
    const { proof } = step;
    if (proof === undefined) return step;
    if (proof.way !== undefined && steps[i + 1]?.proof?.way !== proof.way) failed = [...failed, proof.way];
    return { ...step, proof: { ...proof, failed } };
  });
}

/** @param word the committed entry's word */
export function withProofIn(steps: readonly Step[], word: string, texts: ProofTexts): readonly Step[] {
  const remarks = texts.remarks(word);
  return withFailures(
    steps.map((step, i) => {
      const place = placeOf(step);
      if (place === undefined) return step;
      const before = steps[i - 1];
      const playsFrom =
        before.run !== step.run ? (step as TextStep).scene.start : place.way === 'avoid' ? before.time : undefined;
      const remark = REMARKS[nameOf(step)];
      const picture = remark && step.picture ? { ...step.picture, remark: remarks[remark] } : step.picture;
      return { ...step, playsFrom, picture, proof: { ...place, word, failed: [] } };
    }),
  );
}

/** The ways that the reader can pick at this step, which are none in the middle of a way. */
export function openWaysOf({ phase, way, failed }: ProofProgress): readonly ProofWay[] {
  const isBetweenWays = phase === 'assumption' || (way !== undefined && failed.includes(way));
  return isBetweenWays ? PROOF_WAYS.filter((one) => !failed.includes(one)) : [];
}

export const isWayList = (value: unknown): value is readonly ProofWay[] =>
  Array.isArray(value) && value.every((one) => PROOF_WAYS.includes(one));

/** Moves the ways that the reader picked ahead of the others. */
export function withWaysInOrder(steps: readonly Step[], picked: readonly ProofWay[]): readonly Step[] {
  if (picked.length === 0) return steps;
  const ways = [...new Set([...picked, ...PROOF_WAYS])].flatMap((way) =>
    steps.filter(({ proof }) => proof?.way === way),
  );
  const first = steps.findIndex(({ proof }) => proof?.way);
  return first < 0 ? steps : withFailures(steps.toSpliced(first, ways.length, ...ways));
}
