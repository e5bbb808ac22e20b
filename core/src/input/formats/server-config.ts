/** Reads the configuration file of one server, such as `tikv.toml`. Such a file describes no cluster. */

import type { Finding } from '../../base/findings/finding';
import { scalarOfFile } from '../../base/text/toml/toml-file';
import type { ParsedFile } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster, Instance } from '../cluster/cluster';
import { tomlOf } from './operator/config/config';
import { syntaxErrorsIn } from './operator/config/syntax';
import { readReplication } from './replication';
import { serverOfFile } from './sniff';
import { tiflashModeIn } from './tiflash-mode';
import { readLabels } from './tiup/labels';
import { versionOf } from './version';

/** Returns the server that a file configures, or undefined if the file's name gives none. */
export function readServerConfig(parsed: ParsedFile): { server: Instance; findings: Finding[] } | undefined {
  const role = serverOfFile(parsed.path);
  if (role === undefined || parsed.documents.length === 0) return undefined;
  const scalar = scalarOfFile(parsed);
  const config = tomlOf(scalar).root;
  const id = parsed.path.replace(/^.*[/\\]/, '');
  const server: Instance = {
    role,
    id,
    host: undefined,
    port: undefined,
    labels:
      role === 'tiflash' ? [] : readLabels(config, role === 'tikv' ? 'server.labels' : 'labels', 'config'),
    misplacedLabels: [],
    ...(role === 'tiflash' && { tiflashMode: tiflashModeIn(config) ?? 'coupled' }),
    resources: {},
    place: config,
    head: config.pairs[0]?.key ?? { block: scalar.block, from: 0, to: 0 },
    node: undefined,
    config,
  };
  return { server, findings: syntaxErrorsIn(scalar, id) };
}

/** Returns the servers of one folder as a part of a cluster, on which the rules about settings and labels can run. */
export function clusterOfServers(files: readonly [ServerFile, ...ServerFile[]]): Cluster {
  const [first] = files;
  const instances = files.map(({ server }) => server);
  const stating =
    files.find(({ parsed }) => parsed.directives.some(({ name }) => name === 'version')) ?? first;
  return {
    kind: 'server-config',
    path: first.parsed.path,
    name: first.server.id,
    version: versionOf(stating.parsed, undefined),
    instances,
    replication: readReplication(
      instances.flatMap(({ role, config }) => (role === 'pd' ? [asMap(config)] : [])),
    ),
    sections: instances.map(({ role, id, head, place }) => ({ role, name: id, key: head, place })),
    root: undefined,
    fragment: true,
    missing: [],
    place: first.server.head,
  };
}

interface ServerFile {
  readonly parsed: ParsedFile;
  readonly server: Instance;
}
