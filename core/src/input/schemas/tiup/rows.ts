/**
 * Builds the field definitions for the sections of a TiUP topology. `since` is the first TiUP version that has a
 * field, or undefined if all versions have it.
 */
import type { DerivedDefault, Mutability, TopologyField, TopologyFieldType } from './field';

type OptionalProperties = Partial<Omit<TopologyField, 'name' | 'type' | 'mutability'>>;

function newField(
  name: string,
  type: TopologyFieldType,
  mutability: Mutability,
  since?: string,
  extra: OptionalProperties = {},
): TopologyField {
  return { name, type, mutability, ...(since === undefined ? {} : { since }), ...extra };
}

/** Returns a field that `tiup cluster edit-config` may change. */
export const editable = (
  name: string,
  type: TopologyFieldType,
  since?: string,
  extra?: OptionalProperties,
): TopologyField => newField(name, type, 'editable', since, extra);

/** Returns a field that is fixed once the instance is deployed. */
export const immutable = (
  name: string,
  type: TopologyFieldType,
  since?: string,
  extra?: OptionalProperties,
): TopologyField => newField(name, type, 'immutable', since, extra);

/** Returns a field that `edit-config` does not compare, so that anything in it may change. */
export const uncheckedField = (
  name: string,
  type: TopologyFieldType,
  since?: string,
  extra?: OptionalProperties,
): TopologyField => newField(name, type, 'free', since, extra);

/** Returns a field that holds a comma-separated list, which may only grow at its end. */
export const expandable = (
  name: string,
  type: TopologyFieldType,
  extra?: OptionalProperties,
): TopologyField => newField(name, type, 'expandable', undefined, extra);

/** Returns an immutable port field with a default. */
export const port = (name: string, defaultPort: number, since?: string): TopologyField =>
  immutable(name, 'port', since, { fallback: defaultPort });

/** Returns an immutable text field whose default TiUP derives from other values. */
export const derivedField = (name: string, derivation: DerivedDefault, since?: string): TopologyField =>
  immutable(name, 'string', since, { derived: derivation });

/** Returns a flag that TiUP writes itself. */
export const tiupManagedFlag = (name: string, since?: string): TopologyField =>
  immutable(name, 'bool', since, { managed: true });

/** Returns `host`, `manage_host` and `ssh_port`, the fields with which TiUP connects to the machine. */
export function sshAddressFields(since?: string, manageHostSince = since ?? 'v1.12.0'): TopologyField[] {
  return [
    immutable('host', 'string', since, { required: true }),
    editable('manage_host', 'string', manageHostSince),
    editable('ssh_port', 'port', since, { derived: 'global-ssh-port' }),
  ];
}

/** Returns the flags `patched` and `ignore_exporter`, which only the older components have. */
export function patchedAndExporterFlags(
  patchedSince = 'v1.4.0',
  ignoreExporterSince = 'v1.6.0',
): TopologyField[] {
  return [
    tiupManagedFlag('patched', patchedSince),
    immutable('ignore_exporter', 'bool', ignoreExporterSince),
  ];
}

/** Returns `arch` and `os`. If they are empty, TiUP detects them over SSH and does not inherit them from `global`. */
export function archAndOsFields(since?: string): TopologyField[] {
  return [immutable('arch', 'string', since), immutable('os', 'string', since)];
}

export function deployAndLogDirs(since?: string): TopologyField[] {
  return [derivedField('deploy_dir', 'deploy-dir', since), derivedField('log_dir', 'log-dir', since)];
}

export function deployDataAndLogDirs(since?: string): TopologyField[] {
  return [...deployAndLogDirs(since), derivedField('data_dir', 'data-dir', since)];
}
