/** The figures beside the rules, written as scenario text. `i18n` has a sentence for each `>`. */
const LED = 'S1: 1 |, leader\nS2: 1 |\nS3: 1 |';

export const SUMMARY_FIGURES = {
  roles: `
    servers 3
    as roles
    hide timers verdicts
    >
    S1 times out, only to nobody
    S2 times out, only to nobody
    >
    S1 times out, until S2 hears
    >
    go on
    >
    S3 times out, until S1 hears
    >
    crash S1
    go on
    restart S1`,
  election: `
    servers 3
    figure ring, without logs values client
    >
    S1 times out, until S2 answers
    >
    wait 30 ms`,
  silence: `
    ${LED}
    figure ring, without logs values client
    >
    S1 sends heartbeats
    >
    crash S1
    >
    S2 times out`,
  'one-vote': `
    servers 3
    figure ring, without logs values client
    >
    S1 times out, only to S2
    >
    S3 times out, only to S2`,
  yield: `
    servers 3
    figure ring, without logs values client
    >
    S3 times out, only to nobody
    >
    S1 times out`,
  tie: `
    servers 4
    figure ring, without logs values client
    >
    S1 times out, only to S2
    S3 times out, only to S4
    >
    S3 times out`,
  'old-leader': `
    ${LED}
    figure ring, without logs values client
    >
    cut S1 | S2 S3
    S2 times out
    >
    heal
    S1 sends heartbeats`,
  restart: `
    S1: 1 1 |
    S2: 1 1 |
    S3: 1 1 |
    figure without values client
    >
    S1 times out
    >
    crash S2
    >
    restart S2`,
  'up-to-date': `
    S1: 1 1 1 1
    S2: 1 2
    S3: 1 2
    figure without values client
    >
    S1 times out
    >
    elect S3`,
  write: `
    ${LED}
    >
    write x←3 at S1, until entry 2 commits
    >
    wait 30 ms
    >
    S1 sends heartbeats`,
  gap: `
    S1: 1 1 1
    S2: 1 1 1
    S3: 1
    figure without values client
    >
    S1 times out, until S1 leads
    >
    wait 150 ms`,
  conflict: `
    S1: 1 3
    S2: 1 3
    S3: 1 2 2
    figure without values client
    >
    S1 times out, until S1 leads
    >
    wait 150 ms`,
  'old-entry': `
    S1: 1 | 2
    S2: 1 |
    S3: 1 |
    >
    S1 times out
    >
    write x←3 at S1`,
  retry: `
    ${LED}
    >
    write x←3 at S1, answer lost
    >
    write x←4 at S1, from client 2
    >
    retry at S1`,
  read: `
    S1: 1:x←3 |, leader
    S2: 1:x←3 |
    S3: 1:x←3 |
    >
    read x at S1, until S2 answers
    >
    go on`,
  'no-op': `
    S1: 1:x←3 |, down
    S2: 1:x←3
    S3: 1:x←3
    with no-op
    figure without client
    >
    S2 times out, until S2 leads
    >
    go on`,
  'slow-votes': `
    servers 3
    figure ring, without logs values client
    delay 200 ms
    timeout 1 s
    timeout S1 300 ms
    >
    wait 650 ms
    >
    timeout 2 to 4 s
    wait until somebody leads`,
  snapshot: `
    S1: 1:x←1 1:x←2 1:x←3 |, leader
    S2: 1:x←1 1:x←2 1:x←3 |
    S3: 1:x←1 |
    figure without client
    >
    snapshot S1
    >
    copy S1 to S3`,
  'one-more': `
    ${LED}
    figure without values client
    >
    add S4, until S4 answers
    >
    go on`,
  joint: `
    ${LED}
    figure without values client
    >
    add S4 S5, until entry 2 commits
    >
    go on`,
  leave: `
    ${LED}
    figure without values client
    >
    remove S1, until sent
    >
    go on`,
};

export type SummaryFigureId = keyof typeof SUMMARY_FIGURES;

/** The only figures that show the timers. */
const TIMED: readonly SummaryFigureId[] = ['silence', 'slow-votes'];

/** The scenario text for a figure that plays by itself, with these sentences as its captions. */
export function summaryFigureText(id: SummaryFigureId, sentences: readonly string[]): string {
  const [start, ...steps] = SUMMARY_FIGURES[id].replace(/^ +/gm, '').split(/^>/m);
  const unseen = TIMED.includes(id) ? 'keys' : 'keys timers';
  return [`${start}figure loop\nhide ${unseen}\n`, ...steps.map((lines, i) => `> ${sentences[i]}${lines}`)].join('');
}
