/** What a validator says of a topology that TiUP refuses. */
import type { Fix, Related } from '../../../base/findings/finding';
import type { Arguments, Template } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import type { EffectiveTopology } from '../../../input/formats/tiup/effective';

/** Why TiUP refuses, in one word each; the same as the second part of a finding's code, mostly. */
export type RefusalKind =
  | 'crash'
  | 'cross-cluster-dir-conflict'
  | 'cross-cluster-port-conflict'
  | 'dir-overlap'
  | 'directory-conflict'
  | 'grafana-without-prometheus'
  | 'ignore_exporter-mismatch'
  | 'name-duplicate'
  | 'platform-mismatch'
  | 'port-conflict'
  | 'relative-path'
  | 'tiflash-config'
  | 'tiflash-storage-relative'
  | 'tispark'
  | 'tls-unsupported'
  | 'user-group-invalid'
  | 'version-gate';

export interface Refusal {
  readonly kind: RefusalKind;
  /** The smallest token that carries the fault. */
  readonly at: Place;
  readonly template: Template;
  readonly args?: Arguments;
  readonly related?: readonly Related[];
  readonly fixes?: readonly Fix[];
}

/** Every refusal of one kind of check, in the order in which TiUP comes upon them. It stops at the first. */
export type Validator = (topology: EffectiveTopology) => Iterable<Refusal>;
