/** The examples of rules as files of a run. */
import type { InputFile } from '../workspace/files';
import type { Example } from './read-page';

/** Returns the wrong or the right text of an example, with the files beside it. */
export function exampleFiles(example: Example, text: string): readonly InputFile[] {
  const all = [[example.path, text] as const, ...Object.entries(example.beside)];
  return all.map(([path, held]) => ({
    path,
    text: held,
    ...(path.startsWith('state/') ? { state: true } : {}),
  }));
}
