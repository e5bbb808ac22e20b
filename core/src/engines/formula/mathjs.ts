/** Provides the parser and compiler of mathjs, with only the functions of `columns.ts`. */
import { create, type MathJsInstance, parseDependencies } from 'mathjs/number';
import { functions, operators } from './columns';

let instance: MathJsInstance | undefined;

/** Returns the mathjs instance. Creates it on first use, to keep the server's start fast. */
export function mathjs(): MathJsInstance {
  if (instance === undefined) {
    instance = create({ ...parseDependencies });
    instance.import({ ...functions, ...operators }, { override: true });
  }
  return instance;
}
