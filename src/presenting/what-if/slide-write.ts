/** Finds the write that a slide is about, so that a "what if?" can end with what became of it. */
import type { Entry } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { logCommandLabel, withoutDefaultKey } from '../../picture/logs/entry-labels';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import type { Step } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

/** The writes in any server's log, newest first. */
export function writesIn({ servers }: Frame): Entry[] {
  const writes = new Set<Entry>();
  for (const { log } of servers)
    for (let entry: Entry | null = log; entry !== null; entry = entry.previous)
      if (entry.command.type === 'client' && entry.command.operation.type !== 'get') writes.add(entry);
  return [...writes].sort((a, b) => b.term - a.term || b.index - a.index);
}

/** A write in quotation marks, with the word that the slide's picture shows. */
export function quotedWrite({ command }: Entry, { picture }: Step): string {
  const label = logCommandLabel(command, '');
  const word = picture?.without?.includes('keys') ? withoutDefaultKey(label) : label;
  return `“${picture?.words && Object.hasOwn(picture.words, word) ? picture.words[word] : word}”`;
}

/**
 * The first write that the slide's caption quotes. Otherwise, this chooses among the writes that the picture outlines,
 * or among all writes if it outlines none. It prefers one that a caption has quoted since the last client request, and
 * then the newest. After a read, it's always the newest, because a stale read's caption quotes the write before it.
 */
export function writeOfSlide(slide: Step, slides: readonly Step[]): Entry | undefined {
  const { run, time, about } = slide;
  const frame = frameAt(traceOfStep(slide), time);
  const quotedIn = ({ sentence }: Step, among: readonly Entry[]) =>
    (sentence.text.match(/“[^”]+”/g) ?? []).flatMap((quote) =>
      among.filter((one) => quotedWrite(one, slide) === quote),
    );
  const isOutlined = (write: Entry) =>
    about?.cells?.some(
      ({ servers, from, to }) =>
        from <= write.index &&
        write.index <= to &&
        frame.servers.some(({ id, log }) => servers.includes(id) && entryAtIndex(log, write.index) === write),
    );
  const writes = writesIn(frame);
  const likely = writes.some(isOutlined) ? writes.filter(isOutlined) : writes;
  const { at: lastSent = 0, action: request } =
    run.actions.findLast(({ at, action }) => at <= time && action.type === 'clientRequest') ?? {};
  if (request?.type === 'clientRequest' && ['get', 'read'].includes(request.operation.type)) return writes[0];
  const earlier = slides
    .slice(0, Math.max(0, slides.indexOf(slide)))
    .filter((one) => one.run === run && one.time >= lastSent);
  return [...quotedIn(slide, writes), ...earlier.reverse().flatMap((one) => quotedIn(one, likely)), ...likely][0];
}
