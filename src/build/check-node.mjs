// On an unsupported Node, npm silently skips Vite's native code, and Vite then crashes with misleading advice.
if (Number.parseInt(process.versions.node, 10) < 26) {
  process.stderr.write(
    `Raftarium needs Node 26 or later and doesn't run on ${process.versions.node}. Upgrade Node and run "npm ci" again.\n`,
  );
  process.exit(1);
}
