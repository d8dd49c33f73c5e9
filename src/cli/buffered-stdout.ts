import { writeSync } from 'node:fs';

/** Buffers lines for standard output. If the reader has closed the pipe, the program ends. */
export class BufferedStdout {
  private pieces: string[] = [];
  private size = 0;

  line(text: string): void {
    this.pieces.push(text);
    this.size += text.length;
    if (this.size > 1 << 18) this.flush();
  }

  flush(): void {
    if (this.pieces.length === 0) return;
    writeAll(Buffer.from(`${this.pieces.join('\n')}\n`));
    this.pieces = [];
    this.size = 0;
  }
}

/** Writes all bytes, even to a slow pipe. */
function writeAll(bytes: Buffer): void {
  for (let written = 0; written < bytes.length;) {
    try {
      written += writeSync(1, bytes, written);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows calls a closed pipe EOF.
      if (code === 'EPIPE' || code === 'EOF') process.exit(0);
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
    }
  }
}
