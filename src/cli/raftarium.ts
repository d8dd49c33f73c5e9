/** The command `raftarium`. Without a subcommand it serves the page. */
import { didYouMean, printHelpIfAsked, printUsageError } from './arguments';
import { DEFAULT_PORT } from './package-info';

const COMMANDS: Readonly<Record<string, () => Promise<{ main(argv: string[]): Promise<number> }>>> = {
  serve: () => import('./serve'),
  class: () => import('./class'),
  open: () => import('./open'),
  export: () => import('./export'),
  trace: () => import('./trace'),
  show: () => import('./show'),
  ask: () => import('./ask'),
  draw: () => import('./draw'),
  explain: () => import('./explain'),
  instrument: () => import('./instrument'),
  hunt: () => import('./hunt'),
  lab: () => import('./lab'),
  bench: () => import('./bench'),
};

const HELP = `
Raftarium, an interactive visualization of the Raft consensus algorithm

  raftarium               serves the page at http://127.0.0.1:${DEFAULT_PORT}/ and opens it (--port, --host, --no-open)
  raftarium class         serves the page to a class, so students can answer questions on their phones
  raftarium open FILE     opens a recording, cluster logs, a saved run, or a link in your browser
  raftarium export DIR    writes the page and the embed for your own site
  raftarium trace         prints a run as raft-trace/1
  raftarium show LINK     prints the run in a link as JSON
  raftarium ask FILE      checks whether a set of logs is possible, who can win, and which entries are safe
  raftarium draw FILE     draws a scenario as SVG
  raftarium explain FILE  reads cluster logs and explains each leader change
  raftarium instrument    adds a tracer to your Raft lab for MIT's course
  raftarium hunt          looks for a run that breaks a safety property
  raftarium lab ID        runs an experiment on thousands of clusters
  raftarium bench         measures how fast the engine is

  raftarium COMMAND --help
`;

export async function main(argv: string[]): Promise<number> {
  const [name = '', ...rest] = argv;
  if (name === 'help' && rest.length > 0) return main([...rest, '--help']);
  if (printHelpIfAsked([name === 'help' ? '--help' : name], HELP)) return 0;
  if (name === '' || name.startsWith('-')) return (await COMMANDS.serve()).main(argv);
  if (Object.hasOwn(COMMANDS, name)) return (await COMMANDS[name]()).main(rest);
  return printUsageError('raftarium', `unknown command "${name}"; ${didYouMean(name, Object.keys(COMMANDS))}`);
}
