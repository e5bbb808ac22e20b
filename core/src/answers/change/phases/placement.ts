/**
 * Writes the steps that move TiKV's copies, in an order that PD accepts: labels, new stores, stricter rules, and then
 * the removal of old stores. Only the last step waits for the data, so that no copy moves twice.
 */

import { message, tr } from '../../../base/messages/message';
import { withFigures } from '../../../model/description/with-stores';
import { pdCommand } from '../../actions/pd-ctl';
import { saveRules } from '../../actions/pd-rules';
import { setPdSetting } from '../../actions/pd-settings';
import { countedNodes } from '../difference/phrases';
import { changesPlacement } from '../difference/placement';
import { valueInForce } from '../difference/settings';
import { takeWantedPolicies } from '../parts';
import { allHealthy, type Draft, type Phase, type Runbook, type StepKind } from '../runbook';
import { staleLabels, widenedRules } from './labels';
import { pdSetting } from './pd-settings';
import { ruleCommands } from './rule-commands';
import { leave, redeploy } from './scale-in';
import { join } from './scale-out';
import { restarting } from './server-settings';

const relabelling: StepKind = {
  ...restarting,
  title: tr('Change the labels of {nodes}'),
  waitFor: tr('pd-ctl store shows the new labels.'),
  ifSkipped: tr('PD takes stores without a label to be in one place, and cannot keep copies apart by it.'),
};

const ruling: StepKind = {
  title: tr('Change the placement rules and policies'),
  before: [allHealthy, tr('You have saved today’s rules (pd-ctl config placement-rules rule-bundle load).')],
  waitFor: tr('pd-ctl config placement-rules show has the new rules.'),
  ifSkipped: tr('Copies and leaders stay where the old rules put them.'),
  undo: tr('Apply the old rules and policies. PD then moves the data back.'),
  minutes: 2,
};

const widening: StepKind = {
  ...ruling,
  title: tr('Let the rules match both the old and the new labels'),
  ifSkipped: tr('A relabelled store matches no rule, and PD moves its data and leaders away.'),
};

const unlabelling: StepKind = {
  title: tr('Delete the old labels in PD'),
  before: [],
  waitFor: tr('pd-ctl store shows only the new labels.'),
  ifSkipped: tr(
    'PD keeps them. They still match rules, and with strictly-match-label no such store can start again.',
  ),
  undo: tr('Set the labels again.'),
  minutes: 1,
};

const settled = tr(
  'PD has nothing left to move: pd-ctl operator show, region check miss-peer and region check extra-peer are empty.',
);

const risks = {
  database: tr('The policy of the database {name} applies only to tables that are created later.'),
  unsized: tr(
    'It is not known how much of {name} moves with its policy. The time and the fill of the disks may be far off.',
  ),
};

/** A function that adds one step. If `waits` is true, the step lasts until PD has moved all data. */
type Move = (waits: boolean) => void;

export const placement: Phase = (book) => {
  const { added, removed, relabelled, settings } = book.difference;
  const [joining = [], leaving = []] = [added, removed].map((all) =>
    all.filter(({ role }) => role === 'tikv'),
  );
  const now = book.cluster.view.config.replication;
  const wanted = (name: string) => {
    const change = settings.find(({ role, key }) => role === 'pd' && key === `replication.${name}`);
    return change && (valueInForce(book.cluster.version, change, 'after') ?? '');
  };
  const set = (name: string, text: string | undefined, old: unknown): Move[] =>
    text === undefined || text === String(old)
      ? []
      : [(waits) => setReplication(book, name, text, String(old), waits)];
  const [levels, isolation] = [wanted('location-labels'), wanted('isolation-level')];
  // Clear the old isolation level first: it may no longer be a label, or may forbid the copies' new locations.
  const lifts =
    isolation === '' ||
    (isolation !== undefined && levels?.split(',').includes(now.isolationLevel) === false);
  // With strictly-match-label, a store does not start while its labels differ from PD's location labels.
  const loosens =
    now.strictlyMatchLabel && (levels !== undefined || wanted('strictly-match-label') === 'false');
  const stale = staleLabels(book);
  // An isolation level needs a location for each copy. So lower the replicas before setting it, and raise them after.
  const isolating = set('isolation-level', isolation, lifts ? '' : now.isolationLevel);
  const counting = set('max-replicas', wanted('max-replicas'), now.maxReplicas);
  const moves: Move[] = [
    ...(loosens ? set('strictly-match-label', 'false', true) : []),
    ...(lifts ? set('isolation-level', '', now.isolationLevel) : []),
    ...(relabelled.length === 0 ? [] : [(waits: boolean) => relabel(book, waits)]),
    ...set('location-labels', levels, now.locationLabels),
    ...(joining.length === 0 ? [] : [(waits: boolean) => join(book, joining, waits)]),
    ...(Number(wanted('max-replicas')) < now.maxReplicas
      ? [...counting, ...isolating]
      : [...isolating, ...counting]),
    ...(changesPlacement(book.difference.placement) ? [(waits: boolean) => changeRules(book, waits)] : []),
    ...(stale.length === 0
      ? []
      : [(waits: boolean) => add(book, { kind: unlabelling, args: {}, commands: stale }, waits)]),
  ];
  const drains = book.nodesOf(leaving).length > 0;
  for (const move of moves) move(move === moves.at(-1) && !drains);
  book.isMoving = moves.length > 0 && drains;
  // The old stores leave last, because they provide room while other stores are redeployed.
  redeploy(book);
  leave(book, leaving);
  const strict = wanted('strictly-match-label') ?? `${now.strictlyMatchLabel}`;
  for (const move of set('strictly-match-label', strict, now.strictlyMatchLabel && !loosens)) move(false);
};

function add(book: Runbook, draft: Draft, waits: boolean): void {
  book.add({
    ...draft,
    configures: waits ? 'apply' : 'set',
    kind: waits ? { ...draft.kind, waitFor: settled } : draft.kind,
  });
}

function takeWantedLabels(book: Runbook): void {
  const wanted = new Map(
    book.sides.wanted.description.stores.map(({ node, store }) => [node.id, store.labels]),
  );
  book.cluster = withFigures(book.cluster, ({ node, store }) => ({
    labels: wanted.get(node.id) ?? store.labels,
  }));
}

/** Adds the steps that change store labels. A store reports its labels when it starts, so the file must be edited. */
function relabel(book: Runbook, waits: boolean): void {
  const { relabelled } = book.difference;
  const widened = widenedRules(book);
  if (widened.length > 0) add(book, { kind: widening, args: {}, commands: [saveRules(widened)] }, false);
  const isMixed = new Set(relabelled.map(({ role }) => role)).size > 1;
  const args = { nodes: isMixed ? 'TiKV, TiFlash' : countedNodes(book.difference, relabelled) };
  const commands = [...book.deployer.edit({ relabelled }, relabelled), pdCommand('store')];
  const at = relabelled.map(({ head }) => head);
  add(book, { kind: relabelling, args, commands, operations: book.restart(relabelled), at }, waits);
}

/** Adds a step for a replication setting. PD copies it into its default rule, and leaves the rules of policies alone. */
function setReplication(book: Runbook, name: string, text: string, old: string, waits: boolean): void {
  const key = `replication.${name}`;

  const commands = [setPdSetting(key, text)];
  // TiDB Operator copies the labels that PD requires from the Nodes.
  if (name === 'location-labels' && book.cluster.isKubernetes) takeWantedLabels(book);
  const was = book.state.pdSettings.has(key) ? old || "''" : '?';
  const args = { keys: `${name} = ${text || "''"}`, old: `${name} = ${was}` };
  const at = book.difference.settings.filter((one) => one.key === key).map((one) => one.at);
  add(book, { kind: { ...pdSetting, before: [allHealthy] }, args, commands, at }, waits);
}

function changeRules(book: Runbook, waits: boolean): void {
  const { policies, ruleFiles, attached } = book.difference.placement;
  for (const { kind, name, partition } of attached.map(({ target }) => target)) {
    if (kind === 'DATABASE') book.risks.push(message(risks.database, { name }));
    else if (kind === 'RANGE' || partition !== undefined) book.risks.push(message(risks.unsized, { name }));
  }
  takeWantedPolicies(book.parts);
  const at = [
    ...policies.map(({ policy }) => policy.at),
    ...attached.map((one) => one.at),
    ...ruleFiles.map(({ rules }) => rules[0]?.at),
  ];
  const commands = ruleCommands(book);
  if (commands.length > 0) add(book, { kind: ruling, args: {}, commands, at }, waits);
}
