// On an unsupported Node, npm silently skips Vite's native code, and Vite then crashes with misleading advice.
const [major, minor] = process.versions.node.split('.').map(Number);
const isSupported = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22;
if (!isSupported) {
  process.stderr.write(
    `Raftarium needs Node 20.19+ or 22.12+ and doesn't run on ${process.versions.node}, so install Node 26 and run "npm ci" again.\n`,
  );
  process.exit(1);
}
