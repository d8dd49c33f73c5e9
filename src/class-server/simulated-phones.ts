/** Phones that answer by themselves, to rehearse a class and to see how many a computer can serve. */
import { type PhoneDisplayState, pollRoundKey, type ServerToLecturerMessage } from '../presenting/sync/class-messages';
import { readServerSentEvents } from '../presenting/sync/server-sent-events';

/** The longest that a simulated student takes to answer, in milliseconds. */
const THINKING_TIME_MS = 5000;

/** Calls `onMessage` with each event of a stream, until the server ends it. */
async function follow<Message>(address: string, onMessage: (message: Message) => void): Promise<void> {
  await readServerSentEvents(await fetch(address), onMessage);
}

/**
 * Starts the phones. Once all of them have answered a round, prints how long it took their taps to reach the
 * instructor's bar chart.
 */
export function simulatePhones(server: string, code: string, key: string, phones: number): void {
  /** For each round of voting, the times at which answers were sent. The server counts them in about the same order. */
  const sent = new Map<string, number[]>();
  const waits = new Map<string, number[]>();
  const nameOf = ({ question }: PhoneDisplayState) => pollRoundKey(question) ?? '';
  const listIn = (all: Map<string, number[]>, name: string): number[] => {
    const list = all.get(name) ?? [];
    all.set(name, list);
    return list;
  };
  const tap = async (phone: string, steering: PhoneDisplayState) => {
    const { question } = steering;
    if (question === null || !question.isOpen) return;
    await new Promise((resolve) => setTimeout(resolve, Math.random() * THINKING_TIME_MS));
    listIn(sent, nameOf(steering)).push(performance.now());
    const ballot = question.parts.map((choices) => [Math.floor(Math.random() * choices)]);
    await fetch(`${server}/class/${code}/vote`, { method: 'POST', body: JSON.stringify({ phone, ballot }) });
  };
  const onCount = ({ votes, steering }: ServerToLecturerMessage) => {
    const taps = listIn(sent, nameOf(steering));
    const all = listIn(waits, nameOf(steering));
    if (all.length === phones) return;
    const answered = Math.min(votes[steering.question?.id ?? '']?.at(-1)?.answered ?? 0, taps.length);
    while (all.length < answered) all.push(performance.now() - taps[all.length]);
    if (all.length < phones) return;
    const sorted = all.toSorted((a, b) => a - b);
    const [half, most] = [0.5, 0.99].map((share) => Math.round(sorted[Math.floor(share * (phones - 1))]));
    process.stdout.write(
      `${phones} phones answered. From tap to bar: half within ${half} ms, 99 of 100 within ${most} ms.\n`,
    );
  };
  const ended = () => undefined;
  setTimeout(() => {
    follow(`${server}/class/${key}/count`, onCount).catch(ended);
    for (let i = 0; i < phones; i++) {
      const phone = `rehearsal-${String(i).padStart(8, '0')}`;
      follow<PhoneDisplayState>(`${server}/class/${code}/steering?phone=${phone}`, (steering) => {
        tap(phone, steering).catch(ended);
      }).catch(ended);
    }
  }, 0);
}
