/** Holds the texts of hovers. */

import { type Template, tr } from '../../base/messages/message';
import type { DerivedDefault, Mutability } from '../../input/schemas/tiup/field';

/** The descriptions of whether a field can be changed with `tiup cluster edit-config`. */
export const mutabilityTexts: Readonly<Record<Mutability, Template>> = {
  editable: tr('`edit-config` can change it'),
  immutable: tr('fixed after the deployment'),
  free: tr('`edit-config` can change everything below it'),
  expandable: tr('items can only be added at the end'),
};

/** The descriptions of defaults that TiUP derives from other values. */
export const derivedDefaultTexts: Readonly<Record<DerivedDefault, Template>> = {
  'global-ssh-port': tr('default: `global.ssh_port`'),
  'listen-host': tr('default: `global.listen_host`, otherwise `0.0.0.0` (`::` for an IPv6 host)'),
  'deploy-dir': tr('default: `<global.deploy_dir>/<component>-<port>`'),
  'data-dir': tr(
    'default: `<global.data_dir>/<component>-<port>`; a relative path is below the deploy directory',
  ),
  'log-dir': tr('default: `<global.log_dir>/<component>-<port>`, otherwise `log` below the deploy directory'),
  'member-name': tr('default: `<component>-<host>-<port>`'),
  'ng-port': tr('default: 12020, since v5.4.0'),
};

export const messages = {
  deprecated: tr('deprecated'),
  since: tr('since TiUP {version}'),
  required: tr('required'),
  defaultValue: tr('by default `{value}`'),
  effectiveValue: tr('here {value}'),
  writtenByTiUP: tr('written by TiUP'),
  tiupSource: tr('Source: TiUP, pkg/cluster/spec'),
  operatorSource: tr('Source: the CRDs of TiDB Operator 1.6 and 2'),
  instances: tr('Instances: {count} · machines: {hosts}'),
  setHere: tr('In force here: {value}, set on this line.'),
  overriddenByInstances: tr('In force: {value}, except where an instance sets its own: {count} of {all} do.'),
  overridesShared: tr('It overrides {value} of `server_configs` (line {line}).'),
  overwritten: tr('Not in force: line {line} has the same key again, and wins.'),
  level: tr('Level {level} of {levels} in `location-labels` ({list}), coarse to fine.'),
  noLevel: tr('Not in `location-labels`: PD ignores it when it spreads replicas.'),
  labelKey: tr('Label of stores: says where a store is.'),
  labelOfOtherComponent: tr(
    'Label of this component. With `zone`, TiDB can read from followers nearby; the labels of PD and TiProxy say where they are.',
  ),
  labelValues: tr('Values: {values}'),
  storesWithLabel: tr('Stores with {label}: {count} · machines: {hosts} · {list}'),
  onHost: tr('On this machine: {list}'),
  planned: tr('In the plan file: {list}'),
  version: tr('The version that findings, keys and defaults depend on.'),
  ltsLine: tr('The newest known release of this long-term support line: `{version}`.'),
  noLts: tr('Not a long-term support release. The newest known one: `{version}`.'),
  componentVersion: tr('The version of {component}, in place of the cluster’s.'),
  componentSource: tr('The package to install for {component}, in place of its usual one.'),
  componentConfig: tr('Configuration for all instances of {component}. An instance’s own keys override it.'),
  table: tr('A table of {count} known keys.'),
};
