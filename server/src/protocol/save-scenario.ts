import type { NewFile, Run, WorkDone } from './requests';

/**
 * Requests a scenario file that repeats a failure and expects its current outcome. The client saves it beside the
 * topology.
 */
export const saveScenarioRequest = 'regionwise/saveScenario';

export interface SaveScenarioParams extends WorkDone {
  readonly uri: string;
  readonly run: Run;
}

export type SaveScenarioAnswer = NewFile | { readonly problem: string };
