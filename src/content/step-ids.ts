// Written by `npm run golden -- step-counts`. Do not edit.

/** The space-separated IDs of the steps that a lesson's `chapter` line can link to, for each tour and chapter. */
export const STEP_IDS: Readonly<Record<string, string>> = Object.fromEntries([
  [
    'tour',
    'server word remembers dies copies survives misses disagree consensus users raft followers timer candidate term own-vote asks votes leader only-one heartbeats calm ready request log unsafe replicate confirm committed value answer learns lost enough machines deterministic what-if down silence tie both-ask split random first lacks refused majority never wins catches-up goes-on returns repaired lacks-2 lacks-2-answer five apart elect two-leaders milk stuck count-all other-side commits heals steps-down overwritten three-roles roles kept same available waits odds end',
  ],
  [
    'tour-2',
    'entries index entry-term commit-index state-machine unaware leader-commit alone successor differ tells-apart terms-rise turn-commit turn-commit-answer turn-commit-2 turn-commit-2-answer append appended applies-wrong state-machine-safety append-again append-entries prev-log check same-word chain log-matching turn-append turn-append-answer turn-append-2 turn-append-2-answer repair next-index heartbeat-check no-holes second-try steps-back conflict match-index lost-copies guess append-only piece commit-cap capped delete-all overtakes deletes-word only-conflict turn-delete turn-delete-answer turn-delete-2 turn-delete-2-answer longest shorter longest-rule longest-harm longest-again request-vote last-term length restriction turn-vote turn-vote-answer turn-vote-2 turn-vote-2-answer turn-vote-3 turn-vote-3-answer on-majority uncopied rival returns counted rival-returns rival-wins figure-8 not-committed own-term with-it rival-refused no-op turn-count turn-count-answer turn-count-2 turn-count-2-answer completeness late-copy first-without assumption overlap early-vote voter other-leader still-has fails same-last-term winner later-terms passed-on no-first through-later leader-completeness voted-first gap-in-proof slow-confirmation replaced late-commit older-term turn-late turn-late-answer turn-late-2 turn-late-2-answer disk grants votes forgets two-leaders voted-for remembers gives-way slow-disk early-yes log-lost disk-first volatile restored turn-save turn-save-answer turn-save-2 turn-save-2-answer end',
  ],
  [
    'tour-3',
    'no-answer waits answer-lost other-client retry twice serial same-serial once who-leads redirect found turn-retry turn-retry-answer turn-retry-2 turn-retry-2-answer read deposed written stale read-again asks-first silent fresh lags read-own-term linearizable turn-read turn-read-answer turn-read-2 turn-read-2-answer timeouts broadcast room quick world too-short no-leader longer price timing turn-timeout turn-timeout-answer turn-timeout-2 turn-timeout-2-answer grows outdated needs-log snapshot last-included each behind install installed turn-snapshot turn-snapshot-answer turn-snapshot-2 turn-snapshot-2-answer swap at-once in-force switched old-list two-majorities swap-again catch-up joint both joint-commits new-list one-server one-at-a-time first-change second-change leave leaves-early undone again leave-again leads-on steps-down turn-members turn-members-answer turn-members-2 turn-members-2-answer turn-members-3 turn-members-3-answer turn-members-4 turn-members-4-answer end',
  ],
  ['repairing-logs', 'logs leader probe refused agreed a e b f met own d commit'],
  [
    'election-restriction',
    'away commit crash stands asks refuse alone other even wins filled compare longer newer older result',
  ],
  [
    'earlier-terms',
    'a a-crash b b-entry b-crash c c-copy c-held c-own d-crash d d-gone d-all again e-own e e-refuse e-safe off off-commit off-gone off-broken',
  ],
  [
    'leader-crashes',
    'before-crash before-lead before-retry before-done alone-append alone-crash alone-lead alone-done alone-gone some-store some-crash some-lead some-commit some-twice some-once all-store all-lead all-commit all-once committed committed-crash committed-told committed-lead committed-kept answer-lost answer-all answer-crash answer-retry answer-once',
  ],
  [
    'reads',
    'log-ask log-append log-done index-note index-yes lease stale cut-asks cut-waits cut-few cut-down cut-done old old-told leased lease-over lease-asks lease-few new-waits new-own new-done follower-asks follower-index follower-told follower-answers off off-broken off-consul',
  ],
  ['snapshots', 'grow full take last own on down restart applied behind send install known usual tail stays late'],
  [
    'members',
    'jump-ask jump-entry jump-old jump-both jump-told joint-learn joint-begin joint-half joint-commit joint-leave joint-lead one-learn one-entry one-commit slow-behind slow-round slow wait-early wait-second early-add early-next early-remove early-commit early-back early-lost early-rule fixed-waits fixed-back fixed-safe',
  ],
  [
    'staying-calm',
    'cut grows back deposed again ask would refuse calm removed stray ignore deaf unheard lost heard begin hold stand handed lose abandon wanted never',
  ],
  ['many-groups', 'split alpha beta load spread crash on wait won back same'],
  ['slow-disks', 'slow waits stands replaced late down follower blame patient hand-over quick'],
  ['lost-quorum', 'stored gone back alone mended repaired kept survivor lacks grown never'],
  ['replacing-servers', 'dead added fails stuck removed joined goes-on leaves alone last back strangers behind'],
  ['what-clients-do', 'lost each unknown twice numbered once if refused outside'],
  ['cluster-size', 'pair worse many withstands first liar promised forgotten gone'],
  [
    'two-phase-commit',
    'all-or-none ask promise decided tell done no called-off crash neither locked recover free impatient torn',
  ],
  ['paxos', 'one-value prepare promise propose chosen crash late report adopt again rivals duel patience leader slots'],
  ['zab', 'passed-on proposed committed crash vote better elected epoch share history alone meanwhile cut like-raft'],
  [
    'viewstamped-replication',
    'next-in-line in-memory done crash call logs best kept blank told recovered power-cut like-raft',
  ],
  [
    'same-trouble',
    'dies taken-over answered back splits both-sides through heals gone nobody return slow not-waiting last beside',
  ],
  [
    'replicated-state',
    'one lost three still charge noted copies promise list race plums enough alone asks log send safe follow order same crash lead read answer',
  ],
  [
    'log-replication',
    'quiet asks redirect append send check disk stored first-yes commit answer tell learn same direct round agree pulse count counted',
  ],
  [
    'majorities',
    'asking elected kept apart both-lead one-vote bread plums neither silent milk odds meet votes stored cut two shared few many crash stuck restart on odd',
  ],
  ['terms-and-roles', 'quiet candidate requests adopts leader cut next two back refuse down end'],
  [
    'leader-election',
    'timers timeout requests vote disk counted wins announce reset heartbeat crash silence both second wins-again yields',
  ],
  ['split-votes', 'crash both crossing given late tie wait again tie-again first votes too-late wins end'],
  ['partition', 'cut asks few stands two asks-too many told heal refuse down gone retry end agree'],
  ['consistency-check', 'crash without leader restart probe refuse step again down meet match matching'],
  ['election-timeouts', 'far impatient next churn matched calm pause defaults'],
  [
    'where-raft-stands',
    'asked commit-lost paxos-lost zab-lost raft-lost raft-elects raft-goes-on parted commit-cut paxos-cut zab-cut raft-two raft-told raft-heals raft-stays',
  ],
]);
