import { type Message, message } from '#core/base';
import { contentOf, jsonStart } from '#core/input';
import type { InputFile } from '#core/workspace';
import { dumpBytesMost, whyUnreadable } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText, reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { Progress } from '../progress';
import type { Terminal } from '../terminal';
import { LongFile } from './long-file';

const mebibyte = 1024 * 1024;

/** Reads a file of `--state`, or says why it cannot be read. A long dump of Regions is read piece by piece. */
export async function readDump(
  absolute: string,
  path: string,
  terminal: Terminal,
): Promise<InputFile | Message> {
  const read = await readText(nodeDisk, absolute, dumpBytesMost);
  if (read === undefined) return message(words.noSuchPath, { path });
  if ('text' in read) return { path, ...read };
  const { bytes: size } = read;
  if (size === undefined) return whyUnreadable(path, read, dumpBytesMost);
  try {
    const progress = new Progress(path, terminal);
    const whole = new LongFile(absolute, (bytes) => progress.reached(bytes / size));
    const text = whole.from(0).next().value ?? '';
    if (contentOf(text, jsonStart(text)) === 'regions') return { path, text, whole };
    return message(words.dumpTooLarge, {
      path,
      size: Math.ceil(size / mebibyte),
      limit: dumpBytesMost / mebibyte,
    });
  } catch (error) {
    return message(words.unreadable, { path, reason: reasonOf(error) });
  }
}
