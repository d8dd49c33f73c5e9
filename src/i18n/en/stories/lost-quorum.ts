export const chapterCaptions = {
  tryIt:
    'In the first cluster, one server is still down. Restart it, too: what does it have to learn before it is up to date?',
  parts: {
    gone: 'One is left',
    survivor: 'A new cluster',
  },
  steps: {
    stored: {
      say: '{holders} have stored the write, and that is a majority: x is {value}, and the client knows it. {away} was down at the time.',
      ask: 'Ask: what should this one server do? Waiting is right, although it helps nobody.',
    },
    gone: { say: 'Now {dead} crash, too. No server is running.' },
    back: { say: 'Only {back} starts again, and it lacks the write.' },
    alone: {
      say: '{actor} asks for votes again and again, and can never win: it needs {majority} votes of {all}. Raft has no way out of this. You have.',
    },
    repaired: {
      say: 'First way out: repair one of the others. {leader} still has the write on its disk, and wins. Nothing is lost.',
    },
    kept: { say: 'x is {value}, as the client was told. So try this first, even if it takes a day.' },
    survivor: {
      say: 'No disk can be saved? Then start a new cluster from what is left. {leader} is its only member, so its own vote is enough.',
    },
    lacks: {
      say: '{leader} takes writes again, but x is {value}. The newest write to x was confirmed, and is lost: this disk never had it.',
      ask: 'Ask what the operators must tell their users now. Some writes that were confirmed are gone.',
    },
    grown: {
      say: '{fresh}, both new, have joined: {count} members again. A backup works the same way, but lacks everything since it was made.',
    },
    never: {
      say: 'Writes go on: x is {value}. Never start the old servers again. They still know each other, and would be a second cluster.',
    },
  },
};
