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
import { embedUrlWith } from './embed-url';

const DEFAULT_SERVERS = 5;

/** The options as strings, in order, without those that have their default value. */
export function serializeEmbedOptions(options: Partial<EmbedOptions>): readonly (readonly [EmbedOptionName, string])[] {
  const isUsual = (options.protocol ?? DEFAULT_PROTOCOL) === DEFAULT_PROTOCOL;
  // Only Raft has a default for `servers`, because giving it makes other protocols open a new cluster instead of a
  // scenario.
  const usual = { ...EMBED_DEFAULTS, protocol: DEFAULT_PROTOCOL, servers: isUsual ? DEFAULT_SERVERS : null };
  return EMBED_OPTION_NAMES.flatMap((name) => {
    const value = options[name];
    if (value === undefined || value === null) return [];
    const { write } = EMBED_PARAMETER_CODECS[name] as EmbedParameterCodec<unknown>;
    const text = write(value);
    return usual[name] !== null && write(usual[name]) === text ? [] : [[name, text]];
  });
}

/** The relative URL of an embed. */
export const embedRelativeUrl = (options: Partial<EmbedOptions>, file?: string): string =>
  embedUrlWith(serializeEmbedOptions(options), file);
