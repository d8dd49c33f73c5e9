/**
 * The files with fixed names that a site needs to host only embeds and figures. `embed-files.json` lists the rest,
 * whose names change.
 */
export const EMBED_FILES = [
  'embed.html',
  'embed.js',
  'embed-start.js',
  'embed-deck.js',
  'embed-files.json',
  'figure.js',
  'own-code.html',
  'cluster.svg',
  'icon-64.png',
  'licences.txt',
];

/** The index page of a host that has only embeds. A link out of an embed then opens the same step in `embed.html`. */
export const EMBED_INDEX_PAGE = `<!doctype html>
<meta charset="utf-8">
<title>Raftarium</title>
<script>
  location.replace('embed.html' + location.hash.replace('&cue=', '&t=cue:').replace('&v=', '&seed='));
</script>
`;
