import type { Place } from '../../base/text/tree/node';

/** A location label, with the places of its key and its value. */
export interface WrittenLabel {
  readonly key: string;
  readonly value: string;
  readonly keyAt: Place;
  readonly valueAt: Place;
}

/** A location label of an instance. */
export interface Label extends WrittenLabel {
  /** The scalar as written was no string for the deployer (a bare number, `on`). */
  readonly notString: boolean;
  /** Where it was found: `server.labels` of `config`, of `learner_config`, of `server_configs`… */
  readonly where: LabelHome;
}

export type LabelHome =
  | 'config'
  | 'learner-config'
  | 'server-configs'
  | 'store-labels'
  | 'scheduling'
  | 'plan'
  | 'state';
