// npm runs this before packing, and after installing this project from git. Both need a build. `npm ci` doesn't, and
// `npx raftarium` builds by itself, where npm doesn't hide the message that it's doing so.
if (!['ci', 'exec'].includes(process.env.npm_command)) await (await import('./package-build.mjs')).build();
