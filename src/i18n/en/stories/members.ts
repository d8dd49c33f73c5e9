export const chapterCaptions = {
  tryIt: 'Under “Members”, add one more voter, then remove the leader itself. Who makes up the majority at each step?',
  parts: {
    jump: 'All at once',
    joint: 'Joint consensus',
    one: 'One server at a time',
    slow: 'Too slow',
    wait: 'What must wait',
    early: 'The bug of 2015',
  },
  steps: {
    'jump-ask': {
      say: '{old} vote; {fresh} are to join, both at once. With this rule off, one entry may do that. Is it safe?',
    },
    'jump-entry': {
      say: '{leader} appends the new members as entry {last} and goes by them at once. A cut keeps it from {rest}.',
      ask: 'Let the audience find the two majorities that don’t overlap, before the leaders appear.',
    },
    'jump-old': {
      say: '{leader} still goes by the old members: {voters} are {count} votes of {of}, a majority. It wins term {leaderTerm}.',
    },
    'jump-both': {
      say: '{actor} goes by the new ones: {voters}, {count} of {of}. Two leaders in the same term, {actorTerm}! With the rule off, Raft breaks.',
    },
    'jump-told': {
      say: '{both} can both commit. Client {first} hears that x is {one}, client {second} that x is {other}. This is split brain.',
    },
    'joint-learn': {
      say: 'Joint consensus is the safe way to change many. {old} vote so far; {fresh} are to join. First they catch up, without a vote.',
    },
    'joint-begin': {
      say: '{leader} appends entry {last}, called C_old,new. Whoever has it needs a majority of {old}, and also one of {fresh}, for everything.',
      ask: 'Draw two circles, old and new. During the change, every decision needs most of both.',
    },
    'joint-half': {
      say: 'As far as {leader} knows, {known} have entry {entry}: a majority of {fresh}, but not of {old}. So it isn’t committed.',
    },
    'joint-commit': {
      say: '{known} have confirmed entry {entry}, a majority of both: it is committed. So {leader} appends C_new, entry {last}, which names only {fresh}.',
    },
    'joint-leave': {
      say: 'C_new, entry {entry}, is on a majority of {fresh}. {actor} isn’t among them. It led until here without counting itself, and now steps down.',
    },
    'joint-lead': {
      say: '{leader} leads the new members, {fresh}. Old and new could never decide on their own: in between, both had to agree.',
    },
    'one-learn': {
      say: 'There is a simpler way: one server at a time. {fresh} has just started with an empty log. First it catches up, without a vote.',
    },
    'one-entry': {
      say: '{fresh} has caught up, and entry {last} makes it a voter: {before} become {after}. Each server goes by that entry as soon as it has it.',
      ask: 'Ask for a majority of three and a majority of four that don’t overlap. There are none.',
    },
    'one-commit': {
      say: 'Committed. Any {count} of these {after} share a server with any {less} of the old {before}: old and new can’t elect rival leaders.',
      tryIt: 'Remove {leader} itself. How long does it go on leading, and who does it count?',
    },
    'slow-round': {
      say: 'Here, the newcomer {slow} has a slow link. Round {round} is to bring it to entry {target}; it has {has}. And while it learns, the log grows.',
      ask: 'Ask what would happen if S4 had a vote already. The majority would be larger, and one member could not keep up.',
    },
    slow: {
      say: 'Too slow again. {leader} gives up on {slow}, and the members stay as they were. A slow newcomer holds nobody up.',
    },
    'wait-early': {
      say: '{leader} has only just won when somebody asks it for a change. It refuses: no entry of its own term is committed yet.',
    },
    'wait-second': {
      say: 'Entry {last}, which removes {gone}, isn’t committed yet. So {leader} refuses to add {fresh}: one change at a time.',
      ask: 'Ask why changes go one at a time. Majorities are only sure to overlap if the members differ by one.',
    },
    'early-add': {
      say: 'Why wait? With that rule off, {leader} adds {fresh}, and a cut leaves the entry on {holders}.',
    },
    'early-next': {
      say: '{leader} has never heard of it. By the old members, {voters} are {count} votes of {of}: it wins term {leaderTerm}.',
    },
    'early-remove': {
      say: '{leader} removes {gone} at once, with nothing of its own term committed. The rule would have made it wait.',
    },
    'early-commit': {
      say: '{known} have entry {commit}: {count} of the {of} that are left. {leader} takes it for committed.',
      ask: 'Published in 2014, corrected in 2015. Let the audience find the two majorities: S2 and S3, and S1, S4 and S5.',
    },
    'early-back': {
      say: 'But {leader} goes by its own entry: {voters} are {count} of {of}. It wins term {leaderTerm}, and doesn’t have the committed entry!',
    },
    'early-lost': {
      say: '{actor} follows {leader}’s log and deletes entry {entry}, which {was} had committed. With the rule off, committed entries get lost.',
    },
    'early-rule': {
      say: 'The cure, found in 2015: before it changes the members, {other} must commit an entry of its own term.',
    },
  },
};
