export const faqTexts = {
  'what-is-raft': {
    ask: 'What is Raft, in short?',
    answer:
      'Raft keeps the same data on several servers, so that the data survives when some of them crash. The servers elect a leader, and the leader copies every change into everybody’s log, in one order. A change counts only once a majority of the servers has stored it.',
    tryIt: 'Crash one server, then write something. Then crash a second one.',
    also: 'consensus, consensus algorithm, what is raft consensus, explain raft, introduction, replicated state machine, distributed consensus, raft, raft algorithm, raft for dummies, plain english',
  },
  paxos: {
    ask: 'What is Paxos, and why learn Raft instead?',
    answer:
      'Paxos is the older algorithm for the same task: getting servers to agree although some of them fail. Basic Paxos agrees on a single value, and every system that uses it must work out the rest by itself: the log, the leader, changes of members. Raft describes all of that, and in the study of its authors students understood it better.',
    tryIt: 'Play on: how many servers must accept x=5 before it is chosen for good?',
    also: 'raft vs paxos, multi-paxos, difference between raft and paxos, simpler, understandable',
  },
  malice: {
    ask: 'What if someone takes over a server, or forges messages?',
    answer:
      'Raft does not protect you from that: it assumes that servers crash, but never lie. One server that votes twice is enough for two leaders in the same term, as here. Keep strangers out with TLS and certificates, or use a Byzantine protocol such as PBFT, which needs four servers to withstand one liar.',
    tryIt: 'Open the rules, switch this one on again, and play the run once more.',
    also: 'byzantine fault, malicious, hacker, attacker, security, evil server, pbft, bft, forged messages, blockchain, lying node, untrusted, compromised',
  },
  name: {
    ask: 'Why is it called Raft?',
    answer:
      'A raft is made of logs, and so is Raft. Its authors also wanted a way off the island of Paxos. And they had four words in mind: reliable, replicated, redundant, fault-tolerant.',
    tryIt: 'Write a few values, and watch the logs grow.',
    also: 'name, acronym, what does raft stand for, meaning of raft',
  },
};
