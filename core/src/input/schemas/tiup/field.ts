/** Defines the types with which the schema of a TiUP topology is described: its sections and their fields. */

import type { Role } from '../../../base/facts/roles';

/** The type that TiUP decodes a field into. The last three are maps, or lists of maps, with their own fixed fields. */
export type TopologyFieldType =
  | 'string'
  | 'int'
  /** An integer from 1 to 65535. 0 and null mean the default. */
  | 'port'
  /** Like `port`, but -1 is allowed too. It disables ng-monitoring, the service that runs beside Prometheus. */
  | 'ng-port'
  | 'bool'
  | 'any'
  | 'map'
  | 'string-map'
  | 'string-list'
  | 'map-list'
  | 'resource-control'
  | 'remote-config'
  | 'external-alertmanagers';

/** What `tiup cluster edit-config` lets a user change after the deployment. */
export type Mutability =
  | 'editable'
  | 'immutable'
  /** `edit-config` does not compare the field or anything below it, so any change is allowed. */
  | 'free'
  /** A comma-separated list that may only grow at its end, such as TiFlash's `data_dir`. */
  | 'expandable';

/**
 * How TiUP derives a missing value that has no constant default. Below, `<prefix>-<main port>` stands for a name such
 * as `tikv-20160`.
 */
export type DerivedDefault =
  | 'global-ssh-port'
  /**
   * `global.listen_host`, or else `::` for an IPv6 host (one with a colon), or else `0.0.0.0`. TiUP derives it only
   * when it writes the configurations.
   */
  | 'listen-host'
  /** `<global.deploy_dir>/<prefix>-<main port>`. */
  | 'deploy-dir'
  /**
   * `<global.data_dir>/<prefix>-<main port>` if `global.data_dir` is absolute, or else `global.data_dir` unchanged.
   * `log-dir` is derived from `global.log_dir` in the same way.
   */
  | 'data-dir'
  | 'log-dir'
  /** `<prefix>-<host>-<main port>`. */
  | 'member-name'
  /** The port 12020, from cluster version v5.4.0 on. TiUP sets it after validation. Older clusters have no such port. */
  | 'ng-port';

/** A field of a section, of an instance or of a nested map with fixed fields. */
export interface TopologyField {
  readonly name: string;
  readonly type: TopologyFieldType;
  readonly mutability: Mutability;
  readonly required?: true;
  /** The constant default value. */
  readonly fallback?: string | number | boolean;
  readonly derived?: DerivedDefault;
  /** The first TiUP version that has the field. Undefined if every version still in use has it. */
  readonly since?: string;
  /** True if the field is still accepted, but has no effect or has a newer name. */
  readonly deprecated?: true;
  /** True if TiUP writes the field itself. */
  readonly managed?: true;
}

/** A top-level section that lists instances, such as `tikv_servers`. */
export interface ServerSection {
  readonly name: string;
  /** The component as TiUP's commands name it. */
  readonly component: string;
  /** The prefix of directory and member names, such as `tikv` in `tikv-20160`. */
  readonly prefix: string;
  /** The prefix of member names, if it differs from `prefix`. */
  readonly memberPrefix?: string;
  readonly role: Role;
  /** The name of the field whose port identifies the instance in `host:port`. */
  readonly mainPort: string;
  /** The names of the port fields that TiUP checks for conflicts, in TiUP's order. */
  readonly ports: readonly string[];
  /** The component's key under `server_configs`. Undefined if it has none. */
  readonly configKey?: string;
  /** True if the component can run with `global.enable_tls`. */
  readonly tls: boolean;
  readonly fields: readonly TopologyField[];
}

/** A top-level section that is a map, such as `global`, `monitored` or `server_configs`. */
export interface MapSection {
  readonly name: string;
  readonly fields: readonly TopologyField[];
}
