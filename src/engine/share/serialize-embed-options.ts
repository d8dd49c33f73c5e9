/** Writes the options of an embed, as `embed-options.ts` parses them. */
import { DEFAULT_PROTOCOL } from '../protocols/default-protocol';
import {
  EMBED_DEFAULTS,
  EMBED_OPTION_NAMES,
  EMBED_PARAMETER_CODECS,
  type EmbedOptionName,
  type EmbedOptions,
  type EmbedParameterCodec,
} from './embed-options';

const DEFAULT_SERVERS = 5;

/** The options as strings, in order, without those that have their default value. */
export function serializeEmbedOptions(options: Partial<EmbedOptions>): readonly (readonly [EmbedOptionName, string])[] {
  const isUsual = (options.protocol ?? DEFAULT_PROTOCOL) === DEFAULT_PROTOCOL;
  // Other protocols begin with a scenario, unless a number of servers is given.
  const usual = { ...EMBED_DEFAULTS, protocol: DEFAULT_PROTOCOL, servers: isUsual ? DEFAULT_SERVERS : null };
  return EMBED_OPTION_NAMES.flatMap((name) => {
    const value = options[name];
    if (value === undefined || value === null) return [];
    const { write } = EMBED_PARAMETER_CODECS[name] as EmbedParameterCodec<unknown>;
    const text = write(value);
    return usual[name] !== null && write(usual[name]) === text ? [] : [[name, text]];
  });
}

/** The relative address of an embed. Long values come after the `#`, so they are not sent to the server. */
export function embedRelativeUrl(options: Partial<EmbedOptions>, file = 'embed.html'): string {
  const fields = serializeEmbedOptions(options);
  const join = (some: typeof fields) =>
    some.map(([name, text]) => `${name}=${encodeURIComponent(text).replaceAll('%2C', ',').replaceAll('%3A', ':')}`);
  const query = join(fields.filter(([name]) => name !== 'run'));
  const hash = join(fields.filter(([name]) => name === 'run'));
  return [file, query.length > 0 ? `?${query.join('&')}` : '', hash.length > 0 ? `#${hash[0]}` : ''].join('');
}
