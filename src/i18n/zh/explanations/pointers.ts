import type { pointerTexts as english } from '../../en/explanations/pointers';
import { markTexts } from './marks';
import { proposalTexts } from './proposals';

export const pointerTexts: typeof english = { marks: markTexts, proposals: proposalTexts };
