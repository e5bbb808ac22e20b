/** Reads all history files of an import. Grafana saves the available space in a file of its own. */

import { lastDateOf, type MeasuredHistory } from '../history';
import { otherSpace, type ReadOptions, readHistoryFile } from './read';
import type { HistoryProblem } from './table';

/** Returns the histories of the used space. A file of the available space joins the one that ends on the same day. */
export function readHistoryFiles(
  files: readonly { readonly path: string; readonly history?: string }[],
  options: ReadOptions,
): MeasuredHistory[] | (HistoryProblem & { readonly path: string }) {
  const all: MeasuredHistory[] = [];
  for (const { path, history = '' } of files) {
    const read = readHistoryFile(path, history, options);
    if (!read.ok) return { ...read, path };
    all.push(read.result);
  }
  const used = all.filter(({ file }) => !file?.isAvailableSpace);
  const availables = all.filter(({ file }) => file?.isAvailableSpace);
  const endOf = (one: MeasuredHistory) =>
    [lastDateOf(one), one.parts?.filter(({ lastDate }) => lastDate >= lastDateOf(one)).length].join();
  for (const available of availables) {
    const index = used.findIndex((one) => endOf(one) === endOf(available));
    const partner = used[index];
    if (!partner?.file) return { ...otherSpace(), path: available.file?.path ?? '' };
    used[index] = { ...partner, file: { ...partner.file, availableBytes: available.lastBytes } };
  }
  return used;
}
