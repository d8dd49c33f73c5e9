import { closestSpelling } from '../../../engine/spelling-suggestions';
import { EMBED_PARAMETER_NAMES } from '../../protocol/embed-client';

/** The parameters of `embed.html`, plus the attributes that only the custom element has. */
const NAMES: readonly string[] = [...EMBED_PARAMETER_NAMES, 'load', 'base', 'width', 'height'];

/**
 * The parameter that an unknown name is probably a misspelling of, or null. Short names are ignored, because hosts add
 * their own, such as `id` or `v`.
 */
export const suggestParameterName = (name: string): string | null =>
  name.length < 4 || NAMES.includes(name) ? null : closestSpelling(name, NAMES);
