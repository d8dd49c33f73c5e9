/** Writes the options of an embed, as `embed.ts` reads them. */
import { USUAL_PROTOCOL } from '../protocols/usual';
import {
  EMBED_DEFAULTS,
  EMBED_NAMES,
  type EmbedName,
  type EmbedOptions,
  type EmbedParameter,
  PARAMETERS,
} from './embed';

/** Of a new cluster, if nothing else is said. */
const SERVERS = 5;

/** The options as texts, in order, without those that say what is usual. */
export function writeEmbed(options: Partial<EmbedOptions>): readonly (readonly [EmbedName, string])[] {
  const isUsual = (options.protocol ?? USUAL_PROTOCOL) === USUAL_PROTOCOL;
  // Other protocols begin with a scenario, unless a number of servers is given.
  const usual = { ...EMBED_DEFAULTS, protocol: USUAL_PROTOCOL, servers: isUsual ? SERVERS : null };
  return EMBED_NAMES.flatMap((name) => {
    const value = options[name];
    if (value === undefined || value === null) return [];
    const { write } = PARAMETERS[name] as EmbedParameter<unknown>;
    const text = write(value);
    return usual[name] !== null && write(usual[name]) === text ? [] : [[name, text]];
  });
}

/** The relative address of an embed. Long values come after the `#`, so they are not sent to the server. */
export function embedAddress(options: Partial<EmbedOptions>, file = 'embed.html'): string {
  const fields = writeEmbed(options);
  const join = (some: typeof fields) =>
    some.map(([name, text]) => `${name}=${encodeURIComponent(text).replaceAll('%2C', ',').replaceAll('%3A', ':')}`);
  const query = join(fields.filter(([name]) => name !== 'run'));
  const hash = join(fields.filter(([name]) => name === 'run'));
  return [file, query.length > 0 ? `?${query.join('&')}` : '', hash.length > 0 ? `#${hash[0]}` : ''].join('');
}
