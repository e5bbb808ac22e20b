/** Lists the certificates and Secrets that must exist before a server starts with a new value. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { Json } from '../../../base/text/json/value';
import { valueAt } from '../../../base/text/json/value';
import type { Need } from '../../../input/schemas/changes/change-class';
import type { ManifestChange } from '../difference/manifests';
import type { SettingChange } from '../difference/settings';

const needs: Readonly<Record<Need, Template>> = {
  certificates: tr(
    'The files that {keys} names are on every node, and both ends of each connection trust the old and the new certificates.',
  ),
  'common-names': tr(
    '{keys} has the name in the certificate of every component and tool that connects. Others are locked out.',
  ),
};

const secrets = {
  v1: tr(
    'The Secrets {name}-tidb-server-secret and {name}-tidb-client-secret exist, or those that tlsClientSecretName names. A Pod does not start without its Secret. PD mounts the client’s, so it restarts too.',
  ),
  v2: tr(
    'The Secret {name}-{role}-server-secret exists, or those that security.tls.mysql names. A Pod does not start without its Secret.',
  ),
};

/**
 * The fields that enable TLS for SQL clients, with the Secrets that each needs. Sources: TiDB Operator v1.6,
 * pkg/manager/member/pd_member_manager.go; v2.0, api/core/v1alpha1/common_types.go.
 */
const clientTls = [
  [['tidb', 'tlsClient', 'enabled'], secrets.v1],
  [['template', 'spec', 'security', 'tls', 'mysql', 'enabled'], secrets.v2],
] as const;

/** Returns the prerequisites of the step that makes these edits. */
export function prerequisites(
  settings: readonly SettingChange[],
  manifests: readonly ManifestChange[],
): Message[] {
  const files = Object.entries(needs).flatMap(([need, template]) => {
    const keys = new Set(
      settings.flatMap(({ way, key, after }) => (way?.needs === need && after ? key : [])),
    );
    return keys.size === 0 ? [] : message(template, { keys: [...keys].join(', ') });
  });
  const mounted = manifests.flatMap((change) =>
    clientTls
      .filter(([path]) => writtenAt(change, path) === true)
      .map(([, template]) =>
        message(template, { name: change.manifest.name, role: change.sets[0]?.role ?? 'tidb' }),
      ),
  );
  return [...files, ...mounted];
}

/** Returns the value that a change writes at `wanted` below `spec`, also if the change writes a whole enclosing map. */
function writtenAt({ path, value }: ManifestChange, wanted: readonly string[]): Json | undefined {
  return path.every((key, at) => key === wanted[at]) ? valueAt(value, wanted.slice(path.length)) : undefined;
}
