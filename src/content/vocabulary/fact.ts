import type { ServerId } from '../../engine/cluster-model';
import type { StepCaptionValue } from '../chapters/chapter-types';

export const servers = (...servers: ServerId[]): StepCaptionValue => ({ servers });
export const number = (number: number): StepCaptionValue => ({ number });
export const count = (count: number): StepCaptionValue => ({ count });
export const text = (text: string): StepCaptionValue => ({ text });
