/**
 * Provides the parser and compiler of the mathjs library. Its arithmetic is replaced by that of `columns.ts`, which
 * computes on all samples of an uncertain value at once.
 */
import { create, type MathJsInstance, parseDependencies } from 'mathjs/number';
import { columnFunctions, columnOperators } from './columns';

let instance: MathJsInstance | undefined;

/** Returns the mathjs instance. Creates it on first use, so that the language server starts quickly. */
export function mathjs(): MathJsInstance {
  if (instance === undefined) {
    instance = create({ ...parseDependencies });
    instance.import({ ...columnFunctions, ...columnOperators }, { override: true });
  }
  return instance;
}
