/** Source: pingcap/tiup, `components/cluster/command`. */

import { sanitizeLine } from '../../base/messages/sanitize';
import { flowText } from '../../base/text/flow';
import type { Instance } from '../../input/cluster/cluster';
import { withoutSecrets } from '../../model/results/secrets';
import { shellWord, wordOr } from '../diagnosis/advice/shell-word';
import type { Subject } from '../diagnosis/advice/subject';
import { type Deployer, type Edits, withInput } from './deployer';
import type { Difference } from './difference/difference';
import { deployedAs } from './difference/tiup-fields';

/** TiUP stops these only when they are Tombstone and it is told to prune. */
const drained = ['tikv', 'tiflash', 'pump', 'drainer'];

export function tiupDeployer(subject: Subject, { after, kept, inherited }: Difference): Deployer {
  const run = (command: string, rest = '') =>
    `tiup cluster ${command} ${wordOr('CLUSTER', subject.cluster)} ${rest}`.trim();
  const nodes = (instances: readonly Instance[]) =>
    `-N ${shellWord(instances.map(({ id }) => id).join(','))}`;
  const editConfig = (edits: Edits) => {
    const lines = editedLines(edits).map((line) => `#   ${sanitizeLine(withoutSecrets(line))}`);
    return lines.length === 0 ? [] : [[run('edit-config'), ...lines].join('\n')];
  };
  const chosen = (instances: readonly Instance[]) => {
    const sections = new Set(instances.map(({ section }) => section));
    const components = new Set(instances.map((instance) => deployedAs(after, instance)?.section.component));
    const isWhole = kept.filter(({ section }) => sections.has(section)).length === instances.length;
    return isWhole ? `-R ${[...components].join(',')}` : nodes(instances);
  };
  return {
    show: run('display'),
    scaleOut: (instances, n) => {
      const file = `scale-out-step-${n}.yaml`;
      const lines = [...new Set(instances.map(({ section }) => section))].flatMap((section) => [
        `${section}:`,
        ...instances
          .filter((one) => one.section === section)
          .map(({ node }) => `  - ${withoutSecrets(flowText(node))}`),
      ]);
      // TiUP ignores the server_configs of a scale-out file.
      const shared = editConfig({ settings: inherited.filter(({ role }) => role === instances[0]?.role) });
      return [
        ...shared,
        withInput(`cat > ${file}`, lines),
        run('check', `${file} --cluster`),
        run('scale-out', file),
      ];
    },
    scaleIn: (instances) => [run('scale-in', nodes(instances))],
    cleanUp: (instances) => (instances.some(({ role }) => drained.includes(role)) ? [run('prune')] : []),
    edit: (edits, restarted) => [
      ...editConfig(edits),
      ...(restarted.length === 0 ? [] : [run('reload', chosen(restarted))]),
    ],
    restartsOnEdit: () => false,
    upgrade: () => [run('upgrade', shellWord(after.version.value))],
  };
}

/** What to change in the editor that `edit-config` opens, as in a diff: `+` writes a value, `-` takes one out. */
function editedLines({ settings = [], fields = [], relabelled = [] }: Edits): string[] {
  const line = (where: string, key: string, written: string | undefined) =>
    written === undefined ? `- ${where} > ${key}` : `+ ${where} > ${key}: ${written}`;
  return [
    ...settings.flatMap(({ section, key, written, isOwn, instances }) => {
      const map = section === 'tiflash-learner' ? 'learner_config' : 'config';
      return (isOwn ? instances.map(({ id }) => `${id} > ${map}`) : [`server_configs > ${section}`]).map(
        (where) => line(where, key, written),
      );
    }),
    ...fields.map(({ owner, name, written }) => line(owner, name, written)),
    ...relabelled.map(({ id, role, labels }) => {
      const pairs = labels.map(({ key, value }) => `${key}: '${value}'`);
      return line(
        `${id} > ${role === 'tiflash' ? 'learner_config' : 'config'}`,
        'server.labels',
        `{ ${pairs.join(', ')} }`,
      );
    }),
  ];
}
