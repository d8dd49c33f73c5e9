/** Example protocols, with localized comments and property names. */

export type ExampleProtocolId = 'copying' | 'register' | 'election';

/** The localized comments and property names of the examples. */
type Notes = Readonly<Record<ExampleProtocolId, Readonly<Record<string, string>>>>;

/** The text of an example. The page opens with `copying`. */
export const exampleProtocolSource = ({ notes }: { readonly notes: Notes }, id: ExampleProtocolId): string =>
  EXAMPLES[id].replace(/«(\w+)»/g, (_, name) => notes[id][name]);

const EXAMPLES: Readonly<Record<ExampleProtocolId, string>> = {
  copying: `// «about»
// «after»

const disk = { log: [] };     // «disk»
const memory = { leader: 1 }; // «memory»

function start(me) {
  if (me.leader === me.id) wait(75);
  else wait(150, 300);
}

function request(me, write) {
  if (me.leader !== me.id) return redirect(write, me.leader);
  me.log.push(write);
  answer(write);
  send(me.others, { log: me.log });
}

function receive(me, message) {
  me.leader = message.from;
  me.log = message.log;
  wait(150, 300);
}

function timeout(me) {
  me.leader = me.id;
  send(me.others, { log: me.log });
  wait(75);
}

const promises = {
  '«promise»': ({ servers, answered }) =>
    servers
      .filter((server) => server.leader === server.id)
      .every((leader) => answered.every((write) => leader.log.some(({ id }) => id === write.id))),
};
`,
  register: `// «about»

const disk = { values: {} };    // «disk»
const memory = { waiting: [] }; // «memory»

function request(me, write) {
  if (me.id !== 1) return redirect(write, 1);
  write.number = (me.values[write.key]?.number ?? 0) + 1;
  me.values[write.key] = write;
  me.waiting.push({ write, have: [1] });
  send(me.others, { write });
}

function receive(me, message) {
  if (message.stored) confirm(me, message);
  else {
    const { key, number } = message.write;
    if (number > (me.values[key]?.number ?? 0)) me.values[key] = message.write;
    send(message.from, { key, stored: number });
  }
}

function confirm(me, { from, key, stored }) {
  const open = me.waiting.find(({ write }) => write.key === key && write.number === stored);
  if (open === undefined || open.have.includes(from)) return;
  open.have.push(from);
  if (open.have.length > me.servers.length / 2) {
    answer(open.write);
    me.waiting = me.waiting.filter((one) => one !== open);
  }
}

const promises = {
  '«promise»': ({ disks, answered }) =>
    answered.every(
      ({ key, number }) => disks.filter(({ values }) => values[key]?.number >= number).length > disks.length / 2,
    ),
};

const show = (me) => ({ leads: me.id === 1, log: Object.values(me.values) });
`,
  election: `// «about»
// «after»

const memory = { leader: null, heard: [] };

function start(me) {
  send(me.others, { alive: true });
  wait(100);
}

function receive(me, message) {
  if (!me.heard.includes(message.from)) me.heard.push(message.from);
}

function timeout(me) {
  me.leader = Math.max(me.id, ...me.heard);
  me.heard = [];
  send(me.others, { alive: true });
  wait(100);
}

const promises = {
  '«promise»': ({ servers }) => servers.filter((server) => server.leader === server.id).length <= 1,
};
`,
};
