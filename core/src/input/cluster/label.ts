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
  /** True if the deployment tool does not read the value as a string, as with a bare number or `on`. */
  readonly notString: boolean;
  /** The source of the label, such as `server.labels` in `config`, `learner_config` or `server_configs`. */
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
