/** Canvases for tests. They record all calls. */
export class FakePath2D {
  readonly steps: string[];

  constructor(d = '') {
    this.steps = [d];
  }

  arc(...numbers: number[]): void {
    this.steps.push(`arc ${numbers}`);
  }

  roundRect(...numbers: number[]): void {
    this.steps.push(`rect ${numbers}`);
  }
}

export class FakeCanvas {
  width: number;
  height: number;
  /** The calls and property changes since the last `takeCalls`, in order. */
  readonly log: string[] = [];
  private readonly pen: unknown;
  private isAsked = false;

  constructor(width = 1, height = 1) {
    this.width = width;
    this.height = height;
    this.pen = new Proxy({ canvas: this } as Record<string, unknown>, {
      get: (target, name: string) => target[name] ?? ((...values: unknown[]) => this.note(name, values)),
      set: (target, name: string, value) => {
        if (target[name] !== value) this.note(name, [value]);
        target[name] = value;
        return true;
      },
    });
  }

  /** Throws on a second `getContext`, as Firefox does in a worker. */
  getContext(): never {
    if (this.isAsked) throw new Error('Cannot update created context to different thread');
    this.isAsked = true;
    return this.pen as never;
  }

  /** Returns the calls recorded so far, and clears the log. */
  takeCalls(): string[] {
    return this.log.splice(0);
  }

  private note(name: string, values: readonly unknown[]): void {
    this.log.push(`${name} ${values.map(nameOf).join(' ')}`);
  }
}

function nameOf(value: unknown): string {
  if (value instanceof FakePath2D) return value.steps.join(' ');
  return value instanceof FakeCanvas ? 'canvas' : String(value);
}
