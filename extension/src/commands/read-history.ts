import { l10n, Uri, window } from 'vscode';
import { readText } from '../../../server/src/files/read-text';
import type { ImportPanel } from '../../webview/import-panel';
import type { ServerConnection } from '../client';
import { addToCluster, requestImport } from '../importing';
import { workspaceDisk } from '../read-file';

/** Asks for an export of the used space, adds it to the cluster's plan and history, and shows what it says. */
export async function readHistory(
  session: ServerConnection,
  panel: ImportPanel,
  cluster: Uri,
  maxBytes: number,
): Promise<void> {
  // The answer opens over the page that asked, because three columns would be too narrow.
  const column = window.tabGroups.activeTabGroup.viewColumn;
  const [chosen] =
    (await window.showOpenDialog({
      title: l10n.t('Choose the CSV file of the panel “Store size”'),
      openLabel: l10n.t('Read'),
      defaultUri: Uri.joinPath(cluster, '..'),
      filters: { CSV: ['csv', 'tsv', 'txt'] },
    })) ?? [];
  if (chosen === undefined) return;
  const name = chosen.path.slice(chosen.path.lastIndexOf('/') + 1);
  const read = await readText(workspaceDisk, chosen, maxBytes);
  if (read === undefined || 'unreadable' in read)
    return void window.showErrorMessage(
      read?.bytes === undefined
        ? l10n.t('{0} cannot be read.', name)
        : l10n.t(
            '{0} has more than {1} MiB. Export fewer values: one an hour is enough.',
            name,
            Math.floor(maxBytes / 1024 ** 2),
          ),
    );
  const answer = await requestImport(session, { text: read.text, name, into: cluster.toString() });
  // The plan and the history fit only together, so the plan is saved even if the form has edited it.
  if (answer?.isAddition && (await addToCluster(cluster, answer.files, 'all')))
    panel.show(answer, cluster, column);
}
