/** What the sandbox adds to a rule's explanation while Variables is on, in the words of the paper's Figure 2. */
export const variableTexts = {
  elected: (leader: string, next: number) =>
    `${leader} becomes the leader and sets every nextIndex to ${next}, so its first requests have prevLogIndex ${next - 1}.`,
  rejects: (follower: string, index: number, term: number) =>
    `${follower} rejects prevLogIndex ${index} with prevLogTerm ${term}.`,
  passes: (index: number) => `The check at prevLogIndex ${index} passes.`,
  request: (index: number, term: number) =>
    index === 0
      ? 'The new request has prevLogIndex 0, which every log matches.'
      : `The new request has prevLogIndex ${index} and prevLogTerm ${term}.`,
  next: (index: number) => `Its nextIndex is now ${index}.`,
  commits: (index: number) => `A majority has entry ${index}, so commitIndex is now ${index}.`,
  join: (sentences: readonly string[]) => sentences.join(' '),
  late: (follower: string, index: number) =>
    `This rejection from ${follower} answers an earlier request, so its nextIndex stays ${index}.`,
  follow: (server: string) => `Follow ${server}`,
  offer: 'Show nextIndex',
};
