/** Turns edits of an overlay's cluster into changes of the overlay's own files. */

import { message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { checkEdits, composeChanges, type FileChange } from '../../base/text/edit/checked-edits';
import { parseFile } from '../../base/text/parse';
import type { Edit } from '../../base/text/tree/node';
import type { AnalysedFile } from '../workspace';
import type { SourceFile } from './file-tree';
import { layeringOf } from './overlays';
import { writeBack } from './rendered/write-back';
import { renderedTexts, renderingAt } from './rendered-files';

const lost = tr('This edit cannot be written into the overlay. Edit its patches by hand.');

/** Works like `checkEdits`. An edit of a rendered file goes into the overlay's patch. */
export function checkedChanges(edits: readonly Edit[], files: readonly AnalysedFile[]): Result<FileChange[]> {
  const checked = checkEdits(
    edits,
    files.map(({ parsed }) => parsed),
  );
  return checked.ok ? inWrittenFiles(checked.result, files) : checked;
}

/** Replaces each change of a rendered file by the changes after which its overlay renders the new text. */
export function inWrittenFiles(
  changes: readonly FileChange[],
  files: readonly AnalysedFile[],
): Result<FileChange[]> {
  const isRendered = ({ path }: FileChange) => renderingAt(path, files) !== undefined;
  if (!changes.some(isRendered)) return { ok: true, result: [...changes] };
  const written = changes.filter((change) => !isRendered(change));
  const sources = files.filter(({ rendering }) => rendering === undefined);
  for (const { path, after } of composeChanges(changes.filter(isRendered))) {
    // Two manifests may share a patch file, so each is written into the result of the one before.
    const layering = layeringOf(withTexts(sources, written));
    const rendered = layering && renderedTexts(layering).find((one) => one.path === path);
    if (layering === undefined || rendered === undefined) return { ok: false, problem: message(lost) };
    const { overlay, objects } = rendered;
    const result = writeBack({ layer: overlay.layer, tree: layering.tree, objects, after });
    if (!result.ok) return result;
    written.push(...result.result);
  }
  return { ok: true, result: composeChanges(written) };
}

function withTexts(files: readonly SourceFile[], changes: readonly FileChange[]): SourceFile[] {
  const byPath = new Map(files.map((file) => [file.path, file]));
  for (const { path, after } of changes)
    byPath.set(path, {
      path,
      parsed: parseFile(path, after),
      read: { kind: 'none', clusters: [], findings: [] },
    });
  return [...byPath.values()];
}
