import { readFile, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { message, type Template } from '#core/base';
import type { InputFile } from '#core/workspace';
import { type Refusal, refuse } from '../command';
import { words } from '../messages';
import type { Terminal } from '../terminal';
import { decodeText } from './decode';
import { reasonOf } from './reason';

const folder: Template = {
  en: '{path} is a folder. Name its files one by one, or as {path}/*',
  'zh-cn': '{path} 是目录。请逐个指定其中的文件，或使用 {path}/*',
};

/** A schema of 100,000 tables is smaller. A larger file is a dump with its data. */
const mebibytesMost = 256;

/** Reads these files whole, whatever they hold, and nothing beside them. `-` is standard input. */
export async function readNamed(
  paths: readonly string[],
  terminal: Terminal,
): Promise<InputFile[] | Refusal> {
  const files: InputFile[] = [];
  for (const path of new Set(paths)) {
    if (path === '-') {
      files.push({ path: '<stdin>', ...decodeText(await terminal.readStdin()) });
      continue;
    }
    try {
      const info = await stat(resolve(terminal.cwd, path));
      if (info.isDirectory()) return refuse(message(folder, { path }));
      const size = Math.ceil(info.size / 2 ** 20);
      if (size > mebibytesMost) return refuse(message(words.tooLarge, { path, size, limit: mebibytesMost }));
      files.push({ path, ...decodeText(await readFile(resolve(terminal.cwd, path))) });
    } catch (error) {
      const reason = reasonOf(error);
      return refuse(message(reason === 'ENOENT' ? words.noSuchPath : words.unreadable, { path, reason }));
    }
  }
  return files;
}
