import { isRecord } from '../engine/utils';
import type { StepPosition, TurnState } from './step';

const STEPS_MOST = 1000;
const PHASES: readonly TurnState['phase'][] = ['first', 'second', 'recap'];

const isIndex = (value: unknown): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= STEPS_MOST;

export function parseTurn(value: unknown): TurnState | undefined {
  if (!isRecord(value)) return undefined;
  const { index, tried, isMissed, detour } = value;
  const phase = PHASES.find((one) => one === value.phase);
  if (phase === undefined || !isIndex(index) || !Array.isArray(tried) || !tried.every(isIndex)) return undefined;
  return { index, phase, tried, isMissed: isMissed === true, detour: isIndex(detour) ? detour : null };
}

export function parseStepPosition(value: unknown): StepPosition | undefined {
  if (!isRecord(value)) return undefined;
  const { index, goal } = value;
  const turn = parseTurn(value.turn);
  return isIndex(index) && (goal === null || isIndex(goal)) ? { index, goal, ...(turn && { turn }) } : undefined;
}

export const isSamePosition = (a: StepPosition, b: StepPosition): boolean =>
  a.index === b.index && a.goal === b.goal && isSameTurn(a.turn, b.turn);

export const isSameTurn = (a: TurnState | undefined, b: TurnState | undefined): boolean =>
  a?.index === b?.index && a?.phase === b?.phase && a?.detour === b?.detour && `${a?.tried}` === `${b?.tried}`;
