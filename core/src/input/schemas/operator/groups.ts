/**
 * A Kubernetes kind of TiDB Operator v2 that describes a group: the instances of one component that share a template.
 * Source: api/core/v1alpha1/*_types.go.
 */
import type { Role } from '../../../base/facts/roles';

export interface GroupKind {
  readonly kind: string;
  readonly role: Role;
  /** The component's part of a Pod's name: `<group>-<suffix>-<random letters>`. */
  readonly suffix: string;
  /** The port that the group's Pods serve on. */
  readonly port: number;
}

export const groupKinds: readonly GroupKind[] = [
  { kind: 'PDGroup', role: 'pd', suffix: 'pd', port: 2379 },
  { kind: 'TSOGroup', role: 'tso', suffix: 'tso', port: 2379 },
  { kind: 'SchedulingGroup', role: 'scheduling', suffix: 'scheduling', port: 2379 },
  { kind: 'SchedulerGroup', role: 'scheduling', suffix: 'scheduler', port: 2379 },
  { kind: 'TiKVGroup', role: 'tikv', suffix: 'tikv', port: 20160 },
  { kind: 'TiDBGroup', role: 'tidb', suffix: 'tidb', port: 4000 },
  { kind: 'TiFlashGroup', role: 'tiflash', suffix: 'tiflash', port: 3930 },
  { kind: 'TiProxyGroup', role: 'tiproxy', suffix: 'tiproxy', port: 6000 },
  { kind: 'TiCDCGroup', role: 'ticdc', suffix: 'ticdc', port: 8300 },
];

/** The `apiVersion` of all objects of TiDB Operator v2. */
export const operatorV2ApiVersion = 'core.pingcap.com/v1alpha1';
