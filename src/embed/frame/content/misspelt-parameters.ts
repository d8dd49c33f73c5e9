import { closestSpelling } from '../../../engine/spelling-suggestions';
import { EMBED_PARAMETER_NAMES } from '../../protocol/embed-client';

/** The element has these beside the parameters of `embed.html`. */
const NAMES: readonly string[] = [...EMBED_PARAMETER_NAMES, 'load', 'base', 'width', 'height'];

/** The name that an unknown one was meant to be, or null. Hosts add names of their own, such as `id`, `v` or `class`. */
export const suggestParameterName = (name: string): string | null =>
  name.length < 4 || NAMES.includes(name) ? null : closestSpelling(name, NAMES);
