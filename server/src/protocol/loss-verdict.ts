import type { Run } from './requests';

/**
 * Requests the headline of the verdict on a crash. This takes a few milliseconds, so a client can show it while the
 * simulation runs.
 */
export const lossVerdictRequest = 'regionwise/lossVerdict';

export interface LossVerdictParams extends Pick<Run, 'fail' | 'cluster'> {
  readonly uri: string;
}

/**
 * The headline of the verdict. The answer is null if the failing domains are not found, or if only a simulation can
 * judge them.
 */
export interface LossVerdict {
  /** The status. It is `unknown` instead of `ok` while an objective still needs a simulation. */
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The symbol for the status, or `…` while a simulation is needed. */
  readonly mark: string;
  readonly headline: string;
}
