/** Normalizes a typed URL or folder path, adding a trailing slash. Returns null if it's neither. */
export function folderAddressOf(typed: string): string | null {
  const text = typed.trim().replace(/(?:(?:embed|index)\.html|(?:embed|figure)\.js)$/, '');
  if (!/^(?:https?:\/\/[^/]|[./]|[\p{L}\d-]+(?:$|[./]|:\d))/u.test(text) || /[\s"'`<>?#\\]/.test(text)) return null;
  const scheme = /^localhost\b|^[\d.]+(?::\d|\/)(?<!\.\/)/.test(text)
    ? 'http://'
    : /^[\p{L}\d-]+\./u.test(text)
      ? 'https://'
      : '';
  return `${scheme}${text}`.replace(/\/?$/, '/');
}
