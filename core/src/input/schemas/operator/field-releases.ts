/**
 * Lists the kinds and fields that TiDB Operator added after v1.6 or v2.0. A group kind, such as `TiKVGroup`, has the fields of
 * its instance kind, `TiKV`, under `template.spec`. The paths here omit that prefix, so one entry covers both kinds.
 * Source: the differences between the CRDs of v2.0.1, v2.1.0-beta.6 and main.
 */

interface FieldRelease {
  /** Matches the kinds, without the suffix `Group`. */
  readonly kinds: RegExp;
  /** Matches the paths of the fields. The empty path means the kind itself. */
  readonly fields: RegExp;
  readonly since: string;
}

const fieldReleases: readonly FieldRelease[] = [
  // The alphas of v1.7 have these fields, and v1.6 does not. Source: pingcap/tidb-operator, pull request 6237.
  { kinds: /^TidbCluster$/, fields: /^(?:tidb|tiproxy)\.serverLabels$/, since: 'v1.7' },
  { kinds: /^(?:ResourceManager|Router|TiKVWorker)$/, fields: /^$/, since: 'v2.1' },
  { kinds: /^(?:DM|DMWorker|PlacementPolicy)$/, fields: /^$/, since: 'v2.2' },
  { kinds: /^Cluster$/, fields: /^(?:customizedPDServiceName|dns|security\.tls)$/, since: 'v2.1' },
  { kinds: /^(?!TidbCluster$)/, fields: /^minReadySeconds$/, since: 'v2.1' },
  { kinds: /^(?:TiDB|TiProxy)$/, fields: /^maxSurge$/, since: 'v2.1' },
  { kinds: /^(?:PD|Schedul\w+|TSO|TiCDC|TiFlash|TiKV)$/, fields: /^security$/, since: 'v2.1' },
  { kinds: /^TiCDC$/, fields: /^syncer$/, since: 'v2.1' },
  { kinds: /^TiDB$/, fields: /^(?:keyspace|mode|security\.sem)$/, since: 'v2.1' },
  {
    kinds: /^(?:TiDB|TiProxy)$/,
    fields:
      /^security\.tls\.(?:cluster|server|(?:mysql|backend)\.(?:ca|certKeyPair|clientAuth|insecureSkipTLSVerify|mutual))$/,
    since: 'v2.1',
  },
  { kinds: /^(?:TiFlash|TiKV)$/, fields: /^server\.labels$/, since: 'v2.1' },
  { kinds: /^TiKV$/, fields: /^remoteWorkers$/, since: 'v2.1' },
  { kinds: /^TiKV$/, fields: /^placement$/, since: 'v2.2' },
  { kinds: /^TiProxy$/, fields: /^offline$/, since: 'v2.2' },
];

/**
 * Returns the release that introduced the field at `path`. With an empty path, returns the release that introduced
 * the kind. Returns undefined if v1.6 or v2.0 has it.
 */
export function fieldSince(kind: string, path: string): string | undefined {
  const instanceKind = kind.replace(/Group$/, '');
  return fieldReleases.find(({ kinds, fields }) => kinds.test(instanceKind) && fields.test(path))?.since;
}
