/** Finds the history of a cluster's used space. It is only drawn, so it is no part of the cluster's description. */

import { remembered } from '../../base/collections/remembered';
import type { Result } from '../../base/result';
import type { ParsedFile } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { type HistoryDay, historyPath } from '../../input/import/history/history';
import { readKeptHistory } from '../../input/import/history/kept';
import { folderOf, resolvePath } from '../paths';
import { clustersBeside } from '../state';
import type { Workspace } from '../workspace';

export interface KeptHistory {
  readonly path: string;
  readonly text: string;
  readonly days: Result<readonly HistoryDay[]>;
}

const daysIn = remembered(({ text }: ParsedFile) => readKeptHistory(text));

/** Returns the history of `--state`, unless it lies beside another cluster, or else the one beside the topology. */
export function keptHistoryOf(cluster: Cluster, { files, clusters }: Workspace): KeptHistory | undefined {
  const ownPath = resolvePath(cluster.base ?? cluster.path, historyPath);
  const file =
    files.find(
      ({ history, path }) => history === 'named' && !clustersBeside(folderOf(path), clusters).length,
    ) ?? files.find(({ history, path }) => history && resolvePath('', path) === ownPath);
  if (file === undefined) return undefined;
  const { path, parsed, unreadable } = file;
  return { path, text: parsed.text, days: unreadable ? { ok: false, problem: unreadable } : daysIn(parsed) };
}
