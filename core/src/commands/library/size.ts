/** Runs `size` for the command line, which reads only a part of the answer, and for the library, which returns all of it. */

import type { SizeResult } from '../../model/results/size-result';
import type { InputFile } from '../../workspace/files';
import { size } from '../size';
import { call } from './call';
import { answerWith, finishingPreviews } from './open';
import type { Outcome, SizeOptions } from './types';

/** Checks the arguments, and returns an answer whose costly fields are computed when they are read. `finish` gets each result. */
export function sizeLazily(
  files: readonly InputFile[],
  options: SizeOptions,
  finish = (result: SizeResult) => result,
): Outcome<SizeResult> {
  return call('size', [files], options, (validOptions) =>
    answerWith(files, 'capacity', validOptions, (opened, input) => {
      const onStep = validOptions.onStep && finishingPreviews(input, validOptions.onStep);
      const answer = size(opened, {
        ...validOptions,
        // The early answer is a second assembly, so only a caller that listens gets one.
        ...(onStep && { onStep: (done, preview) => onStep(done, preview && finish(preview)) }),
      });
      return answer.ok ? { ok: true, result: finish(answer.result) } : answer;
    }),
  );
}

/** Computes all fields of an answer. A note that turns out to be absent leaves no key. */
export function plainSize(result: SizeResult): SizeResult {
  const plain = {
    ...result,
    needs: result.needs.map((need) => ({ ...need, byMonth: need.byMonth.map((one) => ({ ...one })) })),
    remedies: result.remedies.map((remedy) => ({ ...remedy })),
  };
  for (const [key, value] of Object.entries(plain))
    if (value === undefined) Reflect.deleteProperty(plain, key);
  return plain;
}
