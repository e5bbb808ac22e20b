import type { Run } from './requests';

/**
 * Requests the headline of the verdict on a crash or on cut links. This mostly takes a few milliseconds, so a client can show
 * it while the report is built.
 */
export const lossVerdictRequest = 'regionwise/lossVerdict';

export interface LossVerdictParams extends Pick<Run, 'fail' | 'how' | 'pdLeader' | 'cluster'> {
  readonly uri: string;
}

/**
 * The response. The server sends null instead if it cannot find the failure domains in `fail`, or if only a simulation
 * can judge their loss.
 */
export interface LossVerdict {
  /** The status. It is `unknown` instead of `ok` while an objective still needs a simulation. */
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The symbol for the status, or `…` while a simulation is needed. */
  readonly mark: string;
  readonly headline: string;
}
