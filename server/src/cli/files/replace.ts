import { readFile, stat } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import { decode } from '../../files/decode';
import { reasonOf } from '../../files/read-text';
import { words } from '../messages';
import { encodeLike } from './encode';
import { putFile } from './put';

/** A file to be given a new text; `path` is its name in messages. */
export interface Replacement {
  readonly path: string;
  readonly absolute: string;
  readonly oldText: string;
  readonly newText: string;
}

/**
 * Gives a file its new text in its old encoding, unless it is no longer what was checked. Gives what went wrong, if
 * anything; the file is as it was then.
 */
export async function replaceFile(replacement: Replacement): Promise<Message | undefined> {
  const { path, absolute, oldText, newText } = replacement;
  try {
    const original = (await stat(absolute)).isFile() ? await readFile(absolute) : undefined;
    // A pipe cannot be read twice, let alone replaced.
    if (original === undefined) return message(words.notReplaceable, { path });
    if (decode(original) !== oldText) return message(words.changedMeanwhile, { path });
    const bytes = encodeLike(newText, original);
    if (bytes === undefined) return message(words.notText, { path });
    await putFile(absolute, bytes);
    return undefined;
  } catch (error) {
    return message(words.cannotWrite, { path, reason: reasonOf(error) });
  }
}
