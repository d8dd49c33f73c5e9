/** What a site needs for embeds and figures alone. `embed-files.json` lists the rest, whose names change. */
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

/** Stands in for the site there: a link out of an embed opens the same step in a window of its own. */
export const EMBED_INDEX_PAGE = `<!doctype html>
<meta charset="utf-8">
<title>Raftarium</title>
<script>
  location.replace('embed.html' + location.hash.replace('&cue=', '&t=cue:').replace('&v=', '&seed='));
</script>
`;
