/** Runs `compare` for the library, and for the command line, which also writes the files of an option. */

import type { Result } from '../../base/result';
import { type OnStep, toEnd } from '../../base/steps';
import type { CompareResult } from '../../model/results/proposal/compare-result';
import type { InputFile } from '../../workspace/files';
import { type CompareCommandOptions, type Comparison, comparing } from '../compare/compare';
import { linkFiles } from './link-files';
import { finishingPreviews, openInput } from './open';

/** Opens each version and compares them. An option that cannot be opened keeps its column, with its own problem. */
export function compareFiles(
  today: readonly InputFile[],
  others: readonly (readonly InputFile[])[],
  options: CompareCommandOptions,
  onStep: OnStep<CompareResult> = () => {},
): Result<Comparison> {
  const input = openInput(today, 'failures', options);
  if (!input.ok) return input;
  const opened = others.map((files) => openInput(files, 'failures', options));
  const versions = opened.map((one, index) => (one.ok ? one.result.files : linkFiles(others[index] ?? [])));
  const { files, finish } = input.result;
  const compared = toEnd(comparing(files, versions, options), finishingPreviews(input.result, onStep));
  if (!compared.ok) return finish(compared);
  const named = opened.reduce(
    (answer, one) => (one.ok ? one.result.finish(answer) : answer),
    finish({ ok: true, result: compared.result.result }),
  );
  return named.ok ? { ok: true, result: { ...compared.result, result: named.result } } : named;
}
