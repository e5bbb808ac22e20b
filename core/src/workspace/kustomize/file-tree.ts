import { remembered } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import { parseFile } from '../../base/text/parse';
import type { ParsedFile } from '../../base/text/tree/node';
import type { InputFile, ReadFile } from '../files';
import type { FileTree } from './build/types';

const tooMany = tr('{path} was not read, because the kustomizations list too many files.');

export type SourceFile = ReadFile &
  Pick<InputFile, 'path'> & { readonly unreadable?: InputFile['unreadable'] | undefined };

/** A file that only looks like output of kubectl has no syntax tree yet. */
const withSyntaxTree = remembered((parsed: ParsedFile) =>
  parsed.documents.length + parsed.problems.length > 0 ? parsed : parseFile(parsed.path, parsed.text),
);

/** Returns the files of a run as Kustomize reads them. */
export function treeOf(files: readonly SourceFile[]): FileTree {
  const byPath = new Map(files.flatMap((file) => (file.state ? [] : [[file.path, file] as const])));
  return {
    paths: [...byPath.keys()],
    fileAt(path) {
      const file = byPath.get(path);
      if (file?.foundAs === 'unsearched') return message(tooMany, { path });
      return file && (file.unreadable ?? withSyntaxTree(file.parsed));
    },
  };
}
