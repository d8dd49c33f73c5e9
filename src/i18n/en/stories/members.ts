export const chapterCaptions = {
  tryIt: 'Under “Members”, add one more voter, then remove the leader itself. Who makes up the majority at each step?',
  parts: {
    jump: 'All at once',
    joint: 'Joint consensus',
    one: 'One server at a time',
    slow: 'Too slow',
    wait: 'When a change has to wait',
    early: 'The 2015 bug',
  },
  steps: {
    'jump-ask': {
      say: '{old} are the voters, and we want to add {fresh} at the same time. With a rule off, a single entry can do that. Is it safe?',
    },
    'jump-entry': {
      say: '{leader} appends the new configuration as entry {last} and starts using it immediately. A partition keeps the entry from reaching {rest}.',
      ask: 'Before the leaders appear, have the class find two majorities that don’t overlap.',
    },
    'jump-old': {
      say: '{leader} is still using the old configuration, where {voters} make a majority ({count} of {of}). It wins term {leaderTerm}.',
    },
    'jump-both': {
      say: '{actor} is using the new configuration, where {voters} make a majority ({count} of {of}). With the rule off, term {actorTerm} now has two leaders.',
    },
    'jump-told': {
      say: '{both} can both commit. Client {first} is told that x is {one}, while client {second} is told that it’s {other}. This is a split brain.',
    },
    'joint-learn': {
      say: 'Joint consensus is the safe way to change several servers at once. {old} are the voters. {fresh} are joining, and they first catch up as learners.',
    },
    'joint-begin': {
      say: '{leader} appends entry {last}, called C_old,new. A server with this entry needs a majority of {old} and a majority of {fresh} for every decision.',
      ask: 'Draw two circles for the old and new configurations. During the change, every decision needs a majority of both.',
    },
    'joint-half': {
      say: 'As far as {leader} knows, {known} have entry {entry}. That’s a majority of {fresh} but not of {old}, so it isn’t committed.',
    },
    'joint-commit': {
      say: '{known} have acknowledged entry {entry}. That’s a majority of both, so it commits. {leader} then appends C_new as entry {last}, listing only {fresh}.',
    },
    'joint-leave': {
      say: 'C_new, entry {entry}, is on a majority of {fresh}. {actor} isn’t one of them. It saw the change through without counting itself, and now it steps down.',
    },
    'joint-lead': {
      say: '{leader} is the leader of the new configuration, {fresh}. At no point could the old and new configurations each make decisions on their own.',
    },
    'one-learn': {
      say: 'A simpler approach is to change one server at a time. {fresh} has just started with an empty log, so it first catches up as a learner.',
    },
    'one-entry': {
      say: '{fresh} has caught up, and entry {last} makes it a voter, growing the cluster from {before} to {after}. Each server uses the new configuration as soon as it has the entry.',
      ask: 'Ask for a majority of three and a majority of four that don’t overlap. There are none.',
    },
    'one-commit': {
      say: 'The change commits. Any {count} of these {after} servers overlap with any {less} of the old {before}, so the old and new configurations can’t elect rival leaders.',
      tryIt: 'Remove {leader} itself. How long does it stay the leader, and which servers count toward its majority?',
    },
    'slow-round': {
      say: 'This time, the new server, {slow}, has a slow link. Round {round} should take it from entry {has} to entry {target}, but the log keeps growing in the meantime.',
      ask: 'Ask what would happen if S4 were already a voter. The majority would be larger, and one member could not keep up.',
    },
    slow: {
      say: 'It’s too slow again. {leader} gives up on {slow} and leaves the configuration unchanged, so the slow server never holds up a commit.',
    },
    'wait-early': {
      say: '{leader} gets a membership change right after winning the election. It rejects the change because it hasn’t committed an entry from its own term yet.',
    },
    'wait-second': {
      say: 'Entry {last}, which removes {gone}, isn’t committed yet, so {leader} refuses to add {fresh}. Only one change can be in progress at a time.',
      ask: 'Ask why changes go one at a time. Majorities are guaranteed to overlap only if the configurations differ by one server.',
    },
    'early-add': {
      say: 'Why must a new leader commit an entry first? Let’s run with that rule off. {leader} adds {fresh}, but a partition leaves the entry on only {holders}.',
    },
    'early-next': {
      say: '{leader} never saw that entry. In the old configuration, {voters} make a majority ({count} of {of}), so it wins term {leaderTerm}.',
    },
    'early-remove': {
      say: '{leader} removes {gone} right away, before committing anything from its own term. The rule would have made it wait.',
    },
    'early-commit': {
      say: '{known} have entry {commit}. That’s {count} of the {of} remaining members, so {leader} considers it committed.',
      ask: 'This algorithm was published in 2014 and corrected in 2015. Have the class find the two majorities. One is S2 and S3, and the other is S1, S4, and S5.',
    },
    'early-back': {
      say: 'But {leader} is using its own configuration, where {voters} make a majority ({count} of {of}). It wins term {leaderTerm} without the committed entry.',
    },
    'early-lost': {
      say: '{actor} adopts {leader}’s log and deletes entry {entry}, which {was} had committed. With the rule off, committed entries get lost.',
    },
    'early-rule': {
      say: 'The fix, published in 2015, is that {other} must commit an entry from its own term before it changes the configuration.',
    },
  },
};
