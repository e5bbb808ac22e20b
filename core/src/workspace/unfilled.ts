/** Detects files that are unrendered templates, such as Helm charts. Their placeholders may hide what the cluster is. */

import { type Message, message, tr } from '../base/messages/message';
import type { YamlNode } from '../base/text/tree/node';
import { hasTemplateControlFlow } from '../base/text/yaml/templates';
import type { Cluster } from '../input/cluster/cluster';
import { substitutingLayer } from './kustomize/doubts';
import { commandOf } from './kustomize/layers';
import type { AnalysedFile, Workspace } from './workspace';

/** The keys whose values affect neither what the cluster survives nor what it needs. */
const irrelevantKeys = new Set([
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

const templateProblem = tr(
  '{path} is a template, and `{found}` has no value yet. Use the rendered file instead. You can pipe it in, as in `{command}<cli> | regionwise survive -`.</cli>',
);

/**
 * Returns the message arguments that describe a template file: the number of its placeholders, and the first
 * placeholder. Returns undefined if the file is not a template.
 */
export function templateIn({ parsed, read }: AnalysedFile): Message['args'] | undefined {
  const problem = parsed.problems.find(({ code }) => code === 'yaml/template');
  return problem?.args ?? read.findings.find(({ code }) => code === 'yaml/template')?.message.args;
}

/** Returns an error message if a placeholder hides the cluster's shape, locations or settings, or else undefined. */
export function templateRefusal(cluster: Cluster, workspace: Workspace): Message | undefined {
  const file = workspace.files.find(({ path }) => path === cluster.path);
  const placeholderArgs = file === undefined ? undefined : templateIn(file);
  if (file === undefined || placeholderArgs === undefined) return undefined;
  const roots = [cluster.root, ...(cluster.parts ?? []).map(({ root }) => root)];
  // `hasTemplateControlFlow` detects a template loop or condition, which leaves the number of instances unknown.
  const hidesCluster =
    hasTemplateControlFlow(file.parsed.text) || roots.some((root) => hasRelevantPlaceholder(root));
  if (!hidesCluster) return undefined;
  const command = fillingCommand(`${placeholderArgs.found}`, cluster, workspace);
  return message(templateProblem, {
    ...placeholderArgs,
    path: cluster.overlay?.bases.at(-1) ?? file.path,
    command,
  });
}

/** Returns a command that fills in placeholders of this form, and prints the result. */
function fillingCommand(placeholder: string, cluster: Cluster, workspace: Workspace): string {
  const { files } = workspace;
  const { kubernetes, overlay } = cluster;
  const path = overlay?.bases.at(-1) ?? cluster.path;
  const name = /__[A-Z][A-Z0-9_-]*__/.exec(placeholder)?.[0];
  if (name !== undefined) return `sed 's/${name}/VALUE/g' ${path}`;
  if (placeholder.includes('<%')) return `erb ${path}`;
  if (/\.tftpl$/i.test(path) || /%\{|\$\{\w+[.[(]/.test(placeholder)) return 'terraform output -raw NAME';
  if (placeholder.includes('${')) {
    const layer = substitutingLayer(cluster, workspace);
    if (layer !== undefined) return commandOf(layer);
    // GNU's envsubst leaves a variable with a default, such as `${REPLICAS:=6}`, as it is.
    const hasDefault = /\$\{\w+[^\w}]/.test(files.find((file) => file.path === path)?.parsed.text ?? '');
    const command = `${hasDefault ? 'flux ' : ''}envsubst`;
    return overlay ? `kubectl kustomize ${overlay.folder} | ${command}` : `${command} < ${path}`;
  }
  const isJinja =
    /\.j2$/i.test(path) || placeholder.includes('{%') || (!kubernetes && !/\{\{-?\s*[.$]/.test(placeholder));
  return isJinja ? `jinja2 ${path} VARIABLES.yaml` : 'helm template .';
}

function hasRelevantPlaceholder(node: YamlNode | undefined): boolean {
  switch (node?.kind) {
    case 'scalar':
      return node.template === true;
    case 'sequence':
      return node.items.some(hasRelevantPlaceholder);
    case 'map':
      return node.pairs.some(
        ({ key, value }) =>
          key.template === true || (!irrelevantKeys.has(key.text) && hasRelevantPlaceholder(value)),
      );
    default:
      return false;
  }
}
