/**
 * The relative URL of an embed with these parameters. They go in the hash, because some servers drop the query when
 * they redirect `embed.html` to `embed`.
 */
export function embedUrlWith(fields: readonly (readonly [string, string])[], file = 'embed.html'): string {
  const encode = (text: string) => encodeURIComponent(text).replaceAll('%2C', ',').replaceAll('%3A', ':');
  const hash = fields.map(([name, text]) => `${name}=${encode(text)}`).join('&');
  return hash === '' ? file : `${file}#${hash}`;
}
