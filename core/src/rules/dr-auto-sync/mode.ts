/**
 * Reads PD's settings for DR auto-sync, so that lint rules can compare them with the stores. DR auto-sync is a
 * replication mode that keeps copies in two data centres. In this file they are called sites: the primary site and the
 * disaster recovery (DR) site.
 */

import type { ScalarNode } from '../../base/text/tree/node';
import { asScalar } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { RuleContext } from '../context';
import { labelOf } from '../locations';
import { findSetting } from '../settings';

/** A setting of `replication-mode.dr-auto-sync` as it is written. */
export interface DrSetting {
  readonly text: string;
  readonly at: ScalarNode;
}

export interface DrAutoSync {
  /** The value of `replication-mode.replication-mode`. */
  readonly at: ScalarNode;
  /** The key of the store label whose value names a store's site. */
  readonly labelKey: DrSetting | undefined;
  /** The label value of the primary site. */
  readonly primary: DrSetting | undefined;
  /** The label value of the DR site. */
  readonly dr: DrSetting | undefined;
  readonly primaryReplicas: ReplicaCount | undefined;
  readonly drReplicas: ReplicaCount | undefined;
}

export interface ReplicaCount {
  readonly value: number;
  readonly at: ScalarNode;
}

/** Returns the settings if the mode is on. Returns undefined if it is off, or if a setting is a template placeholder. */
export function drAutoSyncOf(cluster: Cluster, context: RuleContext): DrAutoSync | undefined {
  const scalarOf = (path: string) =>
    asScalar(findSetting(cluster, context, 'pd', `replication-mode.${path}`)[0]?.value);
  const mode = scalarOf('replication-mode');
  if (mode === undefined || mode.text !== 'dr-auto-sync') return undefined;
  const scalars = settingNames.map((name) => scalarOf(`dr-auto-sync.${name}`));
  if (scalars.some((node) => node?.template === true)) return undefined;
  const [labelKey, primary, dr, primaryReplicas, drReplicas] = scalars;
  return {
    at: mode,
    labelKey: settingOf(labelKey),
    primary: settingOf(primary),
    dr: settingOf(dr),
    primaryReplicas: countOf(primaryReplicas),
    drReplicas: countOf(drReplicas),
  };
}

const settingNames = ['label-key', 'primary', 'dr', 'primary-replicas', 'dr-replicas'] as const;

/** Returns the stores of a site. As in PD, the label's value is case-sensitive and its key is not. */
export function storesOfSite(stores: readonly Instance[], key: string, site: string): Instance[] {
  return stores.filter((store) => labelOf(store, key)?.value === site);
}

function settingOf(at: ScalarNode | undefined): DrSetting | undefined {
  return at === undefined || at.text === '' ? undefined : { text: at.text, at };
}

function countOf(at: ScalarNode | undefined): ReplicaCount | undefined {
  return at === undefined || !/^\d+$/.test(at.text) ? undefined : { value: Number(at.text), at };
}

/** Returns the sites that have both a name and a number of replicas. */
export function drSitesOf({ primary, primaryReplicas, dr, drReplicas }: DrAutoSync) {
  return [
    ...(primary && primaryReplicas ? [{ site: primary, replicas: primaryReplicas }] : []),
    ...(dr && drReplicas ? [{ site: dr, replicas: drReplicas }] : []),
  ];
}
