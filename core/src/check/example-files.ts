/** Turns the example on a rule's page into input files. */
import type { InputFile } from '../workspace/files';
import type { RuleExample } from './read-page';

/** Returns the input files of an example. `text` is the wrong or the right version of its main file. */
export function exampleFiles(example: RuleExample, text: string): readonly InputFile[] {
  // `beside` has the texts of the example's other files, such as a plan, by name.
  const pathsAndTexts = [[example.path, text] as const, ...Object.entries(example.beside)];
  return pathsAndTexts.map(([path, fileText]) => ({
    path,
    text: fileText,
    // The files in the folder `state/` are dumps.
    ...(path.startsWith('state/') ? { state: true } : {}),
  }));
}
