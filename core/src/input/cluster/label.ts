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
  /** True if the deployment tool parses the value as another type than a string, such as a bare number or `on`. */
  readonly notString: boolean;
  /** Where the label is written. */
  readonly where: LabelHome;
  /**
   * The name of this place in Kubernetes' own labels, if they give it. The label then decides what fails together,
   * whatever PD is told.
   */
  readonly standardName?: string | undefined;
}

/**
 * The places in which a label can be written:
 * - `config`, `learner-config`, `server-configs`: TiUP's `config`, `learner_config` and `server_configs`.
 * - `store-labels`: `server.labels` in a group of TiDB Operator v2.
 * - `scheduling`: a manifest's scheduling constraints.
 * - `kubectl`: the Node on which kubectl shows a Pod. Its places are those of the Pod, and must not be edited.
 * - `plan`: the plan.
 * - `state`: a dump.
 */
export type LabelHome =
  | 'config'
  | 'learner-config'
  | 'server-configs'
  | 'store-labels'
  | 'scheduling'
  | 'kubectl'
  | 'plan'
  | 'state';
