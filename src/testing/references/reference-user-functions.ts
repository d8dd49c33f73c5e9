import type { UserFunctionId } from '../../user-code/rules';

/** Raft's own rules, as a reader would write them. */
export const REFERENCE_USER_FUNCTIONS: Readonly<Record<UserFunctionId, string>> = {
  grantVote: `function grantVote(me, request) {
    if (request.term < me.currentTerm) return false;
    if (me.votedFor !== null && me.votedFor !== request.from) return false;
    if (request.lastLogTerm !== me.lastLogTerm) return request.lastLogTerm > me.lastLogTerm;
    return request.lastLogIndex >= me.lastLogIndex;
  }`,
  standForElection: 'const standForElection = (me) => ({ currentTerm: me.currentTerm + 1, votedFor: me.id });',
  countVotes: 'const countVotes = (me) => me.votes.length > me.servers.length / 2;',
  acceptEntries: `function acceptEntries(me, request) {
    return request.term >= me.currentTerm && me.log[request.prevLogIndex] === request.prevLogTerm;
  }`,
  keepEntries: `function keepEntries(me, request) {
    for (const { index, term } of request.entries) {
      if (index <= me.lastLogIndex && me.log[index] !== term) return index - 1;
    }
    return me.lastLogIndex;
  }`,
  commitEntries: `function commitEntries(me) {
    for (let index = me.lastLogIndex; index > me.commitIndex; index--) {
      const copies = me.servers.filter((id) => me.matchIndex[id] >= index);
      if (copies.length > me.servers.length / 2 && me.log[index] === me.currentTerm) return index;
    }
    return me.commitIndex;
  }`,
  persist: "const persist = () => ['currentTerm', 'votedFor', 'log'];",
  takeSnapshot: 'const takeSnapshot = (me) => me.commitIndex;',
};
