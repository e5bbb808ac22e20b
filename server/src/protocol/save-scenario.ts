import type { NewFile, Run, WorkDone } from './requests';

/** Asks for a failure as a scenario file that expects today's outcome. It belongs beside the topology. Nothing is written. */
export const saveScenarioRequest = 'regionwise/saveScenario';

export interface SaveScenarioParams extends WorkDone {
  readonly uri: string;
  readonly run: Run;
}

export type SaveScenarioAnswer = NewFile | { readonly problem: string };
