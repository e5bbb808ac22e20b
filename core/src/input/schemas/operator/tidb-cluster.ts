/**
 * Lists the components of a TidbCluster (pingcap.com/v1alpha1) in TiDB Operator release-1.6 (commit edf76fd6). Their
 * fields are not listed here, but in the schemas that are generated from the CRD.
 */
import type { Role } from '../../../base/facts/roles';

/** A component under `spec`: one StatefulSet of Pods. */
export interface OperatorComponent {
  /** The component's key under `spec`. */
  readonly key: string;
  readonly role: Role;
  /** The component's part of a Pod's name: `<cluster>-<suffix>-<ordinal>`. */
  readonly suffix: string;
  /** The port that the component's Pods serve on. */
  readonly port: number;
}

export const components: readonly OperatorComponent[] = [
  { key: 'pd', role: 'pd', suffix: 'pd', port: 2379 },
  { key: 'tikv', role: 'tikv', suffix: 'tikv', port: 20160 },
  { key: 'tidb', role: 'tidb', suffix: 'tidb', port: 4000 },
  { key: 'tiflash', role: 'tiflash', suffix: 'tiflash', port: 3930 },
  { key: 'ticdc', role: 'ticdc', suffix: 'ticdc', port: 8301 },
  { key: 'tiproxy', role: 'tiproxy', suffix: 'tiproxy', port: 6000 },
  { key: 'pump', role: 'pump', suffix: 'pump', port: 8250 },
];

/** The role of each PD microservice, by its name in `spec.pdms`. */
export const pdServiceRoles: Readonly<Record<string, Role>> = { tso: 'tso', scheduling: 'scheduling' };
