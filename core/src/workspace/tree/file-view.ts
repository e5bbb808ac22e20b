/** Defines how the search for a file's neighbours reaches the files, and what it returns. */

import type { Directive } from '../../base/text/tree/node';
import type { Scenario } from '../../input/formats/scenario/scenario';
import type { InputFile, ReadFile } from '../files';

export type LoadedFile = Pick<InputFile, 'path' | 'text' | 'unreadable'>;

export interface Located {
  readonly path: string;
}

/** The parts of a file that name other files. */
export interface References {
  readonly directives: readonly Directive[];
  readonly scenario?: Scenario | undefined;
}

/** Returns the references of a file that is parsed already. */
export function referencesIn(file: ReadFile | undefined): References | undefined {
  return file && { directives: file.parsed.directives, scenario: file.read.scenario };
}

/** What the caller has loaded so far. `F` is its way to address a file, which need not exist. */
export interface FileView<F extends Located> {
  /** Returns the file that `from` calls `name`, or undefined if there can be none. */
  locate(from: F, name: string): F | undefined;
  /** Returns the names in the folder of a file. The name of a subfolder ends with `/`. */
  namesBeside(file: F): readonly string[];
  /** Returns the names in that folder whose texts are at hand, and so are searched however large the folder is. */
  openBeside?(file: F): readonly string[];
  /** Returns true if the file was found in a folder that the user named, whose subfolders have been read too. */
  isInNamedFolder?(file: F): boolean;
  /** Returns the files elsewhere whose objects of Flux or Argo CD count, such as those of the editor's workspace. */
  deliveryFiles?(): readonly F[];
  referencesOf(file: F): References | undefined;
  analysed(file: F): ReadFile | undefined;
  /** Returns a loaded file without parsing it. */
  loaded(file: F): LoadedFile | undefined;
}

export interface CandidateFile<F> {
  readonly file: F;
  /**
   * A file is `named` in a text, has a name `implied` by convention, or is only `listed` in a folder. It is `other` if no
   * reader takes a file of its name, `layered` if a kustomization lists it, and `unsearched` if it lies beyond the limit of the search. That one is not loaded.
   */
  readonly link: 'named' | 'implied' | 'layered' | 'listed' | 'other' | 'unsearched';
}

/** A file that is analysed with another one, and the fields that its `InputFile` gets. */
export interface NeighbourFile<F> extends CandidateFile<F> {
  readonly flags: Pick<InputFile, 'state' | 'isAmbiguous' | 'foundAs'>;
}
