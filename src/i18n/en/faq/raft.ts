export const faqTexts = {
  'what-is-raft': {
    ask: 'What is Raft, in short?',
    answer:
      'Raft keeps the same data on several servers so that it survives when some of them crash. The servers elect a leader, and the leader replicates every change to each server’s log in the same order. A change takes effect only after a majority of the servers have stored it.',
    tryIt: 'Crash one server, then write something. Then crash a second one.',
    also: 'consensus, consensus algorithm, what is raft consensus, explain raft, introduction, replicated state machine, distributed consensus, raft, raft algorithm, raft for dummies, plain english',
  },
  paxos: {
    ask: 'What is Paxos, and why learn Raft instead?',
    answer:
      'Paxos is an older algorithm for the same problem of getting servers to agree even when some of them fail. Basic Paxos agrees on a single value, so every system that uses it has to work out the log, leader election, and membership changes for itself. Raft specifies all of that, and students understood it better in a study by its authors.',
    tryIt: 'Keep playing. How many servers have to accept x=5 before it’s chosen?',
    also: 'raft vs paxos, multi-paxos, difference between raft and paxos, simpler, understandable',
  },
  malice: {
    ask: 'What if someone takes over a server or forges messages?',
    answer:
      'Raft doesn’t protect you from that, because it assumes that servers may crash but never lie. Here, two servers vote twice and both win the same term, but even one such server can create two leaders. Keep attackers out with TLS and certificates, or use a Byzantine fault-tolerant protocol such as PBFT, which needs four servers to tolerate one liar.',
    tryIt: 'Open Rules, turn this rule back on, and replay the run.',
    also: 'byzantine fault, malicious, hacker, attacker, security, evil server, pbft, bft, forged messages, blockchain, lying node, untrusted, compromised',
  },
  name: {
    ask: 'Why is it called Raft?',
    answer:
      'A raft is made of logs, and so is Raft. Its authors also wanted a way off the island of Paxos. And they had four words in mind: reliable, replicated, redundant, and fault-tolerant.',
    tryIt: 'Write a few values and watch the logs grow.',
    also: 'name, acronym, what does raft stand for, meaning of raft',
  },
};
