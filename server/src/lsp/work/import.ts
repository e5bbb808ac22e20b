/** Computes the answer of `regionwise/import`. */

import { render } from '#core/base';
import type { Analysis } from '#core/check';
import { importWarnings, updateImport, wholeFiles } from '#core/commands';
import { judgedClusters } from '#core/editor';
import { type EarlierImport, importFiles } from '#core/generate';
import { savedPath } from '#core/input';
import { type InputFile, planPath, proposalOf, relativePath } from '#core/workspace';
import type { ImportResponse } from '../../protocol/import';
import { historyReview } from '../../report/capacity/review';
import { importPage, importTitle } from '../../report/import-page';

interface ImportJobParams {
  readonly file: InputFile;
  /** The files of the cluster to add to. */
  readonly earlier: EarlierImport | undefined;
  /** True if the user chose the file for that cluster. */
  readonly isChosen: boolean;
  readonly options: Parameters<typeof updateImport>[2];
}

/** The background job that adds a file to the cluster of the document at `path`. */
export function* importInto(
  analysis: Analysis,
  { path, ...params }: ImportJobParams & { readonly path: string },
): Generator<unknown, ImportResponse> {
  const { earlier } = params;
  const cluster = judgedClusters(analysis).find((one) =>
    [savedPath(one.path), planPath(one.path)].includes(path),
  );
  yield;
  if (!earlier || !cluster) return importAnswer(params);
  // The order must be that of the lenses, so the cluster's policies, rules and lists of Nodes count too.
  const others = proposalOf(analysis, cluster)
    .files.map((file) => ({ ...file, path: relativePath(cluster.path, file.path) }))
    .filter((file) => earlier.files.every((own) => own.path !== file.path));
  return importAnswer({ ...params, earlier: { ...earlier, files: [...earlier.files, ...others] } }, true);
}

/** `hasReport` is true if the files that are added to describe a cluster, and not only a workload. */
export function importAnswer(
  { file, earlier, isChosen, options }: ImportJobParams,
  hasReport = false,
): ImportResponse {
  const { language } = options;
  const addition = earlier && updateImport(earlier, [file], options);
  // Pasted text that does not belong to the earlier import (`isUnrelated`) is imported on its own.
  const isAddition = addition !== undefined && (addition.ok || isChosen || addition.isUnrelated !== true);
  const answer = isAddition ? addition : importFiles([file], options);
  if (!answer.ok) {
    const problem = render(answer.problem, language);
    const { asks, columns } = answer;
    return { problem, ...(asks && { asks }), ...(columns && { columns }) };
  }
  const { result } = answer.result;
  const review = isAddition && hasReport ? historyReview(result, language) : undefined;
  const previousTexts = new Map(isAddition ? earlier?.files.map((file) => [file.path, file.text]) : []);
  return {
    files: wholeFiles(answer.result).map(({ path, text }) => {
      const before = previousTexts.get(path);
      return { name: path, text, ...(before !== undefined && { before }) };
    }),
    ...(isAddition && { isAddition }),
    ...(addition?.ok === false && { notAdded: render(addition.problem, language) }),
    ...(result.name !== undefined && { name: result.name }),
    warnings: importWarnings(result, language),
    page: { title: importTitle(result, language), html: importPage(result, isAddition, language) },
    ...(review !== undefined && { review }),
  };
}
