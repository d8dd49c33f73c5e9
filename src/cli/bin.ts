/** The entry of the built command, which `launcher.mjs` runs. */
import { main } from './raftarium';

/** A reader such as `head` may close the pipe early, which is not an error. */
const leaveQuietly = (error: NodeJS.ErrnoException) => {
  if (error.code === 'EPIPE') process.exit(0);
  throw error;
};

process.stdout.on('error', leaveQuietly);
process.stderr.on('error', leaveQuietly);
process.exitCode = await main(process.argv.slice(2));
