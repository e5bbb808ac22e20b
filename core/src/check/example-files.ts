/** Turns the example on a rule's page into input files. */
import type { InputFile } from '../workspace/files';
import type { Example } from './read-page';

/** Returns the input files of an example. `text` is the wrong or the right version of its main file. */
export function exampleFiles(example: Example, text: string): readonly InputFile[] {
  const all = [[example.path, text] as const, ...Object.entries(example.beside)];
  return all.map(([path, held]) => ({
    path,
    text: held,
    ...(path.startsWith('state/') ? { state: true } : {}),
  }));
}
