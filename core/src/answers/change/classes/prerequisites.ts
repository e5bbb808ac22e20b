/** Lists the certificates and Secrets that must exist before a server starts with a new value. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import type { Json } from '../../../base/text/json/value';
import { valueAt } from '../../../base/text/json/value';
import type { RestartPrerequisite } from '../../../input/schemas/changes/change-class';
import type { ManifestChange } from '../../../model/difference/manifests';
import type { SettingChange } from '../../../model/difference/settings';

/** The message for each prerequisite that a setting can have. */
const templateByNeed: Readonly<Record<RestartPrerequisite, Template>> = {
  certificates: tr(
    'The files that {keys} names are on every node, and both ends of each connection trust the old and the new certificates.',
  ),
  'common-names': tr(
    '{keys} has the name in the certificate of every component and tool that connects. Others are locked out.',
  ),
};

const secureSession = tr(
  'The mysql client connects with TLS, and so does every application. Over a plain connection, TiDB refuses this statement.',
);

/** The prerequisites of TLS for SQL clients, by the version of TiDB Operator. */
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
  const fileConditions = Object.entries(templateByNeed).flatMap(([need, template]) => {
    const keys = new Set(
      settings.flatMap(({ changeClass: howToChange, key, after }) =>
        howToChange?.needs === need && after ? key : [],
      ),
    );
    return keys.size === 0 ? [] : message(template, { keys: [...keys].join(', ') });
  });
  const secretConditions = manifests.flatMap((change) =>
    clientTls
      .filter(([path]) => writtenAt(change, path) === true)
      .map(([, template]) =>
        message(template, { name: change.manifest.name, role: change.sets[0]?.role ?? 'tidb' }),
      ),
  );
  const requiresTls = settings.some(
    ({ key, after }) => key === 'security.require-secure-transport' && after?.toLowerCase() === 'true',
  );
  return [...fileConditions, ...secretConditions, ...(requiresTls ? [message(secureSession)] : [])];
}

/**
 * Returns the value that a change writes to the field at `fieldPath` below `spec`. The change may write that field
 * alone, or a whole map that contains it.
 */
function writtenAt({ path, value }: ManifestChange, fieldPath: readonly string[]): Json | undefined {
  return path.every((key, index) => key === fieldPath[index])
    ? valueAt(value, fieldPath.slice(path.length))
    : undefined;
}
