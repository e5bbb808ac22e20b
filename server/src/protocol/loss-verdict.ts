import type { Run } from './requests';

/** Asks for the headline of a crash without simulating it. It takes a few milliseconds, so a client can show it first. */
export const lossVerdictRequest = 'regionwise/lossVerdict';

export interface LossVerdictParams extends Pick<Run, 'fail' | 'cluster'> {
  readonly uri: string;
}

/** Null where the parts are not found, or only a simulation can judge them. */
export interface LossVerdict {
  /** `unknown` in place of `ok` while an objective has yet to be simulated. */
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  readonly mark: string;
  readonly headline: string;
}
