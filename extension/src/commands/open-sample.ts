import { type ExtensionContext, l10n, Range, Uri, window, workspace } from 'vscode';
import { exists } from '../new-files';

/** The folder of the sample. It ships with the extension, so no download is needed. */
const sampleFolder = 'samples/one-letter';
const [topologyFileName, planFileName] = ['topology.yaml', 'topology.plan.yaml'];

/** The misspelled key in the sample, which lacks its last letter. */
const misspelledKey = 'replication.location-label';

/**
 * Opens the sample topology with its mistake selected, ready for the quick fix. The topology and its plan are copied
 * into the extension's storage, so that they can be edited in a window without a folder.
 */
export async function openSample({ extensionUri, globalStorageUri }: ExtensionContext): Promise<void> {
  const source = Uri.joinPath(extensionUri, sampleFolder);
  const document = await workspace.openTextDocument(
    Uri.joinPath(await uneditedCopy(source, globalStorageUri), topologyFileName),
  );
  const keyStart = document.positionAt(document.getText().indexOf(misspelledKey));
  const selection = new Range(keyStart, keyStart.translate(0, misspelledKey.length));
  await window.showTextDocument(document, { selection, preview: false });
  void window.showInformationMessage(l10n.t('One letter is missing in this key. Ctrl+. (⌘.) fixes it.'));
}

/** Returns a folder with an unedited copy of the sample. A copy that the user has edited is never overwritten. */
async function uneditedCopy(source: Uri, storage: Uri): Promise<Uri> {
  for (let count = 1; ; count++) {
    const name = count === 1 ? 'sample' : `sample-${count}`;
    const folder = Uri.joinPath(storage, name);
    if (!(await exists(storage, name))) {
      for (const file of [planFileName, topologyFileName])
        await workspace.fs.writeFile(Uri.joinPath(folder, file), await readSampleFile(source, file));
      return folder;
    }
    if (
      (await isUnedited(source, folder, topologyFileName)) &&
      (await isUnedited(source, folder, planFileName))
    )
      return folder;
  }
}

async function isUnedited(source: Uri, copy: Uri, file: string): Promise<boolean> {
  if (!(await exists(copy, file))) return false;
  const document = await workspace.openTextDocument(Uri.joinPath(copy, file));
  return document.getText() === new TextDecoder().decode(await readSampleFile(source, file));
}

function readSampleFile(folder: Uri, file: string): Thenable<Uint8Array> {
  return workspace.fs.readFile(Uri.joinPath(folder, file));
}
