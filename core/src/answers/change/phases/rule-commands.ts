/** Changed policies as SQL, and changed rules as commands of pd-ctl. */

import type { Rule } from '../../../engines/placement/model/rule';
import type { PlacementPolicy, RuleFile } from '../../../input/cluster/placement';
import { shellWord } from '../../diagnosis/advice/shell-word';
import { withInput } from '../deployer';
import type { Attached } from '../difference/placement';
import { type Runbook, sqlName } from '../runbook';

/** New ones first: a policy cannot be dropped while a table has it, and no key may be left without a rule. */
export function ruleCommands(book: Runbook): string[] {
  const { policies, attached, droppedPolicies, ruleFiles, droppedRules } = book.difference.placement;
  const replacesAll = ruleFiles.some(({ shape }) => shape === 'bundles');
  const dropped = replacesAll ? [] : droppedRules.map((rule) => droppedJson(book, rule));
  return [
    ...ruleFiles.flatMap((file) => saveCommands(book, file)),
    ...(dropped.length === 0 ? [] : [withInput(fromInput(book, 'save'), [JSON.stringify(dropped)])]),
    ...policies.map(({ policy, isNew }) =>
      book.sql(`${isNew ? 'CREATE' : 'ALTER'} PLACEMENT POLICY ${sqlName(policy.name)} ${optionsOf(policy)}`),
    ),
    ...attached.map((one) => attachCommand(book, one)),
    ...droppedPolicies.map((name) => book.sql(`DROP PLACEMENT POLICY ${sqlName(name)}`)),
  ];
}

function attachCommand(book: Runbook, { target: { kind, name, partition }, policy }: Attached): string {
  const target = [
    kind,
    sqlName(name),
    ...(partition === undefined ? [] : ['PARTITION', sqlName(partition)]),
  ].join(' ');
  return book.sql(
    `ALTER ${target} PLACEMENT POLICY = ${policy === undefined ? 'DEFAULT' : sqlName(policy)}`,
    kind === 'TABLE' ? name : undefined,
  );
}

/** As written, on one line and without comments. */
function optionsOf({ at, end }: PlacementPolicy): string {
  const written = at.block.text.slice(at.to, end.to).replace(/^`/, '');
  return written
    .replace(/("[^"]*"|'[^']*')|(?:--\s|#).*|\/\*[\s\S]*?\*\//g, (_, quoted = ' ') => quoted)
    .replace(/\s+/g, ' ')
    .trim();
}

/** In a Pod, pd-ctl does not see your files. */
function fromInput(book: Runbook, command: string): string {
  return book.pdCtl(`config placement-rules ${command} --in=/dev/stdin`).replace(/^kubectl exec/, '$& -i');
}

function saveCommands(book: Runbook, { shape, path, groups }: RuleFile): string[] {
  if (shape === 'groups') {
    return groups.map(({ group }) =>
      book.pdCtl(
        `config placement-rules rule-group set ${shellWord(group.id)} ${group.index} ${group.override}`,
      ),
    );
  }
  const command = { rules: 'save', bundle: 'rule-bundle set', bundles: 'rule-bundle save' }[shape];
  const file = shellWord(path);
  return [
    book.cluster.isKubernetes
      ? `${fromInput(book, command)} < ${file}`
      : book.pdCtl(`config placement-rules ${command} --in=${file}`),
  ];
}

/** pd-ctl deletes a rule that is saved without a count. PD's own rule goes back to the replication settings instead. */
function droppedJson({ cluster }: Runbook, { groupId, id }: Rule): object {
  const { maxReplicas, locationLabels, isolationLevel } = cluster.view.config.replication;
  const usual = {
    role: 'voter',
    count: maxReplicas,
    location_labels: locationLabels,
    isolation_level: isolationLevel,
  };
  return { group_id: groupId, id, ...(groupId === 'pd' && id === 'default' ? usual : {}) };
}
