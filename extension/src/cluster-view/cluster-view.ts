import { Disposable, EventEmitter, commands as editorCommands, l10n, window } from 'vscode';
import { commands } from '../../../server/src/protocol/requests';
import { revealSource } from '../../webview/reveal-source';
import type { ClusterFiles } from './cluster-files';
import { clusterRows, rowCommands, rowsBelow, type SideBarRow, treeItem } from './rows';

const viewId = 'regionwise.clusters';

/** The context key that is set if the workspace has no cluster. The view then offers ways to create one. */
const noClustersContextKey = 'regionwise.noClusters';

/** The side bar view of the workspace's clusters. It sends requests only while it is visible. */
export class ClusterSideBar implements Disposable {
  private readonly changes = new EventEmitter<SideBarRow[] | undefined>();
  private readonly subscription: Disposable;
  private roots: SideBarRow[] = [];

  constructor(files: ClusterFiles) {
    const view = window.createTreeView<SideBarRow>(viewId, {
      showCollapseAll: true,
      treeDataProvider: {
        onDidChangeTreeData: this.changes.event,
        getChildren: (row) => (row === undefined ? this.roots : rowsBelow(row)),
        getTreeItem: (row) => treeItem(row, this.roots.length === 1),
      },
    });
    const redraw = () => {
      const roots = clusterRows(files.all());
      if (roots.length > 0 && this.replaceInPlace(roots)) return;
      this.roots = roots;
      const isEmpty = this.roots.length === 0;
      view.message = isEmpty && !files.isListed ? l10n.t('Looking for clusters…') : '';
      void editorCommands.executeCommand('setContext', noClustersContextKey, isEmpty && files.isListed);
      this.changes.fire(undefined);
    };
    const watchWhileVisible = () => files.setWanted('trees', view.visible);
    this.subscription = Disposable.from(
      view,
      this.changes,
      files.onDidChange(redraw),
      view.onDidChangeVisibility(watchWhileVisible),
      editorCommands.registerCommand(rowCommands.goTo, goTo),
      editorCommands.registerCommand(rowCommands.fail, simulateFailureOf),
      editorCommands.registerCommand(rowCommands.simulate, async (row: SideBarRow) => {
        await goTo(row);
        await editorCommands.executeCommand(commands.playScenario, uriOf(row));
      }),
    );
    redraw();
    watchWhileVisible();
  }

  dispose(): void {
    this.subscription.dispose();
  }

  /**
   * Redraws only the changed clusters, because a click on a row is lost during its redraw. Returns false, and does
   * nothing, if the list of clusters itself has changed.
   */
  private replaceInPlace(roots: readonly SideBarRow[]): boolean {
    if (roots.length !== this.roots.length || roots.some(({ id }, index) => id !== this.roots[index]?.id))
      return false;
    const changed = this.roots.flatMap((row, index) => {
      const newRow = roots[index];
      const isSame =
        newRow?.cluster === row.cluster && JSON.stringify(newRow.content) === JSON.stringify(row.content);
      return isSame ? [] : [Object.assign(row, newRow)];
    });
    if (changed.length > 0) this.changes.fire(changed);
    return true;
  }
}

/**
 * Adds the row's failure domain, such as a zone or a machine, to the simulated failure. For the row of a cluster, the
 * command asks what should fail.
 */
async function simulateFailureOf(row: SideBarRow): Promise<void> {
  const { uri, cluster } = row.cluster;
  await goTo(row);
  await editorCommands.executeCommand(commands.simulateFailure, uri, row.content.fail, cluster);
}

/** Returns the URI of the file that defines the row's item. Falls back to the cluster's topology. */
function uriOf({ file, cluster, content: { at } }: SideBarRow): string {
  return (at && file.answer?.files[at.path]) ?? cluster.uri;
}

function goTo(row: SideBarRow): Promise<void> {
  const { line = 0, character = 0 } = row.content.at ?? {};
  return revealSource(uriOf(row), { type: 'reveal', line, character });
}
