/** The disks that the data of a new cluster need, as `size` works them out. */

import type { InputFile } from '../analysis/files';
import { size } from '../analysis/size';

/** TiDB's documentation advises no larger disk for one store. */
const diskBytesMost = 4e12;

export type Disk =
  | { readonly fits: true; readonly bytes: number }
  /** Even the largest disks hold only so much of the data. */
  | { readonly fits: false; readonly share: number };

/** The disk of each store, should the data compress badly. */
export function diskFor(files: readonly InputFile[]): Disk {
  const answer = size(files, { language: 'en' });
  const figure = (name: string) =>
    answer.ok ? (answer.result.figures.find((one) => one.name === name)?.high ?? 0) : 0;
  const needed = figure('storage.perStoreWithHeadroom');
  if (needed > diskBytesMost) return { fits: false, share: diskBytesMost / needed };
  return { fits: true, bytes: figure('storage.diskClass') };
}
