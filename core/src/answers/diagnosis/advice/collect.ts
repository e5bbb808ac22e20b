/** Builds the commands with which a user dumps the state of a running cluster. */

import { atLeast } from '../../../base/facts/versions';
import { message, type Template, tr } from '../../../base/messages/message';
import { balancers } from '../../../input/formats/pd/kind';
import { kubectl } from '../../actions/kubectl';
import { pdCtlOf } from '../../actions/pd-ctl';
import { type OutputCheck, type SavedOutput, saveInOneCommand } from '../../actions/save-output';
import type { CommandTarget } from './command-target';

/** A read-only command that dumps part of the state of a running cluster. */
export interface DumpCommand extends Omit<SavedOutput, 'path'> {
  /** The name of the output file, without its folder. */
  readonly file: string;
  /** True if a run succeeds without this file. */
  readonly isOptional?: boolean;
  /** A description of the dump's contents. */
  readonly about: Template;
}

const descriptions = {
  pods: tr('The Pods with their states and their Nodes. This table has no environment and no annotations.'),
  nodes: tr('The Nodes with their labels, taints and sizes. They are left out if you may not list them.'),
  budgets: tr('The PodDisruptionBudgets, which limit a drain. They are left out if you may not list them.'),
  store: tr('Stores: which ones are up, how full they are, their labels and weights.'),
  config: tr('PD’s settings in effect.'),
  members: tr('PD members: their names and addresses.'),
  health: tr('Which PD members are alive.'),
  schedulers: tr('The schedulers that run.'),
  paused: tr('Schedulers that are paused.'),
  evict: tr('Stores whose leaders are evicted, if any.'),
  grant: tr('Stores that all leaders are moved to, if any.'),
  balancer: tr('What this balancer does, or why it waits. PD tells that only if enable-diagnostic is on.'),
  rules: tr('Placement rules, also those that SQL policies made.'),
  region: tr(
    'All Regions with their peers: about 0.5 KB each, 500 MB for a million. You can leave it out: answers then assume that the Regions are spread as PD balances them.',
  ),
};

/** Returns the dump commands in the order to run them. The Regions come last, because they take longest. */
export function dumpCommands(target: CommandTarget): readonly DumpCommand[] {
  const pdCtl = pdCtlOf(target);
  const dump = (file: string, command: string, about: Template, check: OutputCheck = 'is_json') => ({
    file,
    command: pdCtl(command),
    check,
    about,
  });
  // Rule bundles, `--state` and `--status` came with v5.0 (tools/pd-ctl/pdctl/command of tikv/pd). An unknown version
  // counts as recent.
  const isRecent = target.version === '' || atLeast(target.version, 'v5.0.0');
  const canDescribe = target.version === '' || atLeast(target.version, 'v6.3.0');
  const rulesCommand = `config placement-rules ${isRecent ? 'rule-bundle load --out=' : 'show'}`;
  return [
    // These come first, because they work while PD is down.
    ...(target.platform === 'kubernetes' ? kubectlCommands(target) : []),
    dump('store.json', isRecent ? 'store --state Up,Offline,Tombstone' : 'store', descriptions.store),
    dump('config.json', 'config show all', descriptions.config),
    dump('members.json', 'member', descriptions.members),
    dump('health.json', 'health', descriptions.health),
    dump('rules.json', rulesCommand, descriptions.rules, 'is_json_or_off'),
    dump('scheduler-show.json', 'scheduler show', descriptions.schedulers, 'is_json_or_null'),
    ...(isRecent
      ? [
          dump(
            'paused-schedulers.json',
            'scheduler show --status paused',
            descriptions.paused,
            'is_json_or_null',
          ),
          dump(
            'evict-leader.json',
            'scheduler config evict-leader-scheduler',
            descriptions.evict,
            'is_json_or_404',
          ),
          dump(
            'grant-leader.json',
            'scheduler config grant-leader-scheduler',
            descriptions.grant,
            'is_json_or_404',
          ),
        ]
      : []),
    // These are optional, because the version may be unknown, and an old pd-ctl has no such command.
    ...(canDescribe ? balancers : []).map((type) => ({
      ...dump(
        `describe-${type}.json`,
        `scheduler describe ${type}-scheduler`,
        descriptions.balancer,
        'is_json_or_off',
      ),
      isOptional: true,
    })),
    dump('region.json', 'region', descriptions.region),
  ];
}

function listCommand(target: CommandTarget, rest: string): string {
  return target.podNamespaces ? `kubectl get -A ${rest}` : kubectl(target, 'get', rest);
}

/** Returns the command that lists the Pods. A table has no environment, whereas JSON repeats it even in annotations. */
function podsCommand(target: CommandTarget): string {
  return listCommand(target, 'pods -o wide --show-labels');
}

function kubectlCommands(target: CommandTarget): DumpCommand[] {
  return [
    { file: 'pods.txt', command: podsCommand(target), check: 'is_table', about: descriptions.pods },
    {
      file: 'nodes.json',
      command: 'kubectl get nodes -o json',
      check: 'is_json',
      about: descriptions.nodes,
      isOptional: true,
    },
    {
      file: 'pdb.json',
      command: listCommand(target, 'pdb -o json'),
      check: 'is_json',
      about: descriptions.budgets,
      isOptional: true,
    },
  ];
}

/** Returns the step that saves where the Pods run. */
export function locationStep(target: CommandTarget) {
  return {
    title: message(
      tr(
        'Save the lists of the Pods and of the Nodes, which show where the Pods run. Then ask again with both files.',
      ),
    ),
    commands: [
      saveInOneCommand('pods.txt', [podsCommand(target)], '^NAME'),
      saveInOneCommand('nodes.txt', ['kubectl get nodes --show-labels'], '^NAME'),
    ],
  };
}
