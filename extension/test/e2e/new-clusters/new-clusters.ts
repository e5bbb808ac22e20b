import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { openEmptyFolder } from '../empty-folder';
import type { Workbench } from '../workbench';
import { testAllClusters } from './all-clusters';
import { testClusterView } from './cluster-view';
import { testDesign } from './design';
import { testImport } from './import';

/** Tests how an empty folder gets its clusters, by an import or a design, and the two lists of them. */
export async function newClusters(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  // The import comes first, because it puts a new cluster beside the one that was used last.
  await openEmptyFolder(workbench, editor);
  await testImport(workbench, editor, tally);
  await testClusterView(workbench, editor, tally);
  await testAllClusters(workbench, editor, tally);
  await openEmptyFolder(workbench, editor);
  await testDesign(workbench, editor, tally);
}
newClusters.loadsWindow = true;
