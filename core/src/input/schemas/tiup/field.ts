import type { Role } from '../../../base/facts/roles';

/** The type that TiUP decodes a field into. `formats/tiup/decode.ts` converts the scalars. */
export type FieldType =
  | 'string'
  | 'int'
  /** An integer from 1 to 65535. 0 and null mean the default. */
  | 'port'
  /** Like `port`, but -1 is allowed too, and disables ng-monitoring. */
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
  /** TiUP does not compare the subtree, so any change is allowed. */
  | 'free'
  /** A comma-separated list that may only grow at its end, such as TiFlash's `data_dir`. */
  | 'expandable';

/** How TiUP derives a missing value that has no constant default. */
export type Derivation =
  | 'global-ssh-port'
  /**
   * `global.listen_host`, or else `::` for a host with a colon, or else `0.0.0.0`. It is derived when configurations
   * are written.
   */
  | 'listen-host'
  /** `<global.deploy_dir>/<prefix>-<main port>`. */
  | 'deploy-dir'
  /** `<global.data_dir>/<prefix>-<main port>` if `global.data_dir` is absolute, or else `global.data_dir` unchanged. */
  | 'data-dir'
  | 'log-dir'
  /** `<prefix>-<host>-<main port>`. */
  | 'member-name'
  /** 12020 from cluster version v5.4.0 on, set after validation. Older clusters have no such port. */
  | 'ng-port';

/** A field of a typed level of the topology. */
export interface Field {
  readonly name: string;
  readonly type: FieldType;
  readonly mutability: Mutability;
  readonly required?: true;
  readonly fallback?: string | number | boolean;
  readonly derived?: Derivation;
  /** The first TiUP version that has the field. Undefined if every version still in use has it. */
  readonly since?: string;
  /** True if the field is still accepted, but has no effect or has a newer name. */
  readonly deprecated?: true;
  /** True if TiUP writes the field itself. */
  readonly managed?: true;
}

/** A list of instances at the top of a topology. */
export interface ServerSection {
  readonly name: string;
  /** The component as TiUP's commands name it. */
  readonly component: string;
  /** The prefix of directory and member names, such as `tikv` in `tikv-20160`. */
  readonly prefix: string;
  /** The prefix of member names, if it differs from `prefix`. */
  readonly memberPrefix?: string;
  readonly role: Role;
  /** The field of the port in the instance's name, `host:port`. */
  readonly mainPort: string;
  /** The fields of the ports that TiUP checks for conflicts, in TiUP's order. */
  readonly ports: readonly string[];
  /** The component's key under `server_configs`. Undefined if it has none. */
  readonly configKey?: string;
  /** True if the component can run with `global.enable_tls`. */
  readonly tls: boolean;
  readonly fields: readonly Field[];
}

/** A level of the topology that is a map: `global`, `monitored`, `server_configs`… */
export interface MapSection {
  readonly name: string;
  readonly fields: readonly Field[];
}
