export const challengeTexts = {
  'joint-majority': {
    ask: {
      joint:
        'Two servers are joining {oldOnes} using joint consensus. {informed} have the joint entry when the network splits.',
      single: '{newOnes} is joining {oldOnes}. {informed} have the new configuration when the network splits.',
      jump: 'With one rule disabled, two servers join {oldOnes} in one step. {informed} have the new configuration when the network splits.',
    },
    parts: { commit: 'Which sides can elect a leader and commit' },
    words: { sideA: '{sideA}', sideB: '{sideB}' },
    why: {
      joint:
        'Only {able} can commit, because the other side has no majority of the old servers. During joint consensus, {leader} needs separate majorities of the old and new configurations.',
      single:
        'Only {able} can commit, because the other side has no majority of its configuration. Old and new majorities overlap when only one server joins, so no joint step is needed.',
      both: 'Each side thinks it has a majority. {sideA} use the old configuration, while {sideB} use the new one. Both sides commit, and their logs diverge permanently.',
    },
    change: {
      joint: 'Replay without joint consensus',
      single: 'Replay with the rule off',
      jump: 'Replay with the rule on',
    },
  },
  'leaving-early': {
    ask: {
      off: 'With one rule disabled, {leader} removes itself and leaves before the change commits. Its first messages about the change are lost.',
      offCrashed:
        'With one rule disabled, {leader} removes itself and leaves before the change commits. Its first messages are lost, and {down} is down.',
      on: 'The leader, {leader}, removes itself. Its first messages about the change are lost.',
      onCrashed:
        'The leader, {leader}, removes itself. Its first messages about the change are lost, and {down} is down.',
    },
    parts: { leader: 'Who is the leader {seconds}\u00a0s later' },
    why: {
      stuck:
        'No server can win without {leader}’s vote. Its log is ahead, so it always votes no, and it no longer starts elections itself. That leaves {alive} of {all} votes, and a winner needs {majority}.',
      luck: 'Luckily, enough servers were up to elect {winner}. {leader} left before the others learned about the change. With fewer servers running, no leader could ever have been elected again.',
      stays:
        '{leader} stayed on as the leader and kept retrying until the change was committed. Then it stepped down, and the others elected {winner}.',
    },
    change: {
      off: 'Replay with the rule on',
      offCrashed: 'Replay with the rule on',
      on: 'Replay with the rule off',
      onCrashed: 'Replay with the rule off',
    },
  },
  'many-groups': {
    ask: {
      one: '{alpha} leads group α, {beta} leads β, and {gamma} leads γ. Now {down} crashes, and a client writes to each group.',
      follower:
        '{alpha} leads group α, {beta} leads β, and {gamma} leads γ. Now {down} crashes, and a client writes to each group.',
      majority:
        '{alpha} leads group α, {beta} leads β, and {gamma} leads γ. Now {down} crash, and a client writes to each group.',
    },
    parts: { elect: 'Which groups hold an election', answer: 'Which groups complete their write' },
    why: {
      one: 'A group needs an election only if {down} was its leader. Every group loses a server in the crash, but {up} of {all} are still up, so they all keep working.',
      follower:
        '{down} wasn’t the leader of any group, so no server times out. Each group loses a follower, but {up} out of {all} is still a majority.',
      majority:
        'The groups share the same servers, and {up} out of {all} isn’t a majority in any of them. Surviving leaders can’t commit anything, and candidates can’t win.',
    },
    change: { one: 'Crash {other} instead', follower: 'Crash {other} instead', majority: 'Crash only {other}' },
  },
};
