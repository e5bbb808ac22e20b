import { l10n, Uri, window, workspace } from 'vscode';
import { readText } from '../../../server/src/files/read-text';
import type { SampleAction } from '../../../server/src/protocol/report-action';
import { type ActionHost, Actions } from '../../webview/acts/actions';
import { workspaceDisk } from '../read-file';

/** The files travel to the server in one message. The command line reads dumps of any size as a stream. */
const maxMegabytes = 32;

/** Asks for a schema and a sample of rows, and writes what they measure into the cluster's plan. */
export async function measureSample(host: ActionHost, uri: Uri, cluster: unknown): Promise<void> {
  const chosen = await window.showOpenDialog({
    title: l10n.t('Choose the schema and a sample of rows: SQL, CSV or TSV'),
    openLabel: l10n.t('Measure'),
    canSelectMany: true,
    ...(uri.scheme !== 'untitled' && { defaultUri: Uri.joinPath(uri, '..') }),
  });
  if (chosen === undefined) return;
  const files = await readFiles(chosen);
  if (typeof files === 'string') return host.show(files);
  await new Actions(host).carryOut({
    uri: uri.toString(),
    action: { kind: 'sample', files },
    ...(typeof cluster === 'string' && { cluster }),
  });
}

/** Returns the texts of the files, or the reason why they cannot be measured here. */
async function readFiles(uris: readonly Uri[]): Promise<NonNullable<SampleAction['files']> | string> {
  const files = [];
  let bytes = 0;
  for (const uri of uris) {
    const path = uri.path.slice(uri.path.lastIndexOf('/') + 1);
    bytes += (await workspace.fs.stat(uri)).size;
    if (bytes > maxMegabytes * 1e6)
      return l10n.t(
        'The files have more than {0} MB. Choose fewer rows, or give the files to `regionwise import`.',
        maxMegabytes,
      );
    const read = await readText(workspaceDisk, uri, maxMegabytes * 1e6);
    if (read === undefined || 'unreadable' in read) return l10n.t('{0} cannot be read.', path);
    const { text } = read;
    // Bytes that are no text all become U+FFFD, which would compress far too well.
    if (text.includes('\ufffd'))
      return l10n.t(
        '{0} is compressed, has binary values, or is not UTF-8. Unpack it, export it with --hex-blob, or save it as UTF-8. `regionwise import` also reads compressed files and binary values.',
        path,
      );
    files.push({ path, text });
  }
  return files;
}
