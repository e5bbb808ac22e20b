/** Reports values that TiDB accepts, but with which the cluster cannot do its work. */

import { tr } from '../../base/messages/message';
import { asMap, asScalar, mapAt, textAt } from '../../base/text/tree/walk';
import type { Instance } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import type { Rule } from '../rule';
import { configMaps, isTiUP, scalarSetting } from '../settings';

const messages = {
  noDdl: tr(
    'DDL is switched off on every TiDB, so no CREATE or ALTER statement finishes. Leave it on for at least one TiDB.',
  ),
  notRoot: tr(
    'TiDB starts with skip-grant-table only as root, and TiUP runs it as {user}. Remove the setting.',
  ),
};

export const tidbCannotServe: Rule = {
  code: 'tidb/cannot-serve',
  severity: 'warning',
  raisesToError: true,
  title: tr('A setting with which TiDB cannot do its work'),
  check: function* (cluster, context) {
    const servers = context.ofRole('tidb');
    const [first] = servers;
    if (first === undefined) return;
    const ddlSwitchOf = (server: Instance) =>
      scalarSetting(cluster, server, 'run-ddl') ?? scalarSetting(cluster, server, 'instance.tidb_enable_ddl');
    const ddlSwitch = ddlSwitchOf(first);
    if (ddlSwitch && servers.every((server) => /^(?:false|no|off)$/i.test(ddlSwitchOf(server)?.text ?? '')))
      yield { at: ddlSwitch, template: messages.noDdl };
    // Source: pingcap/tidb pkg/config/config.go, Config.Valid.
    const user = textAt(mapAt(asMap(cluster.root), 'global'), 'user') || 'tidb';
    for (const map of isTiUP(cluster) && user !== 'root' ? configMaps(cluster, context, 'tidb') : []) {
      const at = asScalar(findPath(map, 'security.skip-grant-table')?.value);
      if (at && /^(?:true|yes|on)$/i.test(at.text))
        yield { at, severity: 'error', template: messages.notRoot, args: { user } };
    }
  },
};
