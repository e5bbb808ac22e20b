import { randomStream } from '#core/base/random';
import type { Difference, Reader } from './reader';
import { shrink } from './shrink';

/** What an ordinary text may take. Ten thousand times as much as it does is no hiccup of the machine. */
const slowMs = 1000;

/** The text with that number: the same seed, reader, number and corpus give the same. */
export function drawText(reader: Reader, seed: number, number: number, corpus: readonly string[]): string {
  return reader.draw(randomStream(seed, `${reader.name} ${number}`), corpus);
}

/** What is wrong with how a text is read: another answer than the reference's, an exception, or a long wait. */
export function tryText(reader: Reader, text: string): Difference | undefined {
  const began = performance.now();
  const found = compareSafely(reader, text);
  if (found !== undefined || performance.now() - began < slowMs) return found;
  const again = performance.now();
  compareSafely(reader, text);
  const ms = Math.round(performance.now() - again);
  return ms < slowMs ? undefined : { ours: `takes ${ms} ms`, reference: `takes no ${slowMs} ms` };
}

function compareSafely(reader: Reader, text: string): Difference | undefined {
  try {
    return reader.compare(text);
  } catch (error) {
    return {
      ours: `throws ${error instanceof Error ? error.stack : String(error)}`,
      reference: 'throws nothing',
    };
  }
}

/** The same fault in fewer letters. */
export function shrinkText(reader: Reader, text: string): string {
  return shrink(text, (shorter) => tryText(reader, shorter) !== undefined);
}
