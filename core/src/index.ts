/**
 * The public library. Each function takes files and returns the result that `--format json` prints. Every function is
 * synchronous and reads only its arguments. Unusable input gives `{ ok: false, problem }`. See
 * docs/reference/library.md.
 * An input file may also hold *pasted* output of a tool, such as `tiup cluster display`, which is converted into a
 * topology first.
 */

import type { Language } from './base/messages/message';
import { toEnd } from './base/steps';
import { check as checkFiles } from './check/check';
import { alerts as alertRules } from './commands/alerts';
import { change as planChange } from './commands/change';
import { plainComparison } from './commands/compare/compare';
import { call } from './commands/library/call';
import { compareFiles } from './commands/library/compare';
import { linkFiles } from './commands/library/link-files';
import { answerWith, finishingPreviews, openInput } from './commands/library/open';
import { withOneEntryPerSource } from './commands/library/origins';
import { overviewFor } from './commands/library/overview';
import { inOwnFiles } from './commands/library/set-findings';
import { plainSize, sizeLazily } from './commands/library/size';
import { surviveFor } from './commands/library/survive';
import type {
  AlertsOptions,
  ChangeOptions,
  CheckOptions,
  CommonOptions,
  CompareOptions,
  DesignOptions,
  MaintenanceOptions,
  NetworkOptions,
  Outcome,
  OverviewOptions,
  SimulateOptions,
  SizeOptions,
  SurviveOptions,
  WhyOptions,
} from './commands/library/types';
import { maintenance as planMaintenance } from './commands/maintenance';
import { network as networkOf } from './commands/network/network';
import { simulate as simulateFailure, simulateScenario } from './commands/simulate';
import { why as explain } from './commands/why';
import { designing } from './generate/design/design';
import type { CheckResult } from './model/results/check-result';
import type { DesignResult } from './model/results/design-result';
import type { MaintenanceResult } from './model/results/maintenance-result';
import type { NetworkResult } from './model/results/network/network-result';
import type { Headline } from './model/results/outcome';
import type { OverviewResult } from './model/results/overview/overview-result';
import type { ChangeResult } from './model/results/proposal/change-result';
import type { CompareResult } from './model/results/proposal/compare-result';
import type { SimulateResult, SurviveResult } from './model/results/results';
import type { AlertsResult } from './model/results/size/alerts-result';
import type { SizeResult } from './model/results/size-result';
import type { WhyResult } from './model/results/why-result';
import { withReason } from './present/screen';
import { changeSummary } from './present/summaries/change';
import { compareSummary } from './present/summaries/compare/summary';
import { designSummary } from './present/summaries/design';
import { maintenanceSummary } from './present/summaries/maintenance/summary';
import { networkSummary } from './present/summaries/network/summary';
import { simulateSummary } from './present/summaries/simulate';
import { sizeSummary } from './present/summaries/size';
import { surviveSummary } from './present/summaries/survive';
import { whySummary } from './present/summaries/why';
import type { Summary } from './present/summary';
import type { InputFile } from './workspace/files';

export type * from './commands/library/types';
export type {
  AlertsResult,
  ChangeResult,
  CheckResult,
  CompareResult,
  DesignResult,
  InputFile,
  MaintenanceResult,
  NetworkResult,
  OverviewResult,
  SimulateResult,
  SizeResult,
  SurviveResult,
  WhyResult,
};

/**
 * Finds mistakes in the files. A malformed file is reported in the findings. Only truncated pasted output is a
 * `problem`.
 */
export function check(files: readonly InputFile[], options: CheckOptions = {}): Outcome<CheckResult> {
  // `call` validates the options and fills in their defaults.
  return call('check', [files], options, (validOptions) => {
    const input = openInput(files, 'findings', validOptions);
    if (!input.ok) return input;
    const { files: edited, unedited = edited, sources, finish } = input.result;
    const checked = checkFiles(edited, { keepsFigures: false, ...validOptions });
    const answer = finish({ ok: true, result: inOwnFiles(checked, unedited, edited) });
    // A pasted file may have become several files, or none. This gives the result one entry for each input file.
    return answer.ok && sources
      ? { ok: true, result: withOneEntryPerSource(answer.result, sources) }
      : answer;
  });
}

/** Returns one row for each cluster of the files, the worst first, with the orders and the costs of all. */
export function overview(
  files: readonly InputFile[],
  options: OverviewOptions = {},
): Outcome<OverviewResult> {
  const found = overviewFor(files, options);
  return found.ok ? { ok: true, result: found.result.result } : found;
}

/** Reports which failures a cluster survives, and the impact of the others. */
export function survive(files: readonly InputFile[], options: SurviveOptions = {}): Outcome<SurviveResult> {
  const found = surviveFor('everything', files, options);
  return explained(found, options, surviveSummary);
}

/** Simulates one failure or a scenario file in virtual time. The same seed gives the same result. */
export function simulate(files: readonly InputFile[], options: SimulateOptions): Outcome<SimulateResult> {
  const found = call(
    options?.scenario === undefined ? 'failure' : 'scenario',
    [files],
    options,
    (validOptions) =>
      answerWith(files, 'failures', validOptions, (opened, input) => {
        const { language } = validOptions;
        const onStep = (share?: number, preview?: SimulateResult) =>
          validOptions.onStep?.(
            share,
            preview && withReason(preview, simulateSummary(preview, { language }), language),
          );
        const request = { ...validOptions, onStep: finishingPreviews(input, onStep) };
        return request.scenario === undefined
          ? simulateFailure(opened, { seed: 1, how: 'crash', fail: '', ...request })
          : simulateScenario(opened, request);
      }),
  );
  return explained(found, options, simulateSummary);
}

/** Calculates how many machines the workload in the cluster's plan needs. */
export function size(files: readonly InputFile[], options: SizeOptions = {}): Outcome<SizeResult> {
  const found = sizeLazily(files, options, plainSize);
  return explained(found, options, sizeSummary);
}

/** Reports what the requests from each site wait on the network, what each link carries, and where the leaders belong. */
export function network(files: readonly InputFile[], options: NetworkOptions = {}): Outcome<NetworkResult> {
  const found = call('network', [files], options, (validOptions) =>
    answerWith(files, 'capacity', validOptions, (opened) => networkOf(opened, validOptions)),
  );
  return explained(found, options, networkSummary);
}

/** Says whether machines may be stopped on purpose, and packs them into waves with their commands. It runs nothing. */
export function maintenance(
  files: readonly InputFile[],
  options: MaintenanceOptions = {},
): Outcome<MaintenanceResult> {
  const found = call('maintenance', [files], options, (validOptions) =>
    answerWith(files, 'failures', validOptions, (opened) => planMaintenance(opened, validOptions)),
  );
  return explained(found, options, maintenanceSummary);
}

/** Makes alerting rules for Prometheus from the limits that `size` finds. */
export function alerts(files: readonly InputFile[], options: AlertsOptions = {}): Outcome<AlertsResult> {
  return call('alerts', [files], options, (validOptions) =>
    answerWith(files, 'capacity', validOptions, (opened) => alertRules(opened, validOptions)),
  );
}

/** Explains what PD does with a cluster, a store or a Region. */
export function why(files: readonly InputFile[], options: WhyOptions = {}): Outcome<WhyResult> {
  const found = call('why', [files], options, (validOptions) =>
    answerWith(files, 'stores', validOptions, (opened) => explain(opened, validOptions)),
  );
  return explained(found, options, whySummary);
}

/**
 * Finds three designs for a plan: the cheapest cluster, the recommended one, and a safer one. Pass the plan in `files`,
 * or pass no files and state the requirements in `options`. The result includes the generated files of each design.
 * Finding no design is a normal result, not a `problem`.
 */
export function design(
  files: readonly InputFile[],
  options: DesignOptions = {},
): Outcome<DesignResult & { readonly files: readonly (readonly InputFile[])[] }> {
  const found = call(
    'design',
    [files],
    options,
    ({ data, dataKind, growth, qps, survive, catalogue, environment, from, onStep, ...validOptions }) => {
      const flags = { data, 'data-kind': dataKind, growth, qps, survive, catalogue, environment };
      const answer = toEnd(
        designing(files[0], { ...validOptions, flags, from: from && linkFiles(from) }),
        onStep,
      );
      return answer.ok
        ? { ok: true, result: { ...answer.result.result, files: answer.result.files } }
        : answer;
    },
  );
  return explained(found, options, (result, { language }) => designSummary(result, { language, input: [] }));
}

/** Plans the steps from today's cluster to the wanted one. A refused change gives a result, not a `problem`. */
export function change(
  today: readonly InputFile[],
  wanted: readonly InputFile[],
  options: ChangeOptions = {},
): Outcome<ChangeResult> {
  const found = call('change', [today, wanted], options, (validOptions) =>
    answerWith(today, 'capacity', validOptions, (before, { unedited = before }) =>
      answerWith(wanted, 'capacity', { ...validOptions, todaysFiles: unedited }, (after) =>
        planChange({ today: before, wanted: after }, validOptions),
      ),
    ),
  );
  return explained(found, options, (result, { language }) => changeSummary(result, language));
}

/**
 * Puts today's cluster and other options side by side. Each item of `others` has the files of one option. An option that
 * cannot be read has its own `problem`, and the others are still compared.
 */
export function compare(
  today: readonly InputFile[],
  others: readonly (readonly InputFile[])[] = [],
  options: CompareOptions = {},
): Outcome<CompareResult> {
  const found = call(
    'compare',
    [today, ...(Array.isArray(others) ? others : [others])],
    options,
    (validOptions) => {
      const compared = compareFiles(today, others, validOptions, validOptions.onStep);
      return compared.ok ? { ok: true, result: plainComparison(compared.result.result) } : compared;
    },
  );
  return explained(found, options, (result, { language }) => compareSummary(result, language));
}

/** Returns the answer with the reason that a screen shows below its headline. `summarize` is the command's summary. */
function explained<Result extends { readonly outcome: Headline }>(
  answer: Outcome<Result>,
  options: CommonOptions | undefined,
  summarize: (result: Result, options: { readonly language: Language }) => Summary,
): Outcome<Result> {
  if (!answer.ok) return answer;
  const { result } = answer;
  const language = options?.language ?? 'en';
  return { ok: true, result: withReason(result, summarize(result, { language }), language) };
}
