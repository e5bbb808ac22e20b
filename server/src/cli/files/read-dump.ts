import { readFile, stat } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import { contentOf, jsonStart } from '#core/input';
import type { InputFile } from '#core/workspace';
import { words } from '../messages';
import { Progress } from '../progress';
import type { Terminal } from '../terminal';
import { decode } from './decode';
import { LongFile } from './long-file';
import { reasonOf } from './reason';

const mebibyte = 1024 * 1024;

/** Longer dumps of Regions are read piece by piece; of anything else no cluster has so much. */
const wholeMiB = 64;

/** Reads the output of pd-ctl, or says why it cannot be read. */
export async function readDump(
  absolute: string,
  path: string,
  terminal: Terminal,
): Promise<InputFile | Message> {
  try {
    const { size } = await stat(absolute);
    if (size <= wholeMiB * mebibyte) return { path, text: decode(await readFile(absolute)) };
    const progress = new Progress(path, terminal);
    const whole = new LongFile(absolute, (bytes) => progress.reached(bytes / size));
    const text = whole.from(0).next().value ?? '';
    if (contentOf(text, jsonStart(text)) === 'regions') return { path, text, whole };
    return message(words.dumpTooLarge, { path, size: Math.ceil(size / mebibyte), limit: wholeMiB });
  } catch (error) {
    return message(words.unreadable, { path, reason: reasonOf(error) });
  }
}
