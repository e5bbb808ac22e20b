/** Detects templates that have not been rendered, whose cluster therefore cannot be known. */

import { type Message, message, tr } from '../base/messages/message';
import type { YamlNode } from '../base/text/tree/node';
import { isGenerated } from '../base/text/yaml/templates';
import type { Cluster } from '../input/cluster/cluster';
import type { AnalysedFile, Workspace } from './workspace';

/** The keys whose values affect neither what the cluster survives nor what it needs. */
const harmless = new Set([
  'metadata',
  'user',
  'group',
  'password',
  'ssh_port',
  'ssh_type',
  'deploy_dir',
  'data_dir',
  'log_dir',
  'arch',
  'os',
  'image',
  'baseImage',
  'imagePullPolicy',
  'imagePullSecrets',
  'storageClassName',
  'annotations',
  'env',
]);

const messages = tr(
  '{path} is a template, and `{found}` has no value yet. Use the rendered file instead. You can pipe it in, as in `helm template . | regionwise survive -`.',
);

/** Returns the message arguments that show a file to be a template: the number of placeholders, and the first of them. */
export function templateIn({ parsed, read }: AnalysedFile): Message['args'] | undefined {
  const problem = parsed.problems.find(({ code }) => code === 'yaml/template');
  return problem?.args ?? read.findings.find(({ code }) => code === 'yaml/template')?.message.args;
}

/** Returns a refusal if a placeholder hides the cluster's shape, locations or settings, or else undefined. */
export function unfilled(cluster: Cluster, { files }: Workspace): Message | undefined {
  const file = files.find(({ path }) => path === cluster.path);
  const found = file === undefined ? undefined : templateIn(file);
  if (file === undefined || found === undefined) return undefined;
  const roots = [cluster.root, ...(cluster.parts ?? []).map(({ root }) => root)];
  const decides = isGenerated(file.parsed.text) || roots.some((root) => hasTemplate(root));
  return decides ? message(messages, { ...found, path: file.path }) : undefined;
}

function hasTemplate(node: YamlNode | undefined): boolean {
  switch (node?.kind) {
    case 'scalar':
      return node.template === true;
    case 'sequence':
      return node.items.some(hasTemplate);
    case 'map':
      return node.pairs.some(
        ({ key, value }) => key.template === true || (!harmless.has(key.text) && hasTemplate(value)),
      );
    default:
      return false;
  }
}
