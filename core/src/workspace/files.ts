import { type Finding, newFinding } from '../base/findings/finding';
import type { Message, Template } from '../base/messages/message';
import type { FileChange } from '../base/text/edit/checked-edits';
import type { LongText } from '../base/text/tree/long-text';
import type { Directive, ParsedFile } from '../base/text/tree/node';
import type { ImportedNode } from '../input/import/inventory';

/** A file as the caller read it; the core does no I/O. */
export interface InputFile {
  /** As it is to appear in results: relative to where the user stands, with `/`. */
  readonly path: string;
  readonly text: string;
  /** The text to its end, where `text` is only the beginning: for dumps of Regions, which may have gigabytes. */
  readonly whole?: LongText;
  /** Read only for what another file needs of it (a scale-out file's base): nothing is reported for it. */
  readonly companion?: true;
  /** Found in a folder, not named: it is never imported, and nothing is said if it is none of ours. */
  readonly inFolder?: true;
  /** A file of the folder of dumps that `--state` names. */
  readonly state?: true;
  /** Of pasted output beside a topology: the nodes that it lists. */
  readonly nodes?: readonly ImportedNode[];
  /** What the bytes were read as, where they are not in UTF-8. */
  readonly encoding?: string;
  /** Of a plan or a dump that exists: why it could not be read, in a sentence with its path. `text` is empty then. */
  readonly unreadable?: Message;
  /** The settings over this file, nearest first. */
  readonly governed?: readonly Governed[];
}

/** A file of settings that holds for another file. */
export interface Governed {
  /** The path of the settings, among the files of the run. */
  readonly by: string;
  /** The other file, seen from the folder of the settings. */
  readonly within: string;
}

/** Returns the files with their new texts. A file that a change creates comes last. */
export function changedFiles(files: readonly InputFile[], changes: readonly FileChange[]): InputFile[] {
  const texts = new Map(changes.map(({ path, after }) => [path, after]));
  const created = changes.filter(({ path }) => !files.some((file) => file.path === path));
  return [
    ...files.map((file) => (texts.has(file.path) ? { ...file, text: texts.get(file.path) ?? '' } : file)),
    ...created.map(({ path, after }) => ({ path, text: after })),
  ];
}

/** Returns the comment `# regionwise: base=FILE` of a file. */
export function baseDirective({ directives }: ParsedFile): Directive | undefined {
  return directives.find(({ name }) => name === 'base');
}

/** Returns the finding on such a comment whose file is not there. The template names it as `{base}`. */
export function baseNotFound(directive: Directive, template: Template): Finding {
  return newFinding('regionwise/base-not-found', 'warning', directive, template, {
    args: { base: directive.value },
  });
}
