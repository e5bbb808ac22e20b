/**
 * The public library. Each function takes files and returns the result that `--format json` prints. Every function is
 * synchronous and reads only its arguments. Unusable input gives `{ ok: false, problem }`. See
 * docs/reference/library.md.
 */

import { toEnd } from './base/steps';
import { check as checkFiles } from './check/check';
import { change as planChange } from './commands/change';
import { call } from './commands/library/call';
import { linkFiles } from './commands/library/link-files';
import { bySource } from './commands/library/origins';
import { withPasted, withPastedSteps } from './commands/library/pasted';
import type {
  ChangeOptions,
  CheckOptions,
  DesignOptions,
  Outcome,
  SimulateOptions,
  SizeOptions,
  SurviveOptions,
  WhyOptions,
} from './commands/library/types';
import { simulate as simulateFailure, simulateScenario } from './commands/simulate';
import { size as sizeFiles } from './commands/size';
import { survive as surviveFiles } from './commands/survive';
import { why as explain } from './commands/why';
import { designing } from './generate/design/design';
import type { ChangeResult } from './model/results/change-result';
import type { DesignResult } from './model/results/design-result';
import type { CheckResult, SimulateResult, SurviveResult } from './model/results/results';
import type { SizeResult } from './model/results/size-result';
import type { WhyResult } from './model/results/why-result';
import type { InputFile } from './workspace/files';

export type * from './commands/library/types';
export type {
  ChangeResult,
  CheckResult,
  DesignResult,
  InputFile,
  SimulateResult,
  SizeResult,
  SurviveResult,
  WhyResult,
};

/** Finds mistakes in the files. A malformed file gives findings; only truncated pasted output gives a `problem`. */
export function check(files: readonly InputFile[], options: CheckOptions = {}): Outcome<CheckResult> {
  return call('check', [files], options, (given) =>
    withPasted(
      files,
      { ...given, isCheck: true },
      (all) => ({ ok: true, result: checkFiles(all, given) }),
      bySource,
    ),
  );
}

/** Reports which failures a cluster survives, and the impact of the others. */
export function survive(files: readonly InputFile[], options: SurviveOptions = {}): Outcome<SurviveResult> {
  return call('survive', [files], options, (given) =>
    withPasted(files, given, (all) => surviveFiles(all, given)),
  );
}

/** Simulates one failure or a scenario file in virtual time. The same seed gives the same result. */
export function simulate(files: readonly InputFile[], options: SimulateOptions): Outcome<SimulateResult> {
  return options?.scenario === undefined
    ? call('failure', [files], options, (given) =>
        withPastedSteps(files, given, (all, onStep) =>
          simulateFailure(all, { seed: 1, how: 'crash', fail: '', ...given, onStep }),
        ),
      )
    : call('scenario', [files], options, (given) =>
        withPastedSteps(files, given, (all, onStep) => simulateScenario(all, { ...given, onStep })),
      );
}

/** Calculates how many machines the workload in the cluster's plan needs. */
export function size(files: readonly InputFile[], options: SizeOptions = {}): Outcome<SizeResult> {
  return call('size', [files], options, (given) => withPasted(files, given, (all) => sizeFiles(all, given)));
}

/** Explains what PD does with a cluster, a store or a Region. */
export function why(files: readonly InputFile[], options: WhyOptions = {}): Outcome<WhyResult> {
  return call('why', [files], options, (given) => withPasted(files, given, (all) => explain(all, given)));
}

/**
 * Finds the cheapest cluster for a plan, the one to order, and a safer one. `files` holds the plan; it may be empty if the
 * options state the requirements. The result's `files` holds the files of each design. A plan that no design meets gives a
 * result, not a `problem`.
 */
export function design(
  files: readonly InputFile[],
  options: DesignOptions = {},
): Outcome<DesignResult & { readonly files: readonly (readonly InputFile[])[] }> {
  return call(
    'design',
    [files],
    options,
    ({ data, qps, survive, catalogue, environment, from, onStep, ...given }) => {
      const flags = { data, qps, survive, catalogue, environment };
      const answer = toEnd(designing(files[0], { ...given, flags, from: from && linkFiles(from) }), onStep);
      return answer.ok
        ? { ok: true, result: { ...answer.result.result, files: answer.result.files } }
        : answer;
    },
  );
}

/** Plans the steps from today's cluster to the wanted one. A refused change gives a result, not a `problem`. */
export function change(
  today: readonly InputFile[],
  wanted: readonly InputFile[],
  options: ChangeOptions = {},
): Outcome<ChangeResult> {
  return call('change', [today, wanted], options, (given) =>
    planChange({ today: linkFiles(today), wanted: linkFiles(wanted) }, given),
  );
}
