export const chapterCaptions = {
  tryIt: 'Under “Members”, add one more voter, then remove the leader itself. Who makes up the majority at each step?',
  parts: {
    jump: 'All at once',
    joint: 'Joint consensus',
    one: 'One server at a time',
    slow: 'Too slow',
    wait: 'When to wait',
    early: 'The 2015 bug',
    fixed: 'The fix',
  },
  steps: {
    'jump-ask': {
      say: 'This cluster has {count} members, and we want to add {fresh} at once. With a rule off, a single entry can do that.',
    },
    'jump-entry': {
      say: '{leader} appends the new **configuration** and starts using it right away. A partition keeps the entry from reaching {rest}.',
      ask: 'Before the leaders appear, have the class find two majorities that don’t overlap.',
    },
    'jump-old': {
      say: '{leader} and {rival} both run. {leader} is still using the old configuration, where {count} of {of} is a majority, so it wins term {leaderTerm}.',
    },
    'jump-both': {
      say: '{actor} wins the same term under the new configuration. The old and new majorities have no server in common, so there are two leaders.',
    },
    'jump-told': {
      say: 'Both leaders can commit, so one client is told that x is {one} and the other that it’s {other}. This is a **split brain**.',
    },
    'joint-learn': {
      say: '**Joint consensus** is the safe way to change several servers at once. First, {fresh} catch up as learners.',
    },
    'joint-begin': {
      say: '{leader} appends an entry that holds both configurations. Now every decision needs a majority of each.',
      ask: 'Draw two circles for the old and new configurations. During the change, every decision needs a majority of both.',
    },
    'joint-half': {
      say: 'A majority of the new configuration has acknowledged the joint entry, but a majority of the old one hasn’t, so it can’t commit yet.',
    },
    'joint-commit': {
      say: 'Now both majorities have it, so it commits. Only then does {leader} append an entry with just the new configuration.',
    },
    'joint-leave': {
      say: 'That entry needs only the new majority. {actor} isn’t part of it, so it doesn’t count itself this time, and steps down once the entry commits.',
    },
    'joint-lead': {
      say: 'The new configuration elects {leader}, though the removed {removed} runs too. At no point could the old and new ones both decide on their own.',
    },
    'one-learn': {
      say: 'Many systems change just one server at a time. {fresh} starts with an empty log, so it first catches up as a **learner**, which has no vote.',
    },
    'one-entry': {
      say: 'Once {fresh} has caught up, {leader} appends an entry to make it a voter. That’s safe, since any {need} of the {after} overlap with any old majority.',
      ask: 'Ask for a majority of three and a majority of four that don’t overlap. There are none.',
    },
    'one-commit': {
      say: 'Servers use a new **configuration** as soon as they store it, so the change itself takes {count} of the {after} members to commit.',
      tryIt: 'Remove {leader} itself. How long does it stay the leader, and which servers count toward its majority?',
    },
    'slow-behind': {
      say: 'What if the learner’s link is slow? Each round sends {slow} the entries it’s missing, but by the time they arrive, the log has grown again.',
      ask: 'Ask what would happen if S4 were already a voter. The majority would be larger, and one member could not keep up.',
    },
    'slow-round': { say: 'Round after round, {slow} stays behind, because its link is too slow.' },
    slow: {
      say: '{slow} is only one entry behind, but all {rounds} rounds took longer than an election timeout. A voter that slow could stall commits, so {leader} gives up.',
    },
    'wait-early': {
      say: 'Sometimes a change has to wait. {leader} was just elected, and it refuses any change until it has committed an entry from its own term.',
    },
    'wait-second': {
      say: 'Later, {leader} starts removing {gone}. Until that commits, it refuses to add {fresh}, since changes that pile up can create disjoint majorities.',
      ask: 'Ask why changes go one at a time. Majorities are guaranteed to overlap only if the configurations differ by one server.',
    },
    'early-add': {
      say: 'Why must a new leader commit first? Here that rule is off. First, {leader} starts adding {fresh} to a cluster of {count}, but both get cut off.',
    },
    'early-next': {
      say: 'The other servers never saw that change, so they elect {leader} under the old configuration.',
    },
    'early-remove': {
      say: 'The partition shifts, and {leader} removes {gone} before its own no-op has committed. This is the change that the rule would have stopped.',
    },
    'early-commit': {
      say: 'With {gone} removed, {count} of {of} servers are a majority, so the change commits.',
      ask: 'This algorithm was published in 2014 and corrected in 2015. Have the class find the two majorities. One is S2 and S3, and the other is S1, S4, and S5.',
    },
    'early-back': {
      say: 'But {leader} never heard that it was removed. It wins under its configuration of {all}, and no server that voted for it has the committed entries.',
    },
    'early-lost': {
      say: 'The network heals, and {leader} starts to overwrite the committed entries.',
    },
    'early-rule': {
      say: 'With the partition gone, {leader} overwrites every copy, so committed entries are lost. This bug was in the published algorithm for about a year.',
    },
    'fixed-waits': {
      say: 'With the rule on, {actor} must first commit its no-op under the old configuration. It can’t reach a majority, so it refuses to remove {gone}.',
      ask: 'Ask what would happen if S4 had the no-op too. It would commit, and S4 would never vote for S1.',
    },
    'fixed-back': { say: 'As before, {leader} wins a new term on the other side.' },
    'fixed-safe': {
      say: 'After the network heals, {leader} overwrites both copies of {actor}’s entry. But that entry never committed, so this time nothing is lost.',
    },
  },
};
