import type { Run } from './requests';

/** Requests the headline of a crash without simulating it. This takes a few milliseconds, so a client can show it first. */
export const lossVerdictRequest = 'regionwise/lossVerdict';

export interface LossVerdictParams extends Pick<Run, 'fail' | 'cluster'> {
  readonly uri: string;
}

/** The headline of a crash. The answer is null if the parts are not found, or if only a simulation can judge them. */
export interface LossVerdict {
  /** The status. It is `unknown` instead of `ok` while an objective still needs a simulation. */
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  readonly mark: string;
  readonly headline: string;
}
