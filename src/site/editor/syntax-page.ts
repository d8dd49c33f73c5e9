/** `llms.txt`, a page that's enough to write a scenario. The build imports this file, so it names its imports in full. */
import { syntaxReferenceTexts } from '../../i18n/en/scenario-text/syntax-reference.ts';

const EXAMPLES = [
  `# A split vote
servers 4
> S1 and S3 each get two votes in term 1. Neither wins.
S1 times out, sent only to S2
S3 times out, sent only to S4
> S1 wins term 2.
S1 times out`,
  `# A leader in the minority
servers 5
elect S1
> S1 can't commit x=1.
cut S1 S2 | S3 S4 S5
write x=1 at S1
> S3 wins and commits x=2.
S3 times out
write x=2 at S3
> S1 steps down, and x=1 is overwritten.
heal
S3 sends heartbeats`,
  `# A stale log loses
S1: 1 1 1
S2: 1 2
S3: 1 2
> S1 loses, because its last term is older.
S1 times out
> S2 wins.
S2 times out
> S2 repairs S1's log.
write x=1 at S2`,
  `# A retry is applied once
servers 3
elect S1
> The write commits, but the client never hears.
write x++ at S1, answer lost
> S2 takes over and answers that x is 1.
crash S1
S2 times out
retry at S2`,
  `# A server returns with a higher term
servers 3
elect S1
> S3 reaches term 5 alone.
isolate S3
S3 times out 4 times
> S1 discovers term 5 and steps down.
rejoin S3
S1 sends heartbeats`,
];

const listOf = (entries: readonly (readonly string[])[]) =>
  entries.map(([lines, meaning]) => `- \`${lines.replaceAll('\n', '`, `')}\`: ${meaning}.`).join('\n');

const { rules, lines, suffixesTitle, suffixes } = syntaxReferenceTexts;

export const SYNTAX_PAGE = `# Raftarium scenarios

> A scenario is a text file that Raftarium plays on a simulated Raft cluster. List the servers, then write one action per line. Each action runs until its messages are delivered. Without \`with no-op\`, a new leader commits older entries only along with a new write.

**Rules**

${rules.map((rule, i) => `${i + 1}. ${rule}`).join('\n')}

**Lines**

${listOf(lines)}

**${suffixesTitle}**

${listOf(suffixes)}

**Examples**

${EXAMPLES.map((example) => `\`\`\`raft\n${example}\n\`\`\``).join('\n\n')}

**Check the result**

Captions aren't checked. Run \`npx raftarium ask story.raft --step last\` (or \`--step 2\`), and compare them with the logs, events, and notes that it prints. It also lists every line that it can't read.
`;
