import { call } from '#core/commands/library/call';
import { withPasted } from '#core/commands/library/pasted';
import { size as wholeSize } from '#core/index';
import { size as lazySize } from './command';

/** Gives the answer of the library's `size`, but computes a costly field only if a test reads it. */
export const size: typeof wholeSize = (files, options = {}) =>
  options.onStep || options.skipsFigures || options.skipsFutures
    ? wholeSize(files, options)
    : call('size', [files], options, (valid) =>
        withPasted(files, valid, (prepared) => lazySize(prepared, valid)),
      );
