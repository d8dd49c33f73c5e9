/** Asks for files before the scripts that name them are here. Without this, they would name one another in turns. */
export function askFor(files: readonly string[]): readonly HTMLLinkElement[] {
  return files.map((file) => {
    const link = document.createElement('link');
    const isSheet = file.endsWith('.css');
    link.rel = isSheet ? 'preload' : 'modulepreload';
    if (isSheet) link.as = 'style';
    link.crossOrigin = '';
    link.href = file;
    // A request takes a slow phone several milliseconds, so each has its own task.
    setTimeout(() => document.head.append(link));
    return link;
  });
}
