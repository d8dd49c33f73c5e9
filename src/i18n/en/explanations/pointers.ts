import { markTexts } from './marks';
import { proposalTexts } from './proposals';

export const pointerTexts = { marks: markTexts, proposals: proposalTexts };
