import type { RecordingCaveat, RecordingCaveatType } from '../../engine/trace/trace-types';

export class RecordingCaveatCounter {
  private readonly found = new Map<RecordingCaveatType, { count: number; readonly line: number }>();

  note(type: RecordingCaveatType, line = 0, count = 1): void {
    const known = this.found.get(type);
    if (known !== undefined) known.count += count;
    else if (count > 0) this.found.set(type, { count, line });
  }

  has(type: RecordingCaveatType): boolean {
    return this.found.has(type);
  }

  all(): RecordingCaveat[] {
    return [...this.found].map(([type, { count, line }]) => ({ type, count, line }));
  }
}
