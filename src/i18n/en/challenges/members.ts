export const challengeTexts = {
  'joint-majority': {
    ask: {
      joint: '{oldOnes} are growing to five, by joint consensus. {informed} have that entry when the network is cut.',
      single: '{newOnes} is joining {oldOnes}. {informed} have that entry when the network is cut.',
      jump: 'A rule is off: {oldOnes} grow to five in one step. {informed} have that entry when the network is cut.',
    },
    parts: { commit: 'Which sides can elect a leader and commit' },
    words: { sideA: '{sideA}', sideB: '{sideB}' },
    why: {
      joint:
        '{leader} needs a majority of both the old members and the new. The joint entry demands that. Only one side has most of {oldOnes}, so the sides can’t decide against each other.',
      single:
        'Old and new majorities overlap when only one server joins. Any majority of {oldOnes} shares a server with any majority of the same plus one, so no joint step is needed.',
      both: 'Each side has a majority by its own count. {sideA} count by the old members, {sideB} by the new ones. Both commit, and their logs part for ever.',
    },
    change: {
      joint: 'The same in one step, the rule off',
      single: 'The same with the rule off',
      jump: 'The same with the rule on',
    },
  },
  'leaving-early': {
    ask: {
      off: 'A rule is off: {leader} removes itself, and leaves before that is committed. Its first messages about it get lost.',
      offCrashed:
        'A rule is off: {leader} removes itself, and leaves before that is committed. Its first messages get lost, and {down} is down.',
      on: 'The leader, {leader}, removes itself. Its first messages about it get lost.',
      onCrashed: 'The leader, {leader}, removes itself. Its first messages about it get lost, and {down} is down.',
    },
    parts: { leader: 'Who leads {seconds}\u00a0s later' },
    why: {
      stuck:
        'Without {leader}, nobody can ever win again. Its log is the newest, so it votes for nobody, and it starts no more elections itself. {alive} are fewer than {majority} of {all}.',
      luck: 'Luckily, enough others were up to elect {winner}. {leader} left, and nobody else knows of the change. With fewer servers, there would never be a leader again.',
      stays:
        '{leader} went on leading, and sent the messages again, until the change was committed. Only then did it leave, and the others elected {winner}.',
    },
    change: {
      off: 'The same with the rule on',
      offCrashed: 'The same with the rule on',
      on: 'The same with the rule off',
      onCrashed: 'The same with the rule off',
    },
  },
  'many-groups': {
    ask: {
      one: '{alpha} leads α, {beta} leads β and {gamma} leads γ. Now {down} crashes, and a client writes to each group.',
      follower:
        '{alpha} leads α, {beta} leads β and {gamma} leads γ. Now {down} crashes, and a client writes to each group.',
      majority:
        '{alpha} leads α, {beta} leads β and {gamma} leads γ. Now {down} crash, and a client writes to each group.',
    },
    parts: { elect: 'Which groups hold an election', answer: 'Which groups answer their write' },
    why: {
      one: 'Only what {down} led needs a new leader. A crash takes a server out of every group, but {up} of {all} are left, so every group goes on.',
      follower:
        '{down} led no group, so nobody’s timer runs out. Each group has lost a follower, and {up} of {all} are still a majority.',
      majority:
        'The groups share their servers, and {up} of {all} are no majority in any of them. Leaders that are left can’t commit anything, and candidates can’t win.',
    },
    change: { one: 'Crash {other} instead', follower: 'Crash {other} instead', majority: 'Crash {other} only' },
  },
};
