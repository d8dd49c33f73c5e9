/** The draft captions in every language, for the library and the command line, which don't load texts on demand. */
import { draftTexts as en } from './en/scenario-text/drafts';
import { draftTexts as zh } from './zh/scenario-text/drafts';

export const DRAFTS = { en, zh };
