/** The parser and compiler of mathjs, with no functions but those of `columns.ts`. */
import { create, type MathJsInstance, parseDependencies } from 'mathjs/number';
import { functions, operators } from './columns';

let instance: MathJsInstance | undefined;

/** Made for the first formula that needs it, so that the server starts without it. */
export function mathjs(): MathJsInstance {
  if (instance === undefined) {
    instance = create({ ...parseDependencies });
    instance.import({ ...functions, ...operators }, { override: true });
  }
  return instance;
}
