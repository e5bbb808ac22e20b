/** This module finds the lists of kubectl that lie directly beside a manifest, in a folder that the user has named. */

import { dirname, join } from 'node:path';
import { isKubectlOutput } from '#core/input';
import { isKubectlName, resolvePath } from '#core/workspace';
import { maxDumpBytes } from '../../files/input-file';
import { nodeDisk } from '../../files/node-disk';
import { readText } from '../../files/read-text';
import { listFolderEntries } from './entries';
import type { InputSet } from './read';

/** Adds those lists to the input of an answer. They rank as found, like the lists in the folder `state`. */
export async function withFoundLists(input: InputSet): Promise<InputSet> {
  const manifests = input.files.filter(({ inFolder, text }) => inFolder && text.includes('pingcap.com/'));
  const folders = new Map(
    manifests.map(({ path }) => [dirname(input.absolutePaths.get(path) ?? path), path]),
  );
  const [files, absolutePaths] = [
    new Map(input.files.map((file) => [file.path, file])),
    new Map(input.absolutePaths),
  ];
  for (const [folder, manifest] of folders) {
    for (const { name } of await listFolderEntries(folder).catch(() => [])) {
      const [path, absolute] = [resolvePath(manifest, name), join(folder, name)];
      const isNamed = files.has(path) && !files.get(path)?.inFolder;
      const read =
        isKubectlName(name) && !isNamed ? await readText(nodeDisk, absolute, maxDumpBytes) : undefined;
      if (read === undefined || !('text' in read) || !isKubectlOutput(path, read.text)) continue;
      files.set(path, { path, ...read, companion: true, governed: [] });
      absolutePaths.set(path, absolute);
    }
  }
  return { ...input, files: [...files.values()], absolutePaths };
}
